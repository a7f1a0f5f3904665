/** Plays what a student might do in a copy of the cluster, and marks it as the page would. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { type Condition, pathsIn } from '../../model/steps/conditions.ts';
import { SetbackError, unlessStuck } from '../../model/steps/setback.ts';
import { filled, isWait, type Step } from '../../model/steps/steps.ts';
import { hasFields, valuesAt } from '../../runs/steps/fields.ts';
import { PATIENCE_MS, Performer, performerInCopy, stepHostOf } from '../../runs/steps/performer.ts';
import { changingLinesSince, terminalLengths } from '../../runs/steps/typed-commands.ts';
import { Watch } from '../../runs/steps/watch.ts';
import type { StopData } from '../format/calls.ts';
import { GOAL_SECONDS, type Goal, type Task } from '../format/lesson.ts';
import type { TaskMark } from '../format/tasks.ts';
import { markExam } from '../mark/exams.ts';
import { streakOf } from '../mark/goals.ts';
import { exercisesOf, followInvariants } from '../mark/invariants.ts';
import { tickTasks } from '../mark/tasks.ts';

export const MINUTE_MS = 60_000;
/** By then a change has reached the rules of every node. */
const SPREADS_MS = 5_000;
const GOAL_LOOK_MS = 5_000;

/** Does the steps in turn, and says whether they have ended in time. */
export function perform(performer: Performer, steps: readonly Step[], ms = PATIENCE_MS): boolean {
  const { onLook, watch } = performer;
  const end = watch.cluster.now + ms;
  performer.onLook = () => {
    onLook?.();
    if (watch.cluster.now > end) throw new SetbackError({ why: 'never', path: 'solution', what: '' });
  };
  const hasEnded = unlessStuck(() => {
    performer.inTurn(steps, 'solution');
    return true;
  });
  performer.onLook = onLook;
  return hasEnded === true;
}

export function copyAfter(steps: readonly Step[], cluster: SimulatedCluster, ms = SPREADS_MS): SimulatedCluster {
  const performer = performerInCopy(cluster);
  perform(performer, steps);
  unlessStuck(() => performer.pass(ms));
  return performer.watch.cluster;
}

/** Those of the steps that change something, when they are done in turn. What follows a step that is stuck may do so. */
export function changingSteps(steps: readonly Step[], cluster: SimulatedCluster): Step[] {
  const performer = performerInCopy(cluster);
  const copy = performer.watch.cluster;
  let isStuck = false;
  return steps.filter((step) => {
    const lengths = terminalLengths(copy);
    isStuck ||= !perform(performer, [step]);
    if (typeof step !== 'string') return changesSomething(step, cluster);
    return isStuck || changingLinesSince(copy, lengths).length > 0;
  });
}

