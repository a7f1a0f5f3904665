/** Tries whether a fix lasts: a copy of the cluster replaces the pods concerned, and runs on. */

import { type Act, lastTypedWriteAt, perform, type SimulatedCluster } from '../../engine/cluster.ts';
import { stopIfPartMissed } from '../../engine/kernel/parts.ts';
import { LESSON_PROGRAM } from '../../model/machines/address.ts';
import { type Condition, isTriedInCopy } from '../../model/steps/conditions.ts';
import { unlessStuck } from '../../model/steps/setback.ts';
import type { Files } from '../../model/steps/steps.ts';
import { secondsAnswered } from '../../runs/steps/counting.ts';
import { valuesAt } from '../../runs/steps/fields.ts';
import { performerInCopy, type StepHost } from '../../runs/steps/performer.ts';
import { Watch } from '../../runs/steps/watch.ts';
import type { Exercise } from '../format/exercises.ts';
import type { FailedAttempt } from '../format/tasks.ts';
import { flawOf } from './flaws.ts';
import { conditionsOf } from './invariants.ts';
import { lastingConditionsOf, nameOf, podsConcerned, SERVED } from './lasting-conditions.ts';

/** By then the old pods have stopped answering. */
const STOPPING_MS = 4_000;
/**
 * New pods get this long to work, beyond the delays of their probes. A first call may go to a pod that has just gone,
 * and the kernel gives up on that connection only after 130 seconds.
 */
const RECOVERY_MS = 180_000;
const STEADY_MS = 10_000;
const LOOK_EVERY_MS = 2_000;

export interface Repair {
  readonly exercise: Exercise;
  readonly isGoal?: boolean;
  /** The tasks whose solutions come before its own. */
  readonly earlier?: readonly Exercise[];
  readonly files?: Files;
}

interface Trial {
  readonly pods: readonly string[];
  /** The conditions that do not hold again, as JSON. */
  readonly lost: readonly string[];
  /** With a flaw, no pod has to be replaced, and all conditions are lost. */
  readonly flaw?: FailedAttempt;
}

interface Verdict extends Trial {
  change: string;
  isShown?: true;
}

/** By cluster and exercise. A run is deterministic, so a verdict stands until somebody acts. */
const verdicts = new WeakMap<SimulatedCluster, Map<string, Verdict>>();
/** By the cluster at the start of a stop, and exercise. */
const solutions = new WeakMap<SimulatedCluster, Map<string, Trial | undefined>>();

const keyOf = ({ since }: Watch, exercise: Exercise): string => JSON.stringify([since, conditionsOf(exercise)]);

function lastChangeIn({ kernel, faults }: SimulatedCluster): string {
  const wroteAt = lastTypedWriteAt(kernel) ?? Number.NEGATIVE_INFINITY;
  const act = kernel.log.acts.findLast(({ body, dueAt }) => {
    if (body.type !== 'typed') return true;
    // Ctrl-C is no line, and may end something that the cluster has felt.
    return dueAt <= wroteAt || !body.text.endsWith('\n');
  });
  return `${act?.id} ${faults.length}`;
}

/** It does not go through the reader's kubectl, so it is not one of their moves. */
const deletionOf = (pod: string): Act => ({
  act: 'request',
  request: {
    program: LESSON_PROGRAM,
    method: 'DELETE',
    path: `/api/v1/namespaces/${pod.replace('/', '/pods/')}`,
    body: { kind: 'DeleteOptions', apiVersion: 'v1', gracePeriodSeconds: 1 },
  },
});

function tryReplacing(watch: Watch, conditions: readonly Condition[], repair: Repair, seeksFlaws = true): Trial {
  const concerned = podsConcerned(watch, conditions, repair.isGoal ?? false);
  const flaw = seeksFlaws ? flawOf(watch, conditions, concerned) : undefined;
  if (flaw) return { pods: [], lost: conditions.map((one) => JSON.stringify(one)), flaw };
  const pods = concerned.map(nameOf);
  const copy = watch.cluster.fork();
  const later = new Watch(copy, watch.start);
  for (const pod of pods) perform(copy, deletionOf(pod));
  copy.advance(STOPPING_MS);
  const delays = valuesAt(concerned, '*.spec.containers.*.*.initialDelaySeconds'.split('.')).map(Number);
  const end = copy.now + RECOVERY_MS + 1000 * Math.min(600, Math.max(0, ...delays));
  const holds = (one: Condition): boolean =>
    one === SERVED ? 1000 * secondsAnswered(copy) >= LOOK_EVERY_MS : later.holds(one);
  const unmet = (isCostly: boolean): Condition[] =>
    conditions.filter((one) => isTriedInCopy(one) === isCostly && !holds(one));
  for (let steadySince = copy.now; ; copy.advance(LOOK_EVERY_MS)) {
    const cheap = unmet(false);
    const isDue = cheap.length === 0 ? copy.now >= steadySince + STEADY_MS : copy.now >= end;
    const lost = isDue ? [...cheap, ...unmet(true)] : cheap;
    if (isDue && (lost.length === 0 || copy.now >= end)) return { pods, lost: lost.map((one) => JSON.stringify(one)) };
    if (lost.length > 0) steadySince = copy.now;
  }
}

