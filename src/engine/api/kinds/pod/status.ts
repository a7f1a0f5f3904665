import type { ContainerStatus, Pod, PodStatus } from '../../../../model/api/generated/types.ts';
import { checkQualifiedName, checkSubdomain } from '../../../../model/api/names.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import { addressWarnings, checkLegacyIP, isIPv4 } from '../../ip.ts';
import { complain, duplicate, type Errors, forbidden, IMMUTABLE, invalid } from '../../validation/field.ts';
import { internalForm } from '../internal-form.ts';
import { validateAnnotationsUpdate } from './annotations.ts';
import { canRestartAll, isStartedAgain } from './restarts.ts';

/** Their names need no check. */
const USUAL_CONDITIONS = ['PodScheduled', 'Ready', 'Initialized', 'ContainersReady', 'PodReadyToStartContainers'];

/** Source: pkg/apis/core/validation/validation.go (ValidatePodStatusUpdate) */
export function validatePodStatusUpdate(errors: Errors, pod: Pod, old: Pod): void {
  const { status } = pod;
  const before = old.status ?? {};
  validateAnnotationsUpdate(errors, pod, old);
  if (status === undefined || status === old.status) return;
  status.conditions?.forEach(({ type, observedGeneration = 0 }, index) => {
    if (observedGeneration < 0) validateGeneration(errors, `status.conditions[${index}]`, observedGeneration);
    if (!USUAL_CONDITIONS.includes(type))
      complain(errors, `status.conditions[${index}].Type`, type, checkQualifiedName(type));
  });
  const nominated = status.nominatedNodeName;
  if (nominated !== undefined && nominated !== before.nominatedNodeName) {
    complain(errors, 'status.nominatedNodeName', nominated, checkSubdomain(nominated));
    if (old.spec.nodeName !== undefined)
      forbidden(errors, 'status.nominatedNodeName', 'may not be set on pods that are already bound to a node');
  }
  validateGeneration(errors, 'status', status.observedGeneration);
  if (status.qosClass !== before.qosClass) invalid(errors, 'status.qosClass', status.qosClass ?? '', IMMUTABLE);
  for (const list of ['containerStatuses', 'initContainerStatuses', 'ephemeralContainerStatuses'] as const)
    if (before[list] && status[list] !== before[list])
      validateTransitions(errors, list, old, before[list], status[list]);
  if (status.resourceClaimStatuses) validateClaimStatuses(errors, pod, status);
  validateAddresses(errors, 'podIPs', status, before);
  const host = status.hostIPs?.[0];
  if (host !== undefined && status.hostIP !== host.ip)
    invalid(errors, 'status.hostIPs[0].ip', host.ip, 'must be equal to `hostIP`');
  validateAddresses(errors, 'hostIPs', status, before);
}

/** Kubelets write the status all the time, so the usual single IPv4 address is not parsed. */
export function podStatusWarnings({ status }: Pod, version?: string): string[] | undefined {
  if (status?.podIPs?.length === 1 && !status.podIP?.includes(':')) return undefined;
  return status?.podIPs?.flatMap(({ ip }, index) => addressWarnings(`status.podIPs[${index}].ip`, ip, version));
}

function validateGeneration(errors: Errors, at: string, generation = 0): void {
  if (generation < 0) invalid(errors, `${at}.observedGeneration`, generation, 'must be a non-negative integer');
}

/** One address of each family. Source: the same file (validatePodIPs, validateHostIPs) */
function validateAddresses(errors: Errors, list: 'podIPs' | 'hostIPs', status: PodStatus, before: PodStatus): void {
  const now = status[list];
  if (now === undefined || now === before[list]) return;
  now.forEach(({ ip }, index) => {
    if (!before[list]?.some((kept) => kept.ip === ip))
      complain(errors, `status.${list}[${index}]`, ip, checkLegacyIP(ip, errors.version));
  });
  if (now.length < 2) return;
  const isPair = now.length === 2 && isIPv4(now[0]?.ip ?? '') !== isIPv4(now[1]?.ip ?? '');
  const shown = internalForm(list === 'podIPs' ? 'PodIP' : 'HostIP', now);
  if (!isPair) invalid(errors, `status.${list}`, shown, 'may specify no more than one IP for each IP family');
}

/** Source: the same file (validatePodResourceClaimStatuses) */
function validateClaimStatuses(errors: Errors, { spec }: Pod, { resourceClaimStatuses = [] }: PodStatus): void {
  const seen = new Set<string>();
  for (const [index, { name, resourceClaimName }] of resourceClaimStatuses.entries()) {
    const at = `status.resourceClaimStatuses[${index}]`;
    if (!spec.resourceClaims?.some((claim) => claim.name === name))
      invalid(errors, `${at}.name`, name, 'must match the name of an entry in `spec.resourceClaims`');
    if (seen.has(name)) duplicate(errors, `${at}.name`, name);
    else seen.add(name);
    const field = hasFeature(errors.version, 'RewordedValidation') ? 'resourceClaimName' : 'name';
    if (resourceClaimName !== undefined)
      complain(errors, `${at}.${field}`, resourceClaimName, checkSubdomain(resourceClaimName));
  }
}

/** A container that ended for good does not start again. Source: the same file (ValidateContainerStateTransition) */
function validateTransitions(
  errors: Errors,
  list: 'containerStatuses' | 'initContainerStatuses' | 'ephemeralContainerStatuses',
  { spec }: Pod,
  before: readonly ContainerStatus[] = [],
  now: readonly ContainerStatus[] = [],
): void {
  const containers = list === 'containerStatuses' ? spec.containers : (spec.initContainers ?? []);
  for (const [index, { name, state }] of before.entries()) {
    const code = state?.terminated?.exitCode;
    const next = now.find((status) => status.name === name);
    if (code === undefined || next === undefined || next.state?.terminated !== undefined) continue;
    const container = list === 'ephemeralContainerStatuses' ? undefined : containers.find((one) => one.name === name);
    if (container === undefined || !(isStartedAgain(spec, container, code) || canRestartAll(spec)))
      forbidden(errors, `status.${list}[${index}].state`, 'may not be transitioned to non-terminated state');
  }
}
