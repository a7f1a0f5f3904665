import type { Lease } from '../../model/api/generated/types.ts';
import type { ClusterState } from '../../model/protocol/cluster-state.ts';
import { virtualTime } from './api-time.ts';

/** A kubelet renews its Lease every ten seconds. */
export const OVERDUE_SECONDS = 12;

export function secondsSinceHeartbeat(state: ClusterState, node: string): number | undefined {
  const renewedAt = virtualTime(state.object<Lease>(`Lease/kube-node-lease/${node}`)?.spec?.renewTime);
  return renewedAt === undefined ? undefined : Math.max(0, Math.floor((state.now - renewedAt) / 1000));
}
