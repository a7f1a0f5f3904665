/** The controllers' part in the shortcuts of quiet and of large clusters. */
import { LARGE } from '../../../../model/runs/sizes.ts';
import { leaseHeartbeat } from '../../../api/shortcuts/skipped-renewals.ts';
import type { ControllerContext } from '../controller.ts';

/** When a node last renewed its Lease without sending it; minus infinity if never. */
export const lastSkippedRenewal = ({ shortcuts }: ControllerContext, node: string): number =>
  shortcuts?.heartbeats?.skippedAt(leaseHeartbeat('kube-node-lease', node)) ?? Number.NEGATIVE_INFINITY;

export const takesShortcuts = ({ shortcuts }: ControllerContext): boolean => shortcuts?.heartbeats !== undefined;

const ENDPOINTS_BATCH_MS = 10_000;

/**
 * How long a Service that selects by this label collects the changes of its pods, as with the controller manager's
 * `--endpoint-updates-batch-period`. Each write of Endpoints lists all pods, so one for each change takes quadratic time.
 */
export function endpointsBatchMs(context: ControllerContext, label: string): number {
  const isLarge = takesShortcuts(context) && context.store('pods').keysBy('label', label).size > LARGE.podsOfService;
  return isLarge ? ENDPOINTS_BATCH_MS : 0;
}
