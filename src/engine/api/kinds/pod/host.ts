import type { HostAlias, PodSpec } from '../../../../model/api/generated/types.ts';
import { checkSubdomain, checkSubdomainWithUnderscore } from '../../../../model/api/names.ts';
import { checkLegacyIP } from '../../ip.ts';
import { complain, type Errors, forbidden, invalid, required, tooLong } from '../../validation/field.ts';
import { containersWithPaths } from './containers.ts';

const MAX_SERVERS = 3;
const MAX_SEARCHES = 32;
const MAX_SEARCH_CHARACTERS = 2048;

/** How names are looked up. Source: pkg/apis/core/validation/validation.go (validatePodDNSConfig) */
export function validateDns(errors: Errors, at: string, { dnsConfig, dnsPolicy }: PodSpec): void {
  const { nameservers = [], searches = [], options = [] } = dnsConfig ?? {};
  if (dnsPolicy === 'None' && dnsConfig === undefined) {
    required(errors, at, 'must provide `dnsConfig` when `dnsPolicy` is None');
    return;
  }
  if (dnsPolicy === 'None' && nameservers.length === 0) {
    required(errors, `${at}.nameservers`, 'must provide at least one DNS nameserver when `dnsPolicy` is None');
    return;
  }
  if (nameservers.length > MAX_SERVERS)
    invalid(errors, `${at}.nameservers`, nameservers, `must not have more than ${MAX_SERVERS} nameservers`);
  for (const [index, address] of nameservers.entries())
    complain(errors, `${at}.nameservers[${index}]`, address, checkLegacyIP(address, errors.version));
  if (searches.length > MAX_SEARCHES)
    invalid(errors, `${at}.searches`, searches, `must not have more than ${MAX_SEARCHES} search paths`);
  if (searches.join(' ').length > MAX_SEARCH_CHARACTERS)
    invalid(
      errors,
      `${at}.searches`,
      searches,
      `must not have more than ${MAX_SEARCH_CHARACTERS} characters (including spaces) in the search list`,
    );
  for (const [index, search] of searches.entries()) {
    const name = search.replace(/\.$/, '');
    if (search !== '.') complain(errors, `${at}.searches[${index}]`, name, checkSubdomainWithUnderscore(name));
  }
  for (const [index, { name }] of options.entries())
    if (!name) required(errors, `${at}.options[${index}]`, 'must not be empty');
}

/** Source: the same file (ValidateHostAliases) */
export function validateHostAliases(errors: Errors, field: string, aliases: readonly HostAlias[] | undefined): void {
  for (const [index, { ip, hostnames }] of (aliases ?? []).entries()) {
    complain(errors, `${field}[${index}].ip`, ip, checkLegacyIP(ip, errors.version));
    for (const [position, name] of (hostnames ?? []).entries())
      complain(errors, `${field}[${index}].hostnames[${position}]`, name, checkSubdomain(name));
  }
}

/** Users of its own do not go with what belongs to the host. Source: the same file (validateHostUsers) */
export function validateHostUsers(errors: Errors, at: string, spec: PodSpec): void {
  const detail = 'when `hostUsers` is false';
  if (spec.hostNetwork === true) forbidden(errors, `${at}.hostNetwork`, detail);
  if (spec.hostPID === true) forbidden(errors, `${at}.HostPID`, detail);
  if (spec.hostIPC === true) forbidden(errors, `${at}.HostIPC`, detail);
  for (const { path, container } of containersWithPaths(at, spec))
    if ((container.volumeDevices ?? []).length > 0) forbidden(errors, `${path}.volumeDevices`, detail);
}

/** Source: the same file (validatePodHostName) */
export function validateHostName(errors: Errors, at: string, spec: PodSpec, name: string): void {
  const field = `${at}.hostnameOverride`;
  if (spec.setHostnameAsFQDN === true) forbidden(errors, field, 'may not be specified when setHostnameAsFQDN is true');
  if (spec.hostNetwork === true) forbidden(errors, field, 'may not be specified when hostNetwork is true');
  if (name.length > 64) tooLong(errors, field, 64);
  complain(errors, field, name, checkSubdomain(name));
}
