/** The right steps in another order, or in a hurry. That is wrong only if it does harm on the way, or ends differently. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Condition } from '../../model/steps/conditions.ts';
import { unlessStuck } from '../../model/steps/setback.ts';
import type { Step } from '../../model/steps/steps.ts';
import { sh } from '../../model/text/shell-word.ts';
import { fieldAt } from '../../runs/steps/fields.ts';
import { performerInCopy } from '../../runs/steps/performer.ts';
import type { Task } from '../format/lesson.ts';
import { changingSteps, copyAfter, perform, withoutWaits } from './attempts.ts';
import { otherResultIn, workloadsConcerned } from './differences.ts';
import { drainedBy } from './missed-purpose.ts';
import { isCountedBy, isNamedIn, singleSteps } from './subjects.ts';
import { ownObjects, podsOfWorkload, targetOf, WORKLOADS, type WrongWay } from './wrong-work.ts';

const WATCHED_MS = 5_000;

/** That an app keeps a ready pod, where it does during the `right` steps and does not during the `wrong` ones. */
export function harmOf(
  right: readonly Step[],
  wrong: readonly Step[],
  before: SimulatedCluster,
): Condition | undefined {
  const keptDuring = (steps: readonly Step[], conditions: Condition[][]): Condition[][] => {
    if (conditions.length === 0) return [];
    const performer = performerInCopy(before);
    let kept = conditions;
    performer.onLook = () => {
      kept = kept.filter((condition) => performer.watch.holds(condition));
    };
    perform(performer, steps);
    unlessStuck(() => performer.pass(WATCHED_MS, () => kept.length === 0));
    return kept;
  };
  // Pods with the same labels may belong to another workload, which the solution removes.
  const running = ownObjects(before, WORKLOADS)
    .filter(({ object }) => fieldAt(object, 'status.readyReplicas') ?? fieldAt(object, 'status.numberReady'))
    .map(({ object, which }): Condition[] => [{ ...podsOfWorkload(object), are: 'ready' }, which]);
  const kept = keptDuring(wrong, running);
  const lost = running.filter((condition) => !kept.includes(condition));
  return keptDuring(right, lost)[0]?.[0];
}

const MOST_SWAPS = 3;

/** Each step that changes the cluster, before the one that it should follow. */
export function otherOrdersOf({ solution }: Task, before: SimulatedCluster): WrongWay[] {
  const steps = withoutWaits(singleSteps(solution));
  if (steps.length < 2) return [];
  const changing = changingSteps(singleSteps(solution), before);
  const isChange = (step: Step): boolean =>
    changing.includes(step) && (typeof step === 'string' ? /\b(kubectl|helm|ssh) /.test(step) : !('write' in step));
  const places = steps.flatMap((step, i) => (isChange(step) ? i : []));
  return places.slice(1, 1 + MOST_SWAPS).map((place, i): WrongWay => {
    const earlier = places[i] as number;
    const first = steps[earlier] as Step;
    const second = steps[place] as Step;
    const swapped = steps.toSpliced(place + 1, 0, 'sleep 5', first).toSpliced(earlier, 1);
    return {
      work: { what: 'reordered', right: '', wrong: '' },
      attempts: [swapped],
      caughtBy: (solved, wrong) => otherResultIn(before, solved, copyAfter([], wrong)),
      harm: () => harmOf(solution, swapped, before),
      needsOrder: isPutToTest([first], [second]),
    };
  });
}

/** Data is written in a container, and then its pod is replaced. The other way round, nothing shows what becomes of it. */
export const isPutToTest = (first: readonly Step[], second: readonly Step[]): boolean =>
  first.some((step) => /^kubectl exec .* -- .*(\btouch |>)/.test(String(step))) &&
  second.some((step) => /^kubectl (delete pod|rollout restart)/.test(String(step)));

/** All pods of an app are deleted at once, where the solution evicts them from one node. A budget or the text has to ask for the app. */
export function hurriedDrainsOf(
  { text, until, solution }: Task,
  before: SimulatedCluster,
  solved: SimulatedCluster,
): WrongWay[] {
  const node = solution.map(drainedBy).find(Boolean);
  if (node === undefined) return [];
  const hasBudget = before.list('PodDisruptionBudget').length > 0;
  return workloadsConcerned(before, solved)
    .filter(({ object }) => isNamedIn(text, object) || (hasBudget && isCountedBy(until, object)))
    .map(({ object }): WrongWay => {
      const { pods, namespace } = podsOfWorkload(object);
      const deletion = sh`kubectl delete ${targetOf({ objects: 'pods', namespace })} -l ${pods}`;
      const steps = [sh`kubectl cordon ${node}`, deletion, ...solution];
      return {
        work: { what: 'pods-deleted', right: `${object.kind}/${object.metadata.name}`, wrong: '' },
        attempts: [steps],
        caughtBy: () => undefined,
        harm: () => harmOf(solution, steps, before),
      };
    });
}
