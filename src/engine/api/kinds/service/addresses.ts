import type { ServiceSpec } from '../../../../model/api/generated/types.ts';
import { checkLegacyIP, isIPv4 } from '../../ip.ts';
import { complain, duplicate, type Errors, invalid, unsupported } from '../../validation/field.ts';

const FAMILIES = ['IPv4', 'IPv6'];
const POLICIES = ['PreferDualStack', 'RequireDualStack', 'SingleStack'];

export const isHeadless = ({ clusterIPs }: ServiceSpec): boolean =>
  clusterIPs?.length === 1 && clusterIPs[0] === 'None';

/** Addresses and their families agree. Source: pkg/apis/core/validation/validation.go (ValidateServiceClusterIPsRelatedFields) */
export function validateClusterIPs(errors: Errors, spec: ServiceSpec, old?: ServiceSpec): void {
  if (spec.type === 'ExternalName') return;
  const { clusterIP, clusterIPs: addresses = [], ipFamilies: families = [], ipFamilyPolicy: policy } = spec;
  const field = 'spec.clusterIPs';
  if (clusterIP === undefined && addresses.length > 0)
    invalid(errors, field, addresses, 'must be empty when `clusterIP` is not specified');
  else if (addresses[0] !== clusterIP) invalid(errors, field, addresses, 'first value must match `clusterIP`');
  for (const [index, family] of families.entries()) {
    if (!FAMILIES.includes(family)) unsupported(errors, `spec.ipFamilies[${index}]`, family, FAMILIES);
    if (families.indexOf(family) < index) duplicate(errors, `spec.ipFamilies[${index}]`, family);
  }
  if (policy !== undefined && !POLICIES.includes(policy)) unsupported(errors, 'spec.ipFamilyPolicy', policy, POLICIES);
  let isSound = true;
  for (const [index, address] of addresses.entries()) {
    const complaints = checkLegacyIP(address, errors.version);
    if (index === 0 && address === 'None') {
      if (addresses.length === 1) continue;
      invalid(errors, field, addresses, "'None' must be the first and only value");
    } else if (complaints.length === 0 || old?.clusterIPs?.includes(address)) continue;
    else complain(errors, `${field}[${index}]`, address, complaints);
    isSound = false;
  }
  if (addresses.length > 2) invalid(errors, field, addresses, 'may only hold up to 2 values');
  if (!isSound) return;
  const kinds = addresses.map((address) => (isIPv4(address) ? 'IPv4' : 'IPv6'));
  if (addresses.length > 1 && new Set(kinds).size < 2)
    invalid(errors, field, addresses, 'may specify no more than one IP for each IP family');
  if (isHeadless(spec)) return;
  for (const [index, family] of families.entries())
    if (kinds[index] !== undefined && kinds[index] !== family)
      invalid(
        errors,
        `${field}[${index}]`,
        addresses[index],
        `expected an ${family} value as indicated by \`ipFamilies[${index}]\``,
      );
}

/**
 * The first address and family stay for life; a second one may come, or go if the policy says so.
 * Source: the same file (validateUpgradeDowngradeClusterIPs, validateUpgradeDowngradeIPFamilies)
 */
export function validateAddressesUpdate(errors: Errors, spec: ServiceSpec, old: ServiceSpec): void {
  if (spec.type === 'ExternalName' || old.type === 'ExternalName') return;
  const wasHeadless = isHeadless(old);
  if (!(wasHeadless && isHeadless(spec))) validateListUpdate(errors, 'clusterIPs', spec, old);
  if (!wasHeadless && !isHeadless(spec)) validateListUpdate(errors, 'ipFamilies', spec, old);
}

const WORDS = { clusterIPs: 'clusterIP', ipFamilies: 'ipFamily' } as const;

function validateListUpdate(
  errors: Errors,
  list: 'clusterIPs' | 'ipFamilies',
  spec: ServiceSpec,
  old: ServiceSpec,
): void {
  const [now, before]: (readonly string[])[] = [spec[list] ?? [], old[list] ?? []];
  const shown = spec[list] ?? null;
  const fixed = 'may not change once set';
  if (now === undefined || before === undefined) return;
  if (now.length === before.length) {
    for (const [index, value] of before.entries())
      if (value !== now[index])
        // Upstream names the first family, whichever it was.
        invalid(errors, `spec.${list}[${list === 'clusterIPs' ? index : 0}]`, shown, fixed);
    return;
  }
  if (now.length > 0 && before.length > 0 && now[0] !== before[0])
    invalid(errors, `spec.${list}[0]`, spec.clusterIPs ?? null, fixed);
  if (now.length > before.length) return;
  if ((spec.clusterIPs ?? []).length === 0)
    invalid(errors, `spec.${list}[0]`, shown, `primary ${WORDS[list]} can not be unset`);
  if (now.length === 1 && spec.ipFamilyPolicy !== 'SingleStack')
    invalid(
      errors,
      'spec.ipFamilyPolicy',
      spec.ipFamilyPolicy ?? null,
      `must be set to 'SingleStack' when releasing the secondary ${WORDS[list]}`,
    );
}
