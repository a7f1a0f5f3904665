import type { Lease } from '../../model/api/generated/types.ts';
import type { ClusterState } from '../../model/state/cluster-state.ts';
import { virtualTime } from './api-time.ts';

/** A kubelet renews its Lease every ten seconds. */
export const OVERDUE_SECONDS = 12;

/** Each scene asks about every node, and a fleet has a thousand. */
const renewals = new WeakMap<Lease, number | undefined>();

export function secondsSinceHeartbeat(state: ClusterState, node: string): number | undefined {
  const lease = state.object<Lease>(`Lease/kube-node-lease/${node}`);
  if (lease === undefined) return undefined;
  if (!renewals.has(lease)) renewals.set(lease, virtualTime(lease.spec?.renewTime));
  const renewedAt = renewals.get(lease);
  return renewedAt === undefined ? undefined : Math.max(0, Math.floor((state.now - renewedAt) / 1000));
}
