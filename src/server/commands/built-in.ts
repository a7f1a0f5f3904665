/** Stands in for src/lessons/built-in.ts in the built commands, which read the scripts of the pages. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import type * as FromSource from '../../lessons/built-in.ts';
import { LESSONS_FOLDER, scriptsOfLesson } from '../../lessons/built-scripts.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { dataOf } from '../../loading/data-scripts.ts';
import { builtSite } from './built-site.ts';

const ASSETS = join(builtSite(), 'assets');

const hashes = (): Map<string, string> =>
  new Map(readdirSync(join(ASSETS, LESSONS_FOLDER)).map((file) => file.split('.', 2) as [id: string, hash: string]));

export const lessonIds: typeof FromSource.lessonIds = () => [...hashes().keys()];

export const loadLesson: typeof FromSource.loadLesson = async (id) => {
  const hash = hashes().get(id);
  return hash === undefined ? undefined : ((await read<Lesson | null>(scriptsOfLesson(id, hash).present)) ?? undefined);
};

export const loadReleasedTexts: typeof FromSource.loadReleasedTexts = async (id) => {
  const hash = hashes().get(id);
  if (hash === undefined) return [];
  const { present, released } = scriptsOfLesson(id, hash);
  return read(released, present);
};

function read<Value>(name: string, basis?: string): Promise<Value> {
  const self = {};
  for (const script of [basis ?? [], name].flat())
    runInNewContext(readFileSync(join(ASSETS, script), 'utf8'), { self });
  return dataOf(name, basis, self);
}
