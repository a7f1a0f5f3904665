/** Which workloads may get a second replica or a looser budget. The drill's advice and its patches both ask here. */
import type { Cause, Survey } from './drill.ts';
import { isFragile } from './workload-data.ts';

type Obstacle =
  | 'standIn'
  | 'database'
  | 'data'
  | 'bare'
  | 'pinned'
  | 'deliberate'
  | 'volume'
  | 'stateful'
  | 'singleton';

/** No run would show the harm of a second pod that has data of its own, or that the app does not expect. */
export function obstacleTo({ standings, storage, shared }: Survey, workload: string): Obstacle | undefined {
  const { isStandIn, isDatabase, nature, chartLimit, singletonSigns = [] } = standings[workload] ?? {};
  const kept = storage.find((one) => one.workload === workload);
  const place = kept?.place ?? '';
  if (isStandIn) return 'standIn';
  if (isDatabase) return 'database';
  if (isFragile(kept)) return 'data';
  if (workload.startsWith('Pod/')) return 'bare';
  if (workload.startsWith('DaemonSet/')) return 'pinned';
  if (chartLimit || singletonSigns.length > 0) return 'deliberate';
  if (nature) return nature;
  if (workload.startsWith('StatefulSet/') && /volume/i.test(place)) return 'stateful';
  if (/configured|localVolume/.test(place) || shared.some(({ workloads }) => workloads.includes(workload)))
    return 'volume';
  if (!workload.startsWith('Deployment/')) return 'singleton';
  // Each pod would have its own copy of an emptyDir that is named like data.
  return place === 'scratch' && kept?.path ? 'volume' : undefined;
}

/** Nobody waits for it, and it may not be made to run twice. It is changed only when it blocks a drain. */
export function isAside({ standings, unreached, uncalled }: Survey, workload: string): boolean {
  const { isSideTool, isWorker, callers = [] } = standings[workload] ?? {};
  return (
    isSideTool || isWorker || (unreached.includes(workload) && !uncalled.includes(workload) && callers.length === 0)
  );
}

type BudgetCase = 'overlap' | 'spent' | 'majority' | 'onlyPod' | 'single' | 'strict';

/** Why a budget blocks a drain. Only a `strict` one can be loosened as it is without causing an outage. */
export function budgetCaseOf(survey: Survey, { workload, replicas, isSpent, secondBudget }: Cause): BudgetCase {
  if (secondBudget) return 'overlap';
  if (isSpent) return 'spent';
  if (replicas === 1) return obstacleTo(survey, workload) ? 'onlyPod' : 'single';
  return replicas === 2 && survey.standings[workload]?.quorum ? 'majority' : 'strict';
}
