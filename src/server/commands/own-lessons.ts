/** Orrery's own lessons, for the commands. */
import { basename } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { EXAMPLES } from '../../examples/index.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { readLesson } from '../../lessons/read/read.ts';

const BY_PATH = import.meta.glob<string>('../../lessons/course/**/*.yaml', {
  query: '?raw',
  import: 'default',
  eager: true,
});
const TEXTS = new Map(Object.entries(BY_PATH).map(([path, text]) => [basename(path, '.yaml'), text]));

export function ownLessonNamed(id: string): Lesson | undefined {
  const read = readLesson(TEXTS.get(id) ?? '', EXAMPLES);
  return 'lesson' in read ? read.lesson : undefined;
}

/** The name of the lesson of which this one is an unchanged copy. */
export const nameOfOriginal = (copy: Lesson): string | undefined =>
  [...TEXTS].find(([id, text]) => text.includes(copy.title) && isDeepStrictEqual(ownLessonNamed(id), copy))?.[0];
