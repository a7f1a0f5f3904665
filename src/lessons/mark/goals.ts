/** Whether the reader has fixed the cluster, and what would have shown the cause. Neither changes the cluster. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import { type Conditions, isTriedInCopy } from '../../model/steps/conditions.ts';
import { filled } from '../../model/steps/steps.ts';
import { secondsAnswered } from '../../runs/steps/counting.ts';
import { runInCopy } from '../../runs/steps/probes.ts';
import { Watch } from '../../runs/steps/watch.ts';
import type { StopData, Streak } from '../format/calls.ts';
import { GOAL_SECONDS, type Goal } from '../format/lesson.ts';
import { breachOf } from './invariants.ts';
import { lostConditionsOf, relapseOf } from './lasting.ts';
import { partsIn, shortfallOfGoal } from './shortfalls.ts';

/** How near the goal of a stop is. `start` is the cluster as it was when the stop began. */
export function streakOf(cluster: SimulatedCluster, { stop, names, files }: StopData, start = cluster): Streak {
  const goal = filled(stop.goal as Goal, names);
  const watch = new Watch(cluster, start);
  const breach = breachOf(watch, goal);
  if (breach) return { seconds: 0, lacksRest: false, isMet: false, failure: breach };
  const streak = streakNow(watch, goal);
  const isLasting = (): boolean =>
    lostConditionsOf(watch, { exercise: goal, isGoal: true, files: filled(files, names) }).length === 0;
  if (streak.isMet && isLasting()) return streak;
  const failure = relapseOf(watch, goal);
  return failure ? { seconds: 0, lacksRest: false, isMet: false, failure } : streak;
}

function streakNow(watch: Watch, { until, also, unmetIf, seconds: wanted = GOAL_SECONDS }: Goal): Streak {
  const { cluster, start } = watch;
  const seconds = until === undefined ? secondsAnswered(cluster) : wanted;
  if (seconds === 0 || !watch.holds(until)) return { seconds: 0, lacksRest: false, isMet: false };
  if (!watch.holds(also)) {
    const fitting = unmetIf?.find(({ when }) => watch.holds(when));
    // A sentence that answers for a single part cannot be about the wrong one.
    const exact = partsIn(fitting?.when ?? also) > 1 ? shortfallOfGoal(watch, also) : {};
    return { seconds: 0, lacksRest: true, isMet: false, ...(fitting && { reason: fitting.text }), ...exact };
  }
  if (until === undefined) return { seconds, lacksRest: false, isMet: seconds >= wanted };
  const isMet = lasts(new Watch(cluster.fork(), start), [until, also ?? []].flat(), wanted);
  return { seconds: isMet ? wanted : 0, lacksRest: false, isMet };
}

/** A pod that keeps crashing is ready now and then, so a condition has to go on holding in a copy that is left alone. */
function lasts(watch: Watch, conditions: Conditions, seconds: number): boolean {
  const cheap = [conditions].flat().filter((one) => !isTriedInCopy(one));
  for (let second = 0; second < seconds; second++) {
    watch.cluster.advance(1_000);
    if (!watch.holds(cheap)) return false;
  }
  return watch.holds(conditions);
}

/** What the commands of a goal's cause print in the broken cluster. */
export const outputsOfCause = (broken: SimulatedCluster, { stop, names }: StopData): string[] =>
  filled(stop.goal?.cause?.commands ?? [], names).map(({ run }) => runInCopy(broken, run).text.trimEnd());

export const outputOfSymptom = (cluster: SimulatedCluster, { stop, names }: StopData): string =>
  runInCopy(cluster, filled(stop.goal?.symptom ?? '', names)).text.trimEnd();
