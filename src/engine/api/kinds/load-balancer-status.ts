import type { Ingress, Service } from '../../../model/api/generated/types.ts';
import { checkSubdomain } from '../../../model/api/names.ts';
import { addressWarnings, checkLegacyIP, isIP } from '../ip.ts';
import { complain, type Errors, invalid } from '../validation/field.ts';

export const NOT_A_NAME = 'must be a DNS name, not an IP address';

const addressesOf = ({ status }: Ingress | Service): readonly { ip?: string; hostname?: string }[] =>
  status?.loadBalancer?.ingress ?? [];

/** Source: pkg/apis/core/validation/validation.go (ValidateLoadBalancerStatus) */
export function validateLoadBalancerStatus(errors: Errors, object: Ingress | Service, old: Ingress | Service): void {
  const known = addressesOf(old).map(({ ip }) => ip);
  for (const [index, { ip = '', hostname = '' }] of addressesOf(object).entries()) {
    const at = `status.loadBalancer.ingress[${index}]`;
    if (ip !== '' && !known.includes(ip)) complain(errors, `${at}.ip`, ip, checkLegacyIP(ip, errors.version));
    if (hostname !== '') complain(errors, `${at}.hostname`, hostname, checkSubdomain(hostname));
    if (isIP(hostname)) invalid(errors, `${at}.hostname`, hostname, NOT_A_NAME);
  }
}

export const loadBalancerWarnings = (object: Ingress | Service, version?: string): string[] =>
  addressesOf(object).flatMap(({ ip = '' }, index) =>
    addressWarnings(`status.loadBalancer.ingress[${index}]`, ip, version),
  );
