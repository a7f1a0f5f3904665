import type { Pod, PodSpec } from '../../../../model/api/generated/types.ts';
import { checkLabel, checkQualifiedName } from '../../../../model/api/names.ts';
import {
  complain,
  duplicate,
  type Errors,
  invalid,
  once,
  oneOf,
  required,
  validateReference,
} from '../../validation/field.ts';
import { validateLabels } from '../../validation/labels.ts';
import { validateResources } from '../../validation/resources.ts';
import { validateContainers, validateHostNetwork } from './container.ts';
import { validateEnvFiles } from './env-files.ts';
import { validateDns, validateHostAliases, validateHostName, validateHostUsers } from './host.ts';
import { validateOS } from './os.ts';
import { validateClaims, validatePodResources } from './pod-resources.ts';
import { validateAffinity, validateSpread, validateTolerations } from './scheduling.ts';
import { validatePodSecurityContext } from './security-context.ts';
import { validateVolumes } from './volumes.ts';
import { validateHostProcesses } from './windows.ts';

const RESTART_POLICIES = ['Always', 'OnFailure', 'Never'];
const DNS_POLICIES = ['ClusterFirstWithHostNet', 'ClusterFirst', 'Default', 'None'];
export const MAX_INT32 = 2_147_483_647;

/** The spec of a Pod, or that of a template if there is no `pod`. Source: pkg/apis/core/validation/validation.go (ValidatePodSpec) */
export function validatePodSpec(errors: Errors, at: string, spec: PodSpec, pod?: Pod): void {
  if (spec.terminationGracePeriodSeconds === undefined) required(errors, `${at}.terminationGracePeriodSeconds`);
  const volumes = validateVolumes(errors, `${at}.volumes`, spec.volumes, pod?.metadata.name);
  const context = { spec, volumes, names: new Set<string>() };
  if (spec.resourceClaims !== undefined) validateClaims(errors, `${at}.resourceClaims`, spec.resourceClaims, pod);
  if (spec.containers.length === 0) required(errors, `${at}.containers`);
  else validateContainers(errors, `${at}.containers`, spec.containers, context, 'app');
  if (spec.initContainers !== undefined)
    validateContainers(errors, `${at}.initContainers`, spec.initContainers, context, 'init');
  if (spec.ephemeralContainers !== undefined)
    validateContainers(errors, `${at}.ephemeralContainers`, spec.ephemeralContainers, context, 'ephemeral');
  if (spec.resources !== undefined) validatePodResources(errors, `${at}.resources`, spec, spec.resources);
  if (spec.hostNetwork === true) validateHostNetwork(errors, `${at}.containers`, spec.containers, pod !== undefined);
  oneOf(errors, `${at}.restartPolicy`, spec.restartPolicy, RESTART_POLICIES);
  oneOf(errors, `${at}.dnsPolicy`, spec.dnsPolicy, DNS_POLICIES);
  validateLabels(errors, `${at}.nodeSelector`, spec.nodeSelector);
  validatePodSecurityContext(errors, `${at}.securityContext`, spec);
  validateAffinity(errors, `${at}.affinity`, spec.affinity);
  validateDns(errors, `${at}.dnsConfig`, spec);
  for (const [index, { conditionType }] of (spec.readinessGates ?? []).entries())
    complain(errors, `${at}.readinessGates[${index}].conditionType`, conditionType, checkQualifiedName(conditionType));
  validateGates(errors, `${at}.schedulingGates`, spec.schedulingGates);
  validateSpread(errors, `${at}.topologySpreadConstraints`, spec.topologySpreadConstraints);
  validateHostProcesses(errors, at, spec);
  if (spec.hostUsers === false) validateHostUsers(errors, at, spec);
  if (spec.hostnameOverride !== undefined) validateHostName(errors, at, spec, spec.hostnameOverride);
  validateReference(errors, `${at}.serviceAccountName`, spec.serviceAccountName);
  validateReference(errors, `${at}.nodeName`, spec.nodeName);
  const deadline = spec.activeDeadlineSeconds;
  if (deadline !== undefined && (deadline < 1 || deadline > MAX_INT32))
    invalid(errors, `${at}.activeDeadlineSeconds`, deadline, `must be between 1 and ${MAX_INT32}, inclusive`);
  if (spec.hostname !== undefined) complain(errors, `${at}.hostname`, spec.hostname, checkLabel(spec.hostname));
  if (spec.subdomain !== undefined) complain(errors, `${at}.subdomain`, spec.subdomain, checkLabel(spec.subdomain));
  const { tolerations } = spec;
  if (tolerations !== undefined)
    once(errors, tolerations, () => validateTolerations(errors, `${at}.tolerations`, tolerations));
  validateHostAliases(errors, `${at}.hostAliases`, spec.hostAliases);
  validateReference(errors, `${at}.priorityClassName`, spec.priorityClassName);
  validateReference(errors, `${at}.runtimeClassName`, spec.runtimeClassName);
  if (spec.preemptionPolicy !== undefined)
    oneOf(errors, `${at}.preemptionPolicy`, spec.preemptionPolicy, ['PreemptLowerPriority', 'Never']);
  if (spec.overhead !== undefined) validateResources(errors, `${at}.overhead`, { limits: spec.overhead });
  validateOS(errors, at, spec);
  validateEnvFiles(errors, at, spec);
}

function validateGates(errors: Errors, field: string, gates: PodSpec['schedulingGates']): void {
  const seen = new Set<string>();
  for (const [index, { name }] of (gates ?? []).entries()) {
    complain(errors, `${field}[${index}]`, name, checkQualifiedName(name));
    if (seen.has(name)) duplicate(errors, `${field}[${index}]`, name);
    seen.add(name);
  }
}
