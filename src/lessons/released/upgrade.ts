/**
 * Turns a lesson of format 1 into one of today's format. Format 1 guessed some things from a lesson's sentences. These
 * guesses run here, once and on the author's own wording, and their results become the fields that say the same today.
 */
import type { Homework } from '../format/homework.ts';
import type { Lesson, Stop, Task } from '../format/lesson.ts';
import { isForPicture } from '../format/tasks.ts';
import { withAssumptions } from './guesses/assumptions.ts';
import { withConditionsAsWorded } from './guesses/conditions-as-worded.ts';
import { withFilesListed } from './guesses/files.ts';
import { withOwnCommandsCounted } from './guesses/own-commands.ts';
import { withTold } from './guesses/told.ts';
import { withFormerStarts } from './hand-ins.ts';

export { withStepsCounted } from './guesses/own-commands.ts';

/** The type `Lesson` knows only today's number. */
const isOld = ({ lesson }: { readonly lesson: number }): boolean => lesson === 1;

/** For a file as its author has written it. */
export function upgradedFile(lesson: Lesson): Lesson {
  if (!isOld(lesson)) return lesson;
  return withFormerStarts(upgraded(withOwnCommandsCounted(withConditionsAsWorded(lesson))));
}

/** Its cluster starts as that of the same lesson's file does. The signature says so, and goes into the hand-in. */
export function upgradedHomework(homework: Homework): Homework {
  if (!isOld(homework.lesson)) return homework;
  const lesson = withFormerStarts(upgraded(homework.lesson));
  return { ...homework, lesson, of: { ...homework.of, ...(lesson.cluster?.lenient && { lenient: true }) } };
}

/** For a lesson that an earlier release has read, as in homework or a released text. Its conditions are final. */
export function upgraded(lesson: Lesson): Lesson {
  if (!isOld(lesson)) return lesson;
  const declared = withAssumptions(withTold(withFilesListed(lesson)));
  return { ...declared, lesson: 2, stops: declared.stops.map(withTypedTasks) };
}

/** A task that named a command was done in the terminal. */
function withTypedTasks(stop: Stop): Stop {
  const isTyped = (task: Task): boolean => isForPicture(stop, task) && /kubectl|Ctrl-C/.test(task.text);
  const tasks = stop.tasks?.map((task) => (isTyped(task) ? { touch: false, ...task } : task));
  return tasks ? { ...stop, tasks } : stop;
}
