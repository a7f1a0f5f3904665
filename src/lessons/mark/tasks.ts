import type { Conditions } from '../../model/steps/conditions.ts';
import { SetbackError } from '../../model/steps/setback.ts';
import { filled } from '../../model/steps/steps.ts';
import { COMMON_MISTAKES, type CommonMistake } from '../../model/text/common-mistakes.ts';
import { inKeyOrder } from '../../runs/steps/own-objects.ts';
import { APART_MS, PATIENCE_MS, Performer, performerInCopy, type StepHost } from '../../runs/steps/performer.ts';
import { Watch } from '../../runs/steps/watch.ts';
import type { StopData } from '../format/calls.ts';
import type { Task } from '../format/lesson.ts';
import { filesHandedOutAt } from '../format/named-files.ts';
import type { FailedAttempt, TaskMark } from '../format/tasks.ts';
import { breachOf } from './invariants.ts';
import { lostConditionsOf, relapseOf } from './lasting.ts';
import { isEarly, signsOf, tallyOf } from './task-order.ts';

/** A task that is not done must stay so for this long when nobody helps. */
const LEFT_ALONE_MS = 60_000;

/**
 * Says which tasks are done in the cluster of a watch that began with their stop. Those that were done `before` stay
 * done; leave it out to mark only the present state.
 */
export function tickTasks(watch: Watch, tasks: readonly Task[], before: readonly TaskMark[] = []): TaskMark[] {
  const marks: TaskMark[] = [];
  for (const [i, task] of tasks.entries()) {
    if (before[i]?.isDone) marks.push({ isDone: true });
    else marks.push(tickOf(watch, task, tasks.slice(0, i), isOpen(task, marks[i - 1]), before[i]));
  }
  return marks;
}

function tickOf(watch: Watch, task: Task, earlier: readonly Task[], hasTurn: boolean, before?: TaskMark): TaskMark {
  const breach = breachOf(watch, task);
  if (breach) return { isDone: false, failure: breach };
  const early = before?.early;
  if (!hasTurn) {
    const isAhead = early === undefined ? isEarly(watch, task, earlier.at(-1) as Task) : watch.holds(signsOf(task));
    return { isDone: false, ...(isAhead && { early: tallyOf(watch, task) }) };
  }
  if (watch.holds(task.until)) {
    if (early !== undefined && early === tallyOf(watch, task))
      return { isDone: false, early, failure: { why: 'early' } };
    if (lostConditionsOf(watch, { exercise: task, earlier }).length === 0) return { isDone: true };
  }
  const failure = relapseOf(watch, task);
  return { isDone: false, ...(failure && { failure }) };
}

/** For the author of a solution that fails. */
export function reasonOf(failure: FailedAttempt): string {
  if (failure.why === 'broken') return `It breaks "always": ${failure.text}`;
  if (failure.why === 'stopped') return `It leaves ${failure.app} without a ready pod for a while.`;
  if (failure.why === 'revision-selected') return `${failure.name} selects only one revision of its pods.`;
  if (failure.why === 'redirected') return `The Service ${failure.name} leads to another app.`;
  if (failure.why === 'paused') return `It leaves ${failure.name} paused, with its old template.`;
  if (failure.why === 'empty-probe') return `The probe of ${failure.name} succeeds without its app.`;
  return failure.why === 'early' ? 'It is done before its turn.' : 'It does not survive the replacement of its pods.';
}

const isOpen = ({ afterPrevious }: Task, previous: TaskMark | undefined): boolean =>
  !afterPrevious || previous?.isDone !== false;

/** The same, with the hint or the common mistake that applies to each open task. */
export function markTasks(watch: Watch, tasks: readonly Task[], before: readonly TaskMark[] = []): TaskMark[] {
  const ticks = tickTasks(watch, tasks, before);
  return tasks.map((task, i) => {
    if (ticks[i]?.isDone || ticks[i]?.failure) return ticks[i];
    const mistake = ticks.slice(0, i).every(({ isDone }) => isDone) && mistakeIn(watch);
    // After an error the cluster is not what the reader has written, so a hint about its state would mislead.
    const applies = (when: Conditions | undefined): boolean =>
      when !== undefined && (!mistake || [when].flat().some(({ output }) => output !== undefined)) && watch.holds(when);
    const hint = isOpen(task, ticks[i - 1]) ? (task.hints ?? []).findIndex(({ when }) => applies(when)) : -1;
    return { ...ticks[i], isDone: false, ...(hint >= 0 ? { hint } : mistake && { mistake }) };
  });
}

