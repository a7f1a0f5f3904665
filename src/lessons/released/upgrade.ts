/**
 * Turns a lesson of format 1 into one of today's format. Format 1 guessed some things from a lesson's sentences. These
 * guesses run here, once and on the author's own wording, and their results become the fields that say the same today.
 */
import { withExercises } from '../format/exercises.ts';
import type { Homework } from '../format/homework.ts';
import type { Lesson, Stop, Task } from '../format/lesson.ts';
import { withStrictConditions } from '../format/strict-marking.ts';
import { isForPicture } from '../format/tasks.ts';
import { withAssumptions } from './guesses/assumptions.ts';
import { conditionsIn } from './guesses/conditions.ts';
import { withConditionsAsWorded } from './guesses/conditions-as-worded.ts';
import { withFilesListed } from './guesses/files.ts';
import { withOwnCommandsCounted } from './guesses/own-commands.ts';
import { withTold } from './guesses/told.ts';

export { withStepsCounted } from './guesses/own-commands.ts';

/** The type `Lesson` knows only today's number. */
const isOld = ({ lesson }: { readonly lesson: number }): boolean => lesson === 1;

/** Whether its `ran` went by the text of a typed line. */
const readsTypedText = (lesson: Lesson): boolean =>
  isOld(lesson) || conditionsIn(lesson.stops).some((condition) => 'literal' in condition);

/** For a file as its author has written it. It keeps its signature, by which its hand-ins find it. */
export function upgradedFile(written: Lesson, signatureOf: (lesson: Lesson) => NonNullable<Lesson['hashes']>): Lesson {
  const lesson = withoutRules(written);
  if (!readsTypedText(lesson)) return lesson;
  const worded = isOld(lesson) ? withConditionsAsWorded(lesson) : lesson;
  const converted = upgraded(withOwnCommandsCounted(worded));
  const { setup, given } = signatureOf(upgraded(worded));
  const now = signatureOf(converted);
  return now.setup === setup && now.given === given ? converted : { ...converted, hashes: { setup, given } };
}

/** For the lesson in a link. Without the solutions, it cannot be told which conditions of format 1 should be strict. */
export function upgradedHomework(homework: Homework): Homework {
  const lesson = withoutRules(homework.lesson);
  const counted = readsTypedText(lesson) ? withOwnCommandsCounted(lesson) : lesson;
  return { ...homework, lesson: isOld(counted) ? upgraded(counted) : withStrictConditions(counted) };
}

/** For a lesson that an earlier release has read, as in homework or a released text. Its conditions are final. */
export function upgraded(lesson: Lesson): Lesson {
  if (!isOld(lesson)) return lesson;
  const declared = withAssumptions(withTold(withFilesListed(lesson)));
  return { ...declared, lesson: 2, stops: declared.stops.map(withTypedTasks) };
}

/** `rules` and `marking` chose among several ways of marking. */
function withoutRules(lesson: Lesson): Lesson {
  const plain = <Part extends object>(part: Part): Part =>
    Object.fromEntries(Object.entries(part).filter(([name]) => name !== 'rules' && name !== 'marking')) as Part;
  return { ...plain(lesson), stops: lesson.stops.map((stop) => withExercises(stop, plain)) };
}

/** A task that named a command was done in the terminal. */
function withTypedTasks(stop: Stop): Stop {
  const isTyped = (task: Task): boolean => isForPicture(stop, task) && /kubectl|Ctrl-C/.test(task.text);
  const tasks = stop.tasks?.map((task) => (isTyped(task) ? { touch: false, ...task } : task));
  return tasks ? { ...stop, tasks } : stop;
}
