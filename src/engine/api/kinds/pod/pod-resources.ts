import type { Pod, PodResourceClaim, PodSpec, ResourceRequirements } from '../../../../model/api/generated/types.ts';
import { checkLabel, checkSubdomain } from '../../../../model/api/names.ts';
import { compareQuantities } from '../../../../model/api/quantity.ts';
import { fill, put } from '../../share.ts';
import { complain, duplicate, type Errors, forbidden, invalid, required, unsupported } from '../../validation/field.ts';
import { isHugePages, validateResourceName, validateResources } from '../../validation/resources.ts';
import { internalForm } from '../internal-form.ts';
import { MIRROR } from './annotations.ts';
import { containersTotal } from './usage.ts';

/** Devices and the like that a Pod has a claim on. Source: pkg/apis/core/validation/validation.go (validatePodResourceClaim) */
export function validateClaims(errors: Errors, field: string, claims: readonly PodResourceClaim[], pod?: Pod): void {
  const names = new Set<string>();
  for (const [index, claim] of claims.entries()) {
    const at = `${field}[${index}]`;
    const { name, resourceClaimName, resourceClaimTemplateName } = claim;
    if (pod?.metadata.annotations?.[MIRROR] !== undefined) {
      forbidden(errors, '[]', 'static pods do not support resource claims');
      continue;
    }
    if (name === '') required(errors, `${at}.name`);
    else if (names.has(name)) duplicate(errors, `${at}.name`, name);
    else complain(errors, `${at}.name`, name, checkLabel(name));
    names.add(name);
    const shown = internalForm('PodResourceClaim', claim);
    if (resourceClaimName !== undefined && resourceClaimTemplateName !== undefined)
      invalid(errors, at, shown, 'at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified');
    if (resourceClaimName === undefined && resourceClaimTemplateName === undefined)
      invalid(errors, at, shown, 'must specify one of: `resourceClaimName`, `resourceClaimTemplateName`');
    for (const [key, value] of Object.entries({ resourceClaimName, resourceClaimTemplateName }))
      if (value !== undefined) complain(errors, `${at}.${key}`, value, checkSubdomain(value));
  }
}

const SUPPORTED = ['cpu', 'hugepages-', 'memory'];
const isSupported = (name: string): boolean => name === 'cpu' || name === 'memory' || isHugePages(name);

/**
 * What a Pod as a whole asks for follows from its containers and from its own limits.
 * Source: pkg/apis/core/v1/defaults.go (defaultHugePagePodLimits, defaultPodRequests)
 */
export function defaultPodResources(spec: PodSpec): PodSpec {
  const given = spec.resources;
  if (given?.limits === undefined && given?.requests === undefined) return spec;
  const pages = Object.entries(containersTotal(spec, 'limits')).filter(
    ([name]) => isHugePages(name) && given.requests?.[name] === undefined,
  );
  const limits = fill({ ...given.limits }, Object.fromEntries(pages));
  if (Object.keys(limits).length === 0) return spec;
  const totals = Object.entries(containersTotal(spec, 'requests')).filter(
    ([name]) => isSupported(name) && !isHugePages(name),
  );
  const own = Object.entries(limits).filter(([name]) => isSupported(name));
  const requests = fill(fill({ ...given.requests }, Object.fromEntries(totals)), Object.fromEntries(own));
  return put(spec, 'resources', { ...given, limits, requests });
}

function checkName(errors: Errors, field: string, name: string): void {
  const before = errors.length;
  validateResourceName(errors, field, name);
  if (errors.length === before && !isSupported(name)) unsupported(errors, field, name, SUPPORTED);
}

/** Resources of a Pod as a whole. Source: the same file (validatePodResources, validatePodResourceConsistency) */
export function validatePodResources(
  errors: Errors,
  at: string,
  spec: PodSpec,
  { limits, requests, claims }: ResourceRequirements,
): void {
  if (spec.os?.name === 'windows') {
    forbidden(errors, at, 'may not be set for a windows pod');
    return;
  }
  if (claims !== undefined) forbidden(errors, `${at}.claims`, 'claims may not be set for Resources at pod-level');
  validateResources(errors, at, { ...(limits && { limits }), ...(requests && { requests }) }, [], checkName);
  for (const which of ['requests', 'limits'] as const) {
    const own = which === 'requests' ? requests : limits;
    for (const [name, total] of Object.entries(containersTotal(spec, which))) {
      const amount = own?.[name];
      const isAsked = which === 'requests' || isHugePages(name);
      if (amount !== undefined && isAsked && compareQuantities(total, amount) > 0)
        invalid(
          errors,
          `${at}.${which}[${name}]`,
          amount,
          `must be greater than or equal to aggregate container ${which} of ${total}`,
        );
    }
  }
  for (const [index, { resources }] of spec.containers.entries())
    for (const [name, limit] of Object.entries(resources?.limits ?? {})) {
      const most = limits?.[name];
      if (most !== undefined && compareQuantities(limit, most) > 0)
        invalid(
          errors,
          `${at}.containers[${index}][${name}].limits`,
          limit,
          `must be less than or equal to pod limits of ${most}`,
        );
    }
}
