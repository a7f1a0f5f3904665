import type { PodCondition, PodStatus } from '../../../model/api/generated/types.ts';
import { deepEqual, extended, sharingEqual } from '../../api/share.ts';
import { conditionOf } from './conditions.ts';
import { isResizeOver } from './resize.ts';

/** A patch replaces these as a whole. */
const PLAIN_FIELDS = [
  'phase',
  'hostIP',
  'qosClass',
  'startTime',
  'reason',
  'message',
  'observedGeneration',
  'containerStatuses',
  'initContainerStatuses',
  'ephemeralContainerStatuses',
] as const;

/**
 * The strategic merge patch that makes the stored status this one; undefined when they say the same. Conditions of
 * others are left alone. Source: pkg/kubelet/util/status/status.go, pkg/kubelet/status/status_manager.go (mergePodStatus)
 */
export function statusPatch(base: PodStatus, wanted: PodStatus): Record<string, unknown> | undefined {
  if (base === wanted || knownEqual.get(wanted) === base) return undefined;
  const patch = patchBetween(base, wanted);
  if (patch === undefined) knownEqual.set(wanted, base);
  return patch;
}

/** Statuses that were found equal. They are compared again with every message about the pod. */
const knownEqual = new WeakMap<PodStatus, PodStatus>();

function patchBetween(base: PodStatus, wanted: PodStatus): Record<string, unknown> | undefined {
  const patch: Record<string, unknown> = {};
  for (const field of PLAIN_FIELDS) if (!deepEqual(base[field], wanted[field])) patch[field] = wanted[field] ?? null;
  patchAddresses(patch, 'hostIPs', base.hostIPs, wanted.hostIPs);
  if (base.podIP !== wanted.podIP) patch.podIP = wanted.podIP ?? null;
  patchAddresses(patch, 'podIPs', base.podIPs, wanted.podIPs);
  patchConditions(patch, base.conditions ?? NO_CONDITIONS, wanted.conditions ?? NO_CONDITIONS);
  if (Object.keys(patch).length === 0) return undefined;
  // An older API server drops these fields, so a patch for them alone would be repeated for ever.
  if (wanted.resources && !deepEqual(base.resources, wanted.resources)) patch.resources = wanted.resources;
  if (wanted.allocatedResources && !deepEqual(base.allocatedResources, wanted.allocatedResources))
    patch.allocatedResources = wanted.allocatedResources;
  return patch;
}

function patchAddresses(
  patch: Record<string, unknown>,
  field: 'hostIPs' | 'podIPs',
  base: readonly { ip: string }[] | undefined,
  wanted: readonly { ip: string }[] | undefined,
): void {
  // The API server would put the address back from a list that stays.
  if (field === 'podIPs' && patch.podIP === null) patch.podIPs = null;
  if (wanted === undefined || deepEqual(base, wanted)) return;
  patch[`$setElementOrder/${field}`] = wanted;
  const gone = base?.filter(({ ip }) => !wanted.some((one) => one.ip === ip)) ?? [];
  patch[field] = [...wanted, ...gone.map(({ ip }) => ({ $patch: 'delete', ip }))];
}

const NO_CONDITIONS: readonly PodCondition[] = [];

function patchConditions(
  patch: Record<string, unknown>,
  base: readonly PodCondition[],
  wanted: readonly PodCondition[],
): void {
  const changed: object[] = [];
  for (const condition of wanted) {
    const there = conditionOf(base, condition.type);
    if (there === undefined) changed.push(condition);
    else if (there !== condition && !isSameCondition(there, condition)) changed.push(conditionPatch(there, condition));
  }
  for (const { type } of base) if (isResizeOver(type, wanted)) changed.push({ $patch: 'delete', type });
  if (changed.length === 0) return;
  const order: object[] = [];
  for (const { type } of base)
    if (conditionOf(wanted, type) === undefined && !isResizeOver(type, wanted)) order.push({ type });
  for (const { type } of wanted) order.push({ type });
  patch['$setElementOrder/conditions'] = sharedOrder('conditions', order);
  // The log keeps this list, and an array that was pushed to has room for 16 more.
  patch.conditions = changed.slice();
}

/** Nearly all pods have the same conditions. */
const sharedOrder = sharingEqual<object[]>();

function conditionPatch(there: PodCondition, wanted: PodCondition): object {
  let patch: object = wanted;
  if (there.reason && !wanted.reason) patch = extended(patch, { reason: null });
  if (there.message && !wanted.message) patch = extended(patch, { message: null });
  return patch;
}

function isSameCondition(a: PodCondition, b: PodCondition): boolean {
  return (
    a.status === b.status &&
    a.reason === b.reason &&
    a.message === b.message &&
    a.lastTransitionTime === b.lastTransitionTime &&
    a.observedGeneration === b.observedGeneration
  );
}
