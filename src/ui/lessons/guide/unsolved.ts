import type { Stop } from '../../../lessons/format/lesson.ts';
import type { TaskMark } from '../../../lessons/format/tasks.ts';
import { areAllDone } from '../player/task-stops.ts';

/** Whether a tick would claim too much for a stop that has been passed. Only a teacher can judge a written answer. */
export function isUnsolved(stop: Stop | undefined, marks?: readonly TaskMark[], answer?: number): boolean {
  const isMissed = stop?.question && (answer === undefined || !stop.question.answers[answer]?.right);
  return Boolean(stop?.writtenAnswer || isMissed || (marks && !areAllDone(marks)));
}
