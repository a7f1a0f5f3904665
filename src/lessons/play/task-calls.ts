/** What the page asks about a stop with tasks while the reader works on it. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import { filled } from '../../model/steps/steps.ts';
import { errorIn } from '../../model/text/common-mistakes.ts';
import type { History } from '../../runs/history/history.ts';
import { Performer, stepHostOf } from '../../runs/steps/performer.ts';
import { commandsSince, terminalLengths } from '../../runs/steps/typed-commands.ts';
import { Watch } from '../../runs/steps/watch.ts';
import type { GoalReport, StopData, TaskQuestion, TaskReport } from '../format/calls.ts';
import type { Exercise } from '../format/exercises.ts';
import { editedIn } from '../format/stop-files.ts';
import type { FailedAttempt } from '../format/tasks.ts';
import { streakOf } from '../mark/goals.ts';
import {
  blameOn,
  breachOf,
  exercisesOf,
  followInvariants,
  hasInvariants,
  isFollowed,
  withFindingsOf,
} from '../mark/invariants.ts';
import { relapseOf, showRelapse } from '../mark/lasting.ts';
import { shortfallOfTask, unpulledImageOf } from '../mark/shortfalls.ts';
import { markTasks, solveTasks, tickTasks } from '../mark/tasks.ts';
import { isUnderWay } from '../mark/under-way.ts';
import { damageIn } from './damage.ts';
import { latest } from './latest.ts';
import { movesSince, parOf } from './moves.ts';

/** Going back to the start of a stop is too slow to repeat several times a second. */
const starts = new WeakMap<SimulatedCluster, SimulatedCluster>();

export function startAt(history: History, since: number): SimulatedCluster {
  const known = starts.get(history.cluster);
  const start = known?.now === since ? known : (history.playheadAt(since)?.cluster ?? history.cluster.fork());
  starts.set(history.cluster, start);
  return start;
}

/** The start of an attempt. After a rewind or a reload, the attempt is replayed once to check its invariants. */
export function startOfAttempt(history: History, stopData: StopData, since: number): SimulatedCluster {
  const { cluster } = history;
  const start = startAt(history, since);
  const exercises = exercisesOf(stopData);
  const head = hasInvariants(exercises, start) && !isFollowed(new Watch(cluster, start)) && history.playheadAt(since);
  if (head) {
    followInvariants(new Watch(head.cluster, start), exercises);
    head.replayTo(history.script, cluster.now);
    withFindingsOf(head.cluster, cluster);
  }
  return start;
}

/**
 * Lets the reader watch the fault come back. They are only told in homework, which has no solutions, and
 * whose hand-in holds nothing but the student's own input.
 */
function shownRelapse(
  history: History,
  start: SimulatedCluster,
  all: readonly Exercise[],
  index = 0,
): FailedAttempt | undefined {
  const watch = new Watch(history.cluster, start);
  const exercise = all[index] as Exercise;
  if (!history.isPast && exercise.solution.length > 0) showRelapse(history, watch, exercise);
  const relapse = relapseOf(watch, exercise);
  if (relapse?.why === 'relapse' && relapse.isShown) blameOn(watch, relapse);
  return relapse ?? breachOf(watch, exercise);
}

const keptPar = latest<number>();

export function reportOnGoal(history: History, stopData: StopData, since: number): GoalReport {
  const start = startOfAttempt(history, stopData, since);
  const par = keptPar(history, [since, stopData], () => parOf(start, stopData));
  const report = { ...streakOf(history.cluster, stopData, start), moves: movesSince(history, start), par };
  if (report.isMet) return report;
  if (report.failure?.why === 'relapse')
    return { ...report, failure: shownRelapse(history, start, exercisesOf(stopData)) };
  if (report.moves === 0) return { ...report, shortfall: undefined, isAside: undefined };
  // Finding a fault is the reader's job, but they cannot know that the registry is smaller than a real one.
  const unpulled = report.lacksRest ? undefined : unpulledImageOf(new Watch(history.cluster, start), stopData);
  return unpulled?.why === 'unlisted' ? { ...report, shortfall: unpulled } : report;
}

