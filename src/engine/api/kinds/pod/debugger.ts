import type { Container, EphemeralContainer, PodSpec } from '../../../../model/api/generated/types.ts';
import { type Errors, forbidden, missing } from '../../validation/field.ts';

const DETAIL = 'cannot be set for an Ephemeral Container';
const FORBIDDEN = [
  'ports',
  'resources',
  'resizePolicy',
  'restartPolicy',
  'restartPolicyRules',
  'livenessProbe',
  'readinessProbe',
  'startupProbe',
  'lifecycle',
] as const satisfies readonly (keyof Container)[];

/** A container that was added to look into a Pod. Source: pkg/apis/core/validation/validation.go (validateEphemeralContainers) */
export function validateDebugger(errors: Errors, at: string, container: EphemeralContainer, spec: PodSpec): void {
  const { targetContainerName: target, volumeMounts = [] } = container;
  const others = [...spec.containers, ...(spec.initContainers ?? [])];
  if (target !== undefined && !others.some(({ name }) => name === target))
    missing(errors, `${at}.targetContainerName`, target);
  for (const key of FORBIDDEN) {
    const value = container[key];
    // A stored container always has resources; empty ones are none.
    if (value !== undefined && (key !== 'resources' || Object.keys(value).length > 0))
      forbidden(errors, `${at}.${key}`, DETAIL);
  }
  for (const [index, mount] of volumeMounts.entries())
    for (const key of ['subPath', 'subPathExpr'] as const)
      if (mount[key] !== undefined) forbidden(errors, `${at}.volumeMounts[${index}].${key}`, DETAIL);
}
