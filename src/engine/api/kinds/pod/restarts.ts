import type {
  Container,
  ContainerResizePolicy,
  ContainerRestartRule,
  PodSpec,
} from '../../../../model/api/generated/types.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import {
  duplicate,
  type Errors,
  forbidden,
  invalid,
  required,
  tooLong,
  tooMany,
  unsupported,
} from '../../validation/field.ts';

const POLICIES = ['Always', 'Never', 'OnFailure'];
const RESIZED = ['cpu', 'memory'];
const RESIZE_POLICIES = ['NotRequired', 'RestartContainer'];

/**
 * A container's own restart policy and rules.
 * Source: pkg/apis/core/validation/validation.go (validateContainerRestartPolicy, validateInitContainerRestartPolicy)
 */
export function validateRestarts(errors: Errors, at: string, container: Container, isSidecar: boolean): void {
  const { restartPolicy, restartPolicyRules: rules = [] } = container;
  const field = `${at}.restartPolicyRules`;
  if (restartPolicy === undefined) {
    if (rules.length > 0)
      required(errors, `${at}.restartPolicy`, 'must specify restartPolicy when restart rules are used');
  } else if (!POLICIES.includes(restartPolicy)) unsupported(errors, `${at}.restartPolicy`, restartPolicy, POLICIES);
  if (isSidecar && !hasFeature(errors.version, 'RestartAllContainersOnContainerExits')) {
    if (rules.length > 0)
      forbidden(errors, field, 'restartPolicyRules are not allowed for init containers with restart policy Always');
    return;
  }
  atMost(errors, field, rules.length, 20);
  for (const [index, rule] of rules.entries()) validateRule(errors, `${field}[${index}]`, rule);
}

function validateRule(errors: Errors, at: string, { action, exitCodes }: ContainerRestartRule): void {
  const actions = hasFeature(errors.version, 'RestartAllContainersOnContainerExits')
    ? ['Restart', 'RestartAllContainers']
    : ['Restart'];
  if (!actions.includes(action)) unsupported(errors, `${at}.action`, action, actions);
  if (exitCodes === undefined) {
    required(errors, `${at}.exitCodes`, 'must be specified');
    return;
  }
  const operators = ['In', 'NotIn'];
  if (!operators.includes(exitCodes.operator))
    unsupported(errors, `${at}.exitCodes.operator`, exitCodes.operator, operators);
  atMost(errors, `${at}.exitCodes.values`, exitCodes.values?.length ?? 0, 255);
}

function atMost(errors: Errors, field: string, count: number, limit: number): void {
  if (count <= limit) return;
  if (hasFeature(errors.version, 'RewordedValidation')) tooMany(errors, field, count, limit);
  else tooLong(errors, field, limit);
}

/** Source: pkg/api/v1/pod/util.go (AllContainersCouldRestart) */
export const canRestartAll = ({ containers, initContainers = [] }: PodSpec): boolean =>
  [...containers, ...initContainers].some(({ restartPolicyRules }) =>
    restartPolicyRules?.some(({ action }) => action === 'RestartAllContainers'),
  );

/** An init container that is not a sidecar cannot be restarted for a resize. */
export function validateInitResizePolicy(errors: Errors, at: string, { resizePolicy }: Container): void {
  if (resizePolicy === undefined || !hasFeature(errors.version, 'InPlacePodVerticalScalingInitContainers')) return;
  const why = "must not be set to 'RestartContainer' for non-sidecar initContainers";
  for (const [index, { restartPolicy }] of resizePolicy.entries())
    if (restartPolicy === 'RestartContainer')
      invalid(errors, `${at}.resizePolicy[${index}].restartPolicy`, restartPolicy, why);
}

/**
 * Whether a container that ended with this code is started again: its own rules and policy come before the pod's.
 * Source: pkg/api/v1/pod/util.go (ContainerShouldRestart)
 */
export function isStartedAgain(spec: PodSpec, container: Container, exitCode: number): boolean {
  for (const { action, exitCodes } of container.restartPolicyRules ?? []) {
    const listed = exitCodes?.values?.includes(exitCode) ?? false;
    if (action === 'Restart' && listed === (exitCodes?.operator === 'In')) return true;
  }
  const policy = container.restartPolicy ?? spec.restartPolicy ?? 'Always';
  return policy === 'Always' || (policy === 'OnFailure' && exitCode !== 0);
}

/** Whether a container is started again when its resources change. Source: the same file (validateResizePolicy) */
export function validateResizePolicy(
  errors: Errors,
  field: string,
  policies: readonly ContainerResizePolicy[],
  podPolicy: string | undefined,
): void {
  const policyName = hasFeature(errors.version, 'RewordedValidation') ? 'pod `restartPolicy`' : '`restartPolicy`';
  const seen = new Set<string>();
  for (const [index, { resourceName, restartPolicy }] of policies.entries()) {
    if (seen.has(resourceName)) duplicate(errors, `${field}[${index}]`, resourceName);
    seen.add(resourceName);
    if (resourceName === '') required(errors, field);
    else if (!RESIZED.includes(resourceName)) unsupported(errors, field, resourceName, RESIZED);
    if (restartPolicy === '') required(errors, field);
    else if (!RESIZE_POLICIES.includes(restartPolicy)) unsupported(errors, field, restartPolicy, RESIZE_POLICIES);
    if (podPolicy === 'Never' && restartPolicy !== 'NotRequired')
      invalid(errors, field, restartPolicy, `must be 'NotRequired' when ${policyName} is 'Never'`);
  }
}