const turns = new WeakMap<History, { readonly key: string; readonly begun: SimulatedCluster }>();

/** The cluster as it was when the page first asked about an open task, which is when the reader could first see it. */
function startOfTurn(history: History, start: SimulatedCluster, index: number): SimulatedCluster {
  const { cluster } = history;
  const key = `${start.now} ${index}`;
  const known = turns.get(history);
  if (known?.key === key && known.begun.now <= cluster.now) return known.begun;
  const begun = index === 0 ? start : cluster.fork();
  turns.set(history, { key, begun });
  return begun;
}

/** A shorter wait is over before a sentence about it can be read. */
const READING_MS = 2_500;
const MOST_OUTPUT = 2_000;
const PROMPT = /(\$|root@\S+#) \n$/;

/** Marks the tasks, after letting `passMs` go by. What holds only for a moment on the way counts too. */
export function reportOn(history: History, question: TaskQuestion): TaskReport {
  const { stopData, since, marks: before, passMs, terminal, looksAhead } = question;
  const { cluster } = history;
  const tasks = filled(stopData.stop.tasks ?? [], stopData.names);
  const start = startOfAttempt(history, stopData, since);
  const shown = tasks.findIndex((_, i) => !before[i]?.isDone);
  const begun = startOfTurn(history, start, shown);
  let marks = before;
  if (passMs !== undefined) {
    const performer = new Performer(history, {}, new Watch(cluster, start));
    performer.onLook = () => {
      marks = tickTasks(performer.watch, tasks, marks);
    };
    performer.pass(passMs);
    cluster.publish();
  }
  const files = editedIn(stopData.stop).map((name) => ({
    name,
    text: cluster.laptopFile(name) ?? '',
    original: start.laptopFile(name) ?? '',
  }));
  const typed = commandsSince(cluster, terminalLengths(start), true).find((one) => one.terminal === terminal);
  const command = typed?.line
    ? { line: typed.line, output: typed.output.replace(PROMPT, '').slice(0, MOST_OUTPUT).trim() }
    : undefined;
  const originals = files.map(({ original }) => original);
  const damage = damageIn(cluster, start, tasks, originals);
  marks = markTasks(new Watch(cluster, start), tasks, marks);
  const open = marks.findIndex(({ isDone }) => !isDone);
  if (marks[open]?.failure?.why === 'relapse')
    marks = marks.with(open, { isDone: false, failure: shownRelapse(history, start, tasks, open) });
  const task = marks.some(({ failure }) => failure) ? undefined : tasks[open];
  // A hint or the answer to an error takes the place of the forecast, and should not have to wait for it.
  const wantsForecast = looksAhead && marks[open]?.hint === undefined && errorIn(command?.output ?? '') === undefined;
  const soonMs = READING_MS * (stopData.stop.speed ?? 1);
  const underWay = wantsForecast && task && isUnderWay(cluster, start, task, soonMs) ? open : undefined;
  const needsNoMore = wantsForecast && task && isUnderWay(cluster, start, task) ? open : undefined;
  const isStuck = task && open === shown && underWay === undefined && movesSince(history, begun) > 0;
  const shortfall = isStuck ? shortfallOfTask(new Watch(cluster, start), task.until, stopData, begun) : undefined;
  return { marks, files, latest: command, damage, underWay, needsNoMore, shortfall };
}

/** Plays the solutions of the open tasks. They are tried in a copy first, so nothing happens if they fail. */
export function solve(history: History, { stopData, since, marks, terminal }: TaskQuestion): void {
  const tasks = filled(stopData.stop.tasks ?? [], stopData.names);
  const start = startOfAttempt(history, stopData, since);
  const view = terminal === undefined ? undefined : history.cluster.terminal(terminal, Number.MAX_SAFE_INTEGER);
  const isFree = view?.waitsFor === 'command' && view.host === undefined;
  for (const host of [stepHostOf(withFindingsOf(history.cluster)), history])
    solveTasks(host, new Watch(host.cluster, start), tasks, marks, undefined, isFree ? terminal : undefined);
  history.cluster.publish();
}
