/** Which workloads may get a second replica or a looser budget. The drill's advice and its patches both ask here. */

import type { DeclaredRole } from './app-roles.ts';
import type { Cause } from './drill-rows.ts';
import type { Standing, Survey } from './drill-survey.ts';
import { isFragile } from './workload-data.ts';

type Obstacle =
  | 'standIn'
  | 'database'
  | 'arbiter'
  | 'data'
  | 'memory'
  | 'bare'
  | 'pinned'
  | 'deliberate'
  | 'election'
  | 'volume'
  | 'stateful'
  | 'singleton';

export const ELECTION_OFF =
  /^(--(enable-)?leader-elect(ion)?|(?!\w*(disable|no_))\w*leader_elect(ion)?(_enabled?)?)=false$/i;

/** The manifests themselves expect several pods, which counts for more than a guess from its name. */
export const expectsReplicas = (standing: Standing | undefined): boolean =>
  Boolean(standing?.declaredRole === 'stateless' || standing?.isAutoscaled || standing?.electsLeader);

/** No run would show the harm of a second pod that has data of its own, or that the app does not expect. */
export function obstacleTo({ standings, storage, shared }: Survey, workload: string): Obstacle | undefined {
  const {
    isStandIn,
    isDatabase,
    nature,
    chartLimit,
    declaredRole,
    electsLeader,
    isWorker,
    singletonSigns = [],
  } = standings[workload] ?? {};
  const kept = storage.find((one) => one.workload === workload);
  const place = kept?.place ?? '';
  if (isStandIn) return 'standIn';
  if (isDatabase) return 'database';
  if (nature === 'arbiter') return nature;
  if (isFragile(kept)) return 'data';
  if (place === 'memory') return 'memory';
  if (workload.startsWith('Pod/')) return 'bare';
  if (workload.startsWith('DaemonSet/')) return 'pinned';
  if (!chartLimit && singletonSigns.length > 0 && singletonSigns.every((one) => ELECTION_OFF.test(one)))
    return 'election';
  if (chartLimit || singletonSigns.length > 0) return 'deliberate';
  const isExpected = expectsReplicas(standings[workload]);
  if (nature === 'stateful' || (nature && !isExpected)) return nature;
  if (workload.startsWith('StatefulSet/')) {
    if (declaredRole === 'stateless') return undefined;
    // Without a volume, its pods may still each hold a shard in memory, even if an autoscaler adds more of them.
    if (/volume/i.test(place) || !(electsLeader || isWorker)) return 'stateful';
  }
  if (/configured|localVolume/.test(place) || shared.some(({ workloads }) => workloads.includes(workload)))
    return 'volume';
  if (!workload.startsWith('Deployment/') && !isExpected) return 'singleton';
  // Each pod would have its own copy of an emptyDir that is named like data.
  return place === 'scratch' && kept?.path && !isExpected ? 'volume' : undefined;
}

/** What the drill takes it for, in the words of the annotation that corrects that. */
export function presumedRoleOf(survey: Survey, workload: string): DeclaredRole {
  const { declaredRole, isSideTool, isWorker, nature, replicas } = survey.standings[workload] ?? {};
  if (declaredRole) return declaredRole;
  if (isSideTool) return 'tool';
  const obstacle = obstacleTo(survey, workload) ?? '';
  if (nature === 'arbiter' || (nature === 'singleton' && obstacle === 'deliberate' && replicas === 1))
    return 'singleton';
  const hasFiles = survey.storage.some((one) => one.workload === workload && /volume|configured/i.test(one.place));
  // An emptyDir or a setting that all parts of the app are given does not make a worker stateful.
  if (
    isWorker &&
    obstacle === 'volume' &&
    !survey.storage.some((one) => one.workload === workload && /volume/i.test(one.place))
  )
    return 'worker';
  if (nature === 'stateful' || /standIn|data|memory|volume|stateful/.test(obstacle) || (obstacle && hasFiles))
    return 'stateful';
  if (replicas === 1 && /deliberate|election|singleton/.test(obstacle)) return 'singleton';
  return isWorker ? 'worker' : 'stateless';
}

/** What its role was guessed from, if the manifests give no better evidence. */
export function guessBehind({ standings, storage }: Survey, workload: string): 'name' | 'kind' | undefined {
  const { declaredRole, nature, isWorker, isSideTool, dataSigns } = standings[workload] ?? {};
  if (declaredRole || dataSigns || storage.some((one) => one.workload === workload && /volume/i.test(one.place)))
    return undefined;
  if (nature || isWorker || isSideTool) return 'name';
  return workload.startsWith('StatefulSet/') ? 'kind' : undefined;
}

/** Nobody waits for it. */
export function isAside({ standings, unreached, uncalled }: Survey, workload: string): boolean {
  const { isSideTool, isWorker, callers = [] } = standings[workload] ?? {};
  return (
    isSideTool || isWorker || (unreached.includes(workload) && !uncalled.includes(workload) && callers.length === 0)
  );
}

/** It may not be made to run twice, or is only a tool. It is changed only when it blocks a drain. */
export const isLeftAlone = (survey: Survey, workload: string): boolean =>
  isAside(survey, workload) && (survey.standings[workload]?.isSideTool || !expectsReplicas(survey.standings[workload]));

type BudgetCase = 'overlap' | 'spent' | 'majority' | 'onlyPod' | 'single' | 'strict';

/** Why a budget blocks a drain. Only a `strict` one can be loosened as it is without causing an outage. */
export function budgetCaseOf(survey: Survey, { workload, replicas, isSpent, secondBudget }: Cause): BudgetCase {
  if (secondBudget) return 'overlap';
  if (isSpent) return 'spent';
  if (replicas === 1) return obstacleTo(survey, workload) ? 'onlyPod' : 'single';
  return replicas === 2 && survey.standings[workload]?.quorum ? 'majority' : 'strict';
}
