/** Stands in for src/lessons/built-in.ts in the built pages and in the embed's player. */
import type * as FromSource from '../../../lessons/built-in.ts';
import { scriptsOfLesson } from '../../../lessons/built-scripts.ts';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { folderOfParts } from '../../../loading/part-scripts.ts';
import { waitForRetry } from '../../kit/failures/missing-scripts.ts';
import { loadData } from '../../kit/load-data.ts';

/** By lesson. scripts/build/lesson-scripts.ts puts them here. */
declare const LESSON_HASHES: Readonly<Record<string, string>>;

const HASHES = new Map(Object.entries(LESSON_HASHES));

export const lessonIds: typeof FromSource.lessonIds = () => [...HASHES.keys()];

export const loadLesson: typeof FromSource.loadLesson = async (id) => {
  const hash = HASHES.get(id);
  if (hash === undefined) return undefined;
  return (await patiently<Lesson | null>(scriptsOfLesson(id, hash).present)) ?? undefined;
};

export const loadReleasedTexts: typeof FromSource.loadReleasedTexts = async (id) => {
  const hash = HASHES.get(id);
  if (hash === undefined) return [];
  const { present, released } = scriptsOfLesson(id, hash);
  return patiently(released, present);
};

/** As with an import: while a script does not arrive, the page offers to try again. */
async function patiently<Value>(name: string, basis?: string): Promise<Value> {
  const assets = folderOfParts('player') ?? import.meta.url.replace(/[^/]*$/, '');
  for (;;) {
    try {
      return await loadData(assets, name, basis);
    } catch {
      await waitForRetry();
    }
  }
}
