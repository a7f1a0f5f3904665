/** The controllers' part in the shortcuts of quiet and of large clusters. */
import { leaseHeartbeat } from '../../../api/shortcuts/skipped-renewals.ts';
import type { ControllerContext } from '../controller.ts';

/** When a node last renewed its Lease without sending it; minus infinity if never. */
export const lastSkippedRenewal = ({ shortcuts }: ControllerContext, node: string): number =>
  shortcuts?.heartbeats?.skippedAt(leaseHeartbeat('kube-node-lease', node)) ?? Number.NEGATIVE_INFINITY;

export const takesShortcuts = ({ shortcuts }: ControllerContext): boolean => shortcuts?.heartbeats !== undefined;