const mistakeIn = (watch: Watch): CommonMistake | undefined =>
  (Object.keys(COMMON_MISTAKES) as CommonMistake[]).find((name) =>
    watch.holds({ output: COMMON_MISTAKES[name], latest: true }),
  );

/** Puts the files that a stop hands out on the laptop. A file that is already there is the reader's, and stays. */
export function provideFiles(host: StepHost, { stop, files, names }: StopData): void {
  const textOf = (name: string): string => filled(files[name] ?? '', names);
  const missing = filesHandedOutAt(files, stop).filter((name) => isMissing(host, name, textOf(name)));
  const write = Object.fromEntries(missing.map((name) => [name, textOf(name)]));
  if (missing.length === 0) return;
  const performer = new Performer(host, {});
  performer.pass(APART_MS);
  performer.inTurn([{ write }], 'edit');
}

/** Whether the laptop lacks the file, or has only the copy that an `apply` leaves, without comments and in another order. */
function isMissing({ cluster }: StepHost, name: string, text: string): boolean {
  const present = cluster.laptopFile(name);
  if (present === undefined) return true;
  const own = cluster.parse(present);
  const wanted = cluster.parse(text);
  if (present.trim() === text.trim() || 'error' in own || 'error' in wanted) return false;
  return wanted.objects.length > 0 && inKeyOrder(own.objects) === inKeyOrder(wanted.objects);
}

/**
 * Plays the solution of each task that is not done yet, and waits until it is. Throws a `SetbackError` if a solution is
 * refused or does not work. `onTurn` hears the marks before each task.
 */
export function solveTasks(
  host: StepHost,
  watch: Watch,
  tasks: readonly Task[],
  before: readonly TaskMark[] = [],
  onTurn: (index: number, marks: readonly TaskMark[]) => void = () => {},
  terminal?: string,
): void {
  let marks = markTasks(watch, tasks, before);
  const performer = new Performer(host, {}, watch);
  performer.terminal = terminal ?? performer.terminal;
  // A solution is the measure of what has to last, so it is tried only where the author insists.
  const trusted = tasks.map((task) => ({ ...task, lasts: task.lasts === true }));
  performer.onLook = () => {
    marks = tickTasks(watch, trusted, marks);
  };
  for (const [i, { solution, until }] of tasks.entries()) {
    onTurn(i, marks);
    if (marks[i]?.isDone) continue;
    performer.inTurn(solution, `tasks[${i}].solution`);
    if (!performer.pass(PATIENCE_MS, () => marks[i]?.isDone === true || marks[i]?.failure !== undefined))
      throw performer.never(until, `tasks[${i}].until`);
    const failure = marks[i]?.failure;
    if (failure) throw new SetbackError({ why: 'refused', path: `tasks[${i}].solution`, what: reasonOf(failure) });
  }
}

/** What is wrong with the tasks of a stop that was just entered. Afterwards they are solved in the host's cluster. */
export function flawsOfTasks(host: StepHost, { stop, names }: StopData, onNextTask: () => void): [string, string][] {
  const tasks = filled(stop.tasks ?? [], names);
  const idle = performerInCopy(host.cluster);
  let early = -1;
  idle.pass(LEFT_ALONE_MS, () => {
    early = tickTasks(idle.watch, tasks).findIndex(({ isDone }) => isDone);
    return early >= 0;
  });
  if (early >= 0)
    return [
      [
        `tasks[${early}].until`,
        'This task is done before the reader does anything. Ask for more, or set "afterPrevious: true".',
      ],
    ];
  const flaws: [string, string][] = [];
  solveTasks(host, new Watch(host.cluster), tasks, [], (i, marks) => {
    if (i > 0) onNextTask();
    if (marks[i]?.isDone)
      flaws.push([
        `tasks[${i}].until`,
        'The solution of an earlier task already does this one. Ask for more, or merge the two.',
      ]);
  });
  return flaws;
}