/** The same trial for the author's solution. It throws a `SetbackError` if that does not work in this cluster. */
function trySolution(start: SimulatedCluster, repair: Repair): Trial {
  const { exercise, earlier = [], files, isGoal = false } = repair;
  const performer = performerInCopy(start, start, files);
  performer.keepsFiles = true;
  const lasting = lastingConditionsOf(exercise, isGoal);
  for (const one of [...earlier, exercise]) {
    performer.inTurn(one.solution, 'solution');
    performer.until([...conditionsOf(one), ...(isGoal ? lasting : [])], 'until');
  }
  return tryReplacing(performer.watch, lasting, repair);
}

function trialOfSolution(watch: Watch, repair: Repair): Trial | undefined {
  const key = keyOf(watch, repair.exercise);
  const known = solutions.get(watch.start) ?? new Map<string, Trial | undefined>();
  const trial = known.has(key) ? known.get(key) : unlessStuck(() => trySolution(watch.start, repair));
  stopIfPartMissed();
  solutions.set(watch.start, known.set(key, trial));
  return trial;
}

/** Nobody is asked for more than the solution achieves, unless the author insists with `lasts`. */
function tryRepair(watch: Watch, repair: Repair, conditions: readonly Condition[]): Trial {
  const { exercise } = repair;
  const hasSolution = exercise.solution.length > 0;
  let trial = tryReplacing(watch, conditions, repair);
  if (trial.flaw) {
    // To switch a Service to a new app may be the very task, and only a solution can show that it is not.
    const isFlaw = hasSolution
      ? trialOfSolution(watch, repair)?.flaw?.why !== trial.flaw.why
      : trial.flaw.why !== 'redirected';
    if (isFlaw) return trial;
    trial = tryReplacing(watch, conditions, repair, false);
  }
  if (trial.lost.length === 0 || exercise.lasts || !hasSolution) return trial;
  const solved = trialOfSolution(watch, repair);
  return { ...trial, lost: solved === undefined ? [] : trial.lost.filter((one) => !solved.lost.includes(one)) };
}

function verdictOf(watch: Watch, exercise: Exercise): Verdict | undefined {
  const known = verdicts.get(watch.cluster)?.get(keyOf(watch, exercise));
  return known && known.change === lastChangeIn(watch.cluster) ? known : undefined;
}

/** The conditions that hold now and would not last. Only those `among` some are tried, if these are given. */
export function lostConditionsOf(watch: Watch, repair: Repair, among?: readonly Condition[]): Condition[] {
  const { cluster } = watch;
  const { exercise, isGoal = false } = repair;
  const conditions = lastingConditionsOf(exercise, isGoal).filter((one) => among?.includes(one) !== false);
  if (conditions.length === 0) return [];
  let verdict = verdictOf(watch, exercise);
  if (verdict === undefined) {
    verdict = { ...tryRepair(watch, repair, conditions), change: lastChangeIn(cluster) };
    stopIfPartMissed();
    verdicts.set(cluster, (verdicts.get(cluster) ?? new Map()).set(keyOf(watch, exercise), verdict));
  }
  const { lost } = verdict;
  return conditions.filter((one) => lost.includes(JSON.stringify(one)));
}

/** What the last trial has found, for as long as the reader has changed nothing since. */
export function relapseOf(watch: Watch, exercise: Exercise): FailedAttempt | undefined {
  const { lost = [], pods = [], isShown, flaw } = verdictOf(watch, exercise) ?? {};
  if (lost.length === 0) return undefined;
  return flaw ?? { why: 'relapse', pods, ...(isShown && { isShown }) };
}

/** Repeats a failed trial in the reader's own cluster, once. */
export function showRelapse(host: StepHost, watch: Watch, exercise: Exercise): void {
  const verdict = verdictOf(watch, exercise);
  if (!verdict?.lost.length || verdict.pods.length === 0 || verdict.isShown) return;
  for (const pod of verdict.pods) host.input(deletionOf(pod), () => {});
  verdict.isShown = true;
  verdict.change = lastChangeIn(host.cluster);
}
