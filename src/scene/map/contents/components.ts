import type { Pod } from '../../../model/api/generated/types.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import { isLeader, viewOf } from '../../../model/views/components.ts';
import { COMPONENTS as TRAITS } from '../../kit/components.ts';
import { foremost, replicasOf } from '../../kit/status.ts';
import { SHARED, TEXT } from '../text.ts';

export const COMPONENTS = ['controller-manager', 'scheduler', 'cloud-controller-manager', 'apiserver', 'etcd'] as const;

export type Component = (typeof COMPONENTS)[number];

export const COMPONENT_NAMES: Readonly<Record<Component, string>> = {
  'controller-manager': SHARED.controllers.title,
  scheduler: SHARED.scheduler.title,
  'cloud-controller-manager': SHARED.cloudController.short,
  apiserver: SHARED.apiServer.title,
  etcd: 'etcd',
};

/** Why a component cannot do its work. Undefined if it can, or if the cluster does not have it. */
export function outageOf(state: ClusterState, component: Component): string | undefined {
  const replicas = replicasOf(state, component);
  const running = replicas.filter((one) => one.running).length;
  if (replicas.length === 0) return undefined;
  if (running === 0) return SHARED.notRunning;
  if (component === 'apiserver') return outageOf(state, 'etcd') && TEXT.plane.cannotStore;
  const leader = foremost(replicas);
  const { voters = replicas.length, needed = 1 } = viewOf(leader, 'etcd')?.quorum ?? {};
  if (running < needed) return SHARED.etcd.noQuorum(running, voters);
  return isLeader(leader) ? undefined : SHARED.etcd.noLeader;
}

/** Whether this is the static pod of a component that is down. Without the API server or etcd, its status cannot say so. */
export function isStoppedComponent(state: ClusterState, { metadata, spec }: Pod): boolean {
  if (metadata.namespace !== 'kube-system') return false;
  const component = COMPONENTS.find((one) => metadata.name === `${TRAITS[one]?.pod}-${spec.nodeName}`);
  return component !== undefined && state.component(`${component}@${spec.nodeName}`)?.running === false;
}
