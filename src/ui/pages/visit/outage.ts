/** How far the cluster has come with an outage. The narrator says only what follows from this. */
import { conditionOf } from '../../../model/api/conditions.ts';
import type { Node, Pod } from '../../../model/api/generated/types.ts';
import { podState } from '../../../model/pods/pod-status.ts';
import { type ClusterState, objectsOf } from '../../../model/state/cluster-state.ts';
import { mainUsers } from '../../../model/traffic/requests.ts';

export interface Outage {
  /** The workers without power. */
  readonly off: readonly string[];
  /** Those of them that have a pod of the shop, and that the API server still takes for ready. */
  readonly unnoticed: readonly string[];
  /** The shop's pods that are ready on a node with power. */
  readonly running: number;
  readonly areAllServed: boolean;
}

export const workersOf = (state: ClusterState): string[] =>
  state.machineNames().filter((name) => state.machine(name)?.role === 'worker');

export function outageOf(state: ClusterState): Outage {
  const off = workersOf(state).filter((name) => state.machine(name)?.powered === false);
  const pods = objectsOf<Pod>(
    state,
    state.keysOfKind('Pod').filter((key) => key.startsWith('Pod/default/')),
  ).filter((pod) => podState(pod).look === 'running');
  const isReady = (name: string): boolean =>
    conditionOf(state.object<Node>(`Node//${name}`), 'Ready')?.status === 'True';
  return {
    off,
    unnoticed: off.filter((name) => isReady(name) && pods.some(({ spec }) => spec.nodeName === name)),
    running: pods.filter(({ spec }) => !off.includes(spec.nodeName ?? '')).length,
    areAllServed: mainUsers(state.users)?.served?.percent === 100,
  };
}
