/** The controllers' part in the shortcuts of quiet and of large clusters. */
import { LARGE } from '../../../../model/sizes.ts';
import { leaseHeartbeat } from '../../../api/shortcuts/skipped-renewals.ts';
import type { ControllerContext } from '../controller.ts';

/** When a node last renewed its Lease without sending it; minus infinity if never. */
export const lastSkippedRenewal = ({ shortcuts }: ControllerContext, node: string): number =>
  shortcuts?.heartbeats?.skippedAt(leaseHeartbeat('kube-node-lease', node)) ?? Number.NEGATIVE_INFINITY;

export const takesShortcuts = ({ shortcuts }: ControllerContext): boolean => shortcuts?.heartbeats !== undefined;

/** Queues a key whose sync looks at so many pods. With very many, that happens once a second unless somebody watches. */
export function enqueueForPods(context: ControllerContext, key: string, pods: number): void {
  if (pods <= LARGE.podsOfBudget || context.shortcuts?.backlog?.isWatched !== false) context.enqueue(key);
  else context.enqueueAfter(key, 1000 - (context.now % 1000));
}