/** A solution may write a file as it is, in case the reader has changed it. */
function changesSomething(step: Exclude<Step, string>, cluster: SimulatedCluster): boolean {
  if (!('write' in step)) return !('wait' in step);
  const lines = (text = ''): string => text.replace(/^\s*#.*\n/gm, '').trim();
  return Object.entries(step.write).some(([name, text]) => lines(cluster.laptopFile(name)) !== lines(text));
}

export const withoutWaits = (steps: readonly Step[]): Step[] => steps.filter((step) => !isWait(step));

export interface Setting {
  /** Where the attempt begins. */
  readonly cluster: SimulatedCluster;
  /** The same cluster when the stop began. */
  readonly start: SimulatedCluster;
  /** The tasks of the stop that are done in `cluster`. */
  readonly earlier?: readonly Task[];
  /** How long the steps may take, and then their effect. */
  readonly patienceMs?: number;
  /** The attempt is given up as soon as nothing more is likely to come of it. */
  readonly isHasty?: boolean;
}

/** Whether only a further command could meet a condition. */
const needsCommand = ({ ran, output, objects, where }: Condition): boolean =>
  (ran ?? output) !== undefined || (objects !== undefined && !pathsIn(where).some((path) => path.includes('status')));

const containerReasonsOf = (pod: KubernetesObject): unknown[] => valuesAt(pod, 'status.*.*.state.*.reason'.split('.'));

const isStarting = (pod: KubernetesObject): boolean =>
  hasFields(pod, {
    'status.conditions.Ready.status': 'False',
    'status.phase': { oneOf: ['Pending', 'Running'] },
    'status.containerStatuses.*.lastState.terminated': { exists: false },
  }) && !containerReasonsOf(pod).some((reason) => /Err|BackOff/.test(String(reason)));

/** Whether to stop waiting after an attempt's last step: a command is still missing, or no pod has been starting for `calmMs`. */
function hopelessness(watch: Watch, conditions: readonly Condition[], calmMs = SPREADS_MS): () => boolean {
  const { cluster } = watch;
  let lookedAt = cluster.now;
  let busyAt = cluster.now;
  return () => {
    if (cluster.now < lookedAt + 1_000) return false;
    lookedAt = cluster.now;
    if (cluster.list('Pod').some(isStarting)) busyAt = cluster.now;
    return cluster.now > busyAt + calmMs || !watch.holds(conditions.filter(needsCommand));
  };
}

/** A copy of the cluster in which these steps have got the tasks done, if they do. */
export function passedTasks(
  open: readonly Task[],
  steps: readonly Step[],
  { cluster, start, earlier = [], patienceMs, isHasty }: Setting,
): SimulatedCluster | undefined {
  const performer = performerInCopy(cluster, start);
  const tasks = [...earlier, ...open];
  followInvariants(performer.watch, open);
  let marks = earlier.map((): TaskMark => ({ isDone: true }));
  const areDone = (): boolean => tasks.every((_, i) => marks[i]?.isDone);
  const hasFailed = (): boolean => marks.some(({ failure }) => failure && failure.why !== 'early');
  performer.onLook = () => {
    marks = tickTasks(performer.watch, tasks, marks);
  };
  if (perform(performer, steps, patienceMs)) {
    const unmet = tasks.flatMap(({ until }, i) => (marks[i]?.isDone ? [] : until));
    const isHopeless = hopelessness(performer.watch, unmet);
    const isOver = (): boolean => areDone() || hasFailed() || (isHasty === true && isHopeless());
    unlessStuck(() => performer.pass(patienceMs ?? MINUTE_MS, isOver));
  }
  return areDone() ? performer.watch.cluster : undefined;
}

export function passedGoal(
  stopData: StopData,
  steps: readonly Step[],
  { cluster, start, patienceMs = PATIENCE_MS, isHasty }: Setting,
): SimulatedCluster | undefined {
  const performer = performerInCopy(cluster);
  const copy = performer.watch.cluster;
  followInvariants(new Watch(copy, start), exercisesOf(stopData));
  if (!perform(performer, steps, patienceMs)) return undefined;
  const { until = [], also = [], seconds = GOAL_SECONDS } = filled(stopData.stop.goal as Goal, stopData.names);
  const isHopeless = hopelessness(new Watch(copy, start), [until, also].flat(), SPREADS_MS + seconds * 1000);
  for (const end = copy.now + patienceMs; copy.now < end; ) {
    performer.pass(GOAL_LOOK_MS);
    const { isMet, failure } = streakOf(copy, stopData, start);
    if (isMet) return copy;
    if (failure || (isHasty && isHopeless())) break;
  }
  return undefined;
}

/** `checks` says how many of the exam's checks the steps have to earn. */
export function passedExam(
  stopData: StopData,
  steps: readonly Step[],
  { cluster, start, patienceMs }: Setting,
  checks: 'some' | 'every',
): SimulatedCluster | undefined {
  const copy = cluster.fork();
  followInvariants(new Watch(copy, start), exercisesOf(stopData));
  perform(new Performer(stepHostOf(copy), {}), steps, patienceMs);
  return markExam(copy, stopData, start).flat()[checks](Boolean) ? copy : undefined;
}
