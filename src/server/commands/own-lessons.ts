import { isDeepStrictEqual } from 'node:util';
import { lessonIds, loadLesson } from '../../lessons/built-in.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';

/** The name of Orrery's own lesson of which this one is an unchanged copy. */
export async function nameOfOriginal(copy: Lesson): Promise<string | undefined> {
  // The originals have been through JSON, which drops undefined fields.
  const plain = JSON.parse(JSON.stringify(copy));
  for (const id of lessonIds()) if (isDeepStrictEqual(await loadLesson(id), plain)) return id;
  return undefined;
}
