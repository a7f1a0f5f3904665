import type { ServiceSpec } from '../../../../model/api/generated/types.ts';
import { isIPv4 } from '../../ip.ts';
import { deepEqual } from '../../share.ts';
import { type Errors, invalid } from '../../validation/field.ts';
import { validateClusterIPs } from './addresses.ts';

type Family = NonNullable<ServiceSpec['ipFamilies']>[number];

/** The one family of addresses that Services have here. */
const FAMILY: Family = 'IPv4';

/**
 * Families and policy of a Service, chosen where nobody said them; what a cluster with one family cannot give is refused.
 * Source: pkg/registry/core/service/storage/alloc.go (initIPFamilyFields)
 */
export function withFamilies(errors: Errors, given: ServiceSpec, old: ServiceSpec | undefined): ServiceSpec {
  if (given.type === 'ExternalName') return given;
  const isOpen = given.clusterIP === 'None' && Object.keys(given.selector ?? {}).length === 0;
  const policy = given.ipFamilyPolicy ?? old?.ipFamilyPolicy ?? (isOpen ? 'RequireDualStack' : 'SingleStack');
  let spec: ServiceSpec = policy === given.ipFamilyPolicy ? given : { ...given, ipFamilyPolicy: policy };
  validateClusterIPs(errors, spec, old);
  if (errors.length > 0) return spec;
  if (old !== undefined) spec = withoutSecond(errors, spec, old);
  const { clusterIPs = [], ipFamilies = [] } = spec;
  const field = 'spec.ipFamilyPolicy';
  for (const [list, what] of [
    [clusterIPs, 'cluster IPs'],
    [ipFamilies, 'IP families'],
  ] as const)
    if (policy === 'SingleStack' && list.length === 2)
      invalid(
        errors,
        field,
        policy,
        `must be 'RequireDualStack' or 'PreferDualStack' when multiple ${what} are specified`,
      );
  const families = [...ipFamilies];
  for (const [index, address] of clusterIPs.entries()) {
    if (address === 'None' || index < families.length) continue;
    if (isIPv4(address)) families.push(FAMILY);
    else invalid(errors, `spec.clusterIPs[${index}]`, clusterIPs, 'IPv6 is not configured on this cluster');
  }
  if (errors.length > 0) return spec;
  if (isOpen) {
    if (families.length === 0) families.push(FAMILY);
    // Its endpoints are somebody else's, who may have both.
    if (families.length === 1 && policy !== 'SingleStack') families.push(families[0] === 'IPv4' ? 'IPv6' : 'IPv4');
    return withList(spec, families);
  }
  if (policy === 'RequireDualStack')
    invalid(errors, field, policy, 'this cluster is not configured for dual-stack services');
  for (const [index, family] of families.entries())
    if (family !== FAMILY) invalid(errors, `spec.ipFamilies[${index}]`, family, 'not configured on this cluster');
  return withList(spec, families.length > 0 ? families : [FAMILY]);
}

const withList = (spec: ServiceSpec, ipFamilies: Family[]): ServiceSpec =>
  deepEqual(spec.ipFamilies, ipFamilies) ? spec : { ...spec, ipFamilies };

/** A second address or family goes when the policy says so, and only then. */
function withoutSecond(errors: Errors, spec: ServiceSpec, old: ServiceSpec): ServiceSpec {
  let out = spec;
  for (const [list, what] of [
    ['clusterIPs', 'cluster IP'],
    ['ipFamilies', 'IP family'],
  ] as const) {
    const [now = [], before = []]: [string[]?, string[]?] = [spec[list], old[list]];
    if (spec.ipFamilyPolicy === 'SingleStack') {
      if (now.length > 1 && deepEqual(now, before)) out = { ...out, [list]: now.slice(0, 1) };
    } else if (now.length > 0 && now.length < before.length && now[0] === before[0])
      invalid(
        errors,
        'spec.ipFamilyPolicy',
        spec.ipFamilyPolicy,
        `must be 'SingleStack' to release the secondary ${what}`,
      );
  }
  return out;
}
