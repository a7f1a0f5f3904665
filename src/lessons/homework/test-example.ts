import { readFileSync } from 'node:fs';
import type { Lesson } from '../format/lesson.ts';
import { readLesson } from '../read/read.ts';

/** Without `rules`, its lessons also fit the hand-ins of earlier releases. `manual-examples.test.ts` checks them as they stand. */
const MANUAL = readFileSync('docs/teachers/lessons.md', 'utf8').replace(/^rules: \d+\n/gm, '');

/** The lesson that the manual begins with. */
export const EXAMPLE = /```yaml[^\n]*\n(.*?)```/s.exec(MANUAL)?.[1] ?? '';

/** The manual's lesson with tasks, a control and a goal. */
export const COMPLETE_EXAMPLE = /## A complete example.*?```yaml\n(.*?)```/s.exec(MANUAL)?.[1] ?? '';

export function lessonOf(text: string): Lesson {
  const read = readLesson(text);
  if ('mistakes' in read) throw new Error(read.mistakes[0]?.message);
  return read.lesson;
}
