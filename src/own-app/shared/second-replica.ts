/** Which workloads may get a second replica or a looser budget. The drill's advice and its patches both ask here. */

import type { Cause } from '../../model/drill/rows.ts';
import type { Survey } from '../../model/drill/survey.ts';

type Obstacle = 'standIn' | 'database' | 'bare' | 'pinned' | 'deliberate' | 'volume' | 'stateful';

/** No run would show the harm of a second pod that has data of its own, or that the app does not expect. */
export function obstacleTo({ standings, storage }: Survey, workload: string): Obstacle | undefined {
  const { isStandIn, isDatabase, chartLimit, role, singletonSigns = [] } = standings[workload] ?? {};
  if (isStandIn) return 'standIn';
  if (isDatabase) return 'database';
  if (workload.startsWith('Pod/')) return 'bare';
  if (workload.startsWith('DaemonSet/')) return 'pinned';
  if (chartLimit || singletonSigns.length > 0) return 'deliberate';
  if (role === 'stateless') return undefined;
  if (role === 'stateful' || workload.startsWith('StatefulSet/')) return 'stateful';
  return storage.some((one) => one.workload === workload && one.place !== 'scratch') ? 'volume' : undefined;
}

/** No request needs it, and nothing says that it may run twice. It is changed only when it blocks a drain. */
export const isLeftAlone = ({ unreached, standings }: Survey, workload: string): boolean =>
  unreached.includes(workload) && !standings[workload]?.mayRunTwice;

type BudgetCase = 'overlap' | 'spent' | 'majority' | 'onlyPod' | 'single' | 'strict';

/** Why a budget blocks a drain. Only a `strict` one can be loosened as it is without causing an outage. */
export function budgetCaseOf(survey: Survey, { workload, replicas, isSpent, secondBudget }: Cause): BudgetCase {
  if (secondBudget) return 'overlap';
  if (isSpent) return 'spent';
  if (replicas === 1) return obstacleTo(survey, workload) ? 'onlyPod' : 'single';
  return replicas === 2 && workload.startsWith('StatefulSet/') && obstacleTo(survey, workload) ? 'majority' : 'strict';
}
