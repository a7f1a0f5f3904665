import { hasFeature } from '../../model/versions/features.ts';
/** A network address as a number. One that is IPv4 mapped into IPv6 counts as IPv4. */
export interface Address {
  readonly isV6: boolean;
  readonly bits: bigint;
  /** Leading zeros, or IPv4 inside IPv6: read, and warned of. */
  readonly isOdd: boolean;
}

interface Network {
  readonly address: Address;
  readonly length: number;
  readonly isOdd: boolean;
}

const NOT_AN_IP = 'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)';
export const NOT_A_CIDR = 'must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)';

/** What nearly every address is. */
const PLAIN_V4 = /^(?:(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(?:\.(?!$)|$)){4}$/;

/** What a node usually gets for its pods. */
const PLAIN_24 = /^(?:(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)\.){3}0\/24$/;

/** IPv4 or IPv6 as older fields take it: leading zeros are no fault. Source: k8s.io/utils/net (ParseIPSloppy) */
export const isIP = (text: string): boolean => PLAIN_V4.test(text) || parseAddress(text) !== undefined;

export const isIPv4 = (text: string): boolean => PLAIN_V4.test(text) || parseAddress(text)?.isV6 === false;

/** Whether a text is a network such as 10.244.1.0/24. */
export const isCIDR = (text: string): boolean => PLAIN_24.test(text) || parseNetwork(text) !== undefined;

/** Whether a network is a part of another one, and not all of it; both have to be networks. */
export function isStrictSubset(inner: string, outer: string): boolean {
  const part = parseNetwork(inner);
  const whole = parseNetwork(outer);
  if (part === undefined || whole === undefined || part.address.isV6 !== whole.address.isV6) return false;
  const rest = BigInt((whole.address.isV6 ? 128 : 32) - whole.length);
  return part.length > whole.length && part.address.bits >> rest === whole.address.bits >> rest;
}

export function parseAddress(text: string): Address | undefined {
  return text.includes(':') ? parseV6(text) : parseV4(text);
}

function parseV4(text: string): Address | undefined {
  const match = /^(\d+)\.(\d+)\.(\d+)\.(\d+)$/.exec(text);
  const parts = match?.slice(1).map(Number);
  if (parts === undefined || parts.some((part) => part > 255)) return undefined;
  const bits = BigInt(parts.reduce((number, part) => number * 256 + part, 0));
  return { isV6: false, bits, isOdd: parts.join('.') !== text };
}

function parseV6(text: string): Address | undefined {
  const halves = text.split('::');
  if (halves.length > 2) return undefined;
  const groups: bigint[][] = [];
  let isOdd = false;
  for (const [half, piece] of halves.entries()) {
    const found: bigint[] = [];
    groups.push(found);
    const parts = piece === '' ? [] : piece.split(':');
    for (const [index, part] of parts.entries()) {
      const isLast = half === halves.length - 1 && index === parts.length - 1;
      const inside = isLast && part.includes('.') ? parseV4(part) : undefined;
      if (inside !== undefined) {
        found.push(inside.bits >> 16n, inside.bits & 0xffffn);
        isOdd ||= inside.isOdd;
      } else if (/^0*[0-9a-fA-F]{1,4}$/.test(part)) {
        found.push(BigInt(`0x${part}`));
        isOdd ||= part.length > 4;
      } else return undefined;
    }
  }
  const count = groups.reduce((sum, half) => sum + half.length, 0);
  if (halves.length === 2 ? count > 7 : count !== 8) return undefined;
  const [before = [], after = []] = groups;
  const all = [...before, ...Array<bigint>(8 - count).fill(0n), ...after];
  const bits = all.reduce((number, group) => (number << 16n) | group, 0n);
  if (bits >> 32n !== 0xffffn) return { isV6: true, bits, isOdd };
  return { isV6: false, bits: bits & 0xffffffffn, isOdd: true };
}

const SPECIAL = [
  ['127.0.0.0/8', '::1/128', 'may not be in the loopback range (127.0.0.0/8, ::1/128)'],
  ['169.254.0.0/16', 'fe80::/10', 'may not be in the link-local range (169.254.0.0/16, fe80::/10)'],
  ['224.0.0.0/24', 'ff02::/16', 'may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)'],
].map(([v4, v6, why]) => ({ v4: parseNetwork(v4 as string), v6: parseNetwork(v6 as string), why: why as string }));

/** What keeps an address from being anybody's. Source: pkg/apis/core/validation/validation.go (ValidateEndpointIP) */
export function specialUse(text: string): string[] {
  if (text.startsWith('10.') && PLAIN_V4.test(text)) return [];
  const address = parseAddress(text);
  if (address === undefined) return ['must be a valid IP address'];
  if (address.bits === 0n) return [`may not be unspecified (${text})`];
  return SPECIAL.filter(({ v4, v6 }) => isWithin(address, address.isV6 ? v6 : v4)).map(({ why }) => why);
}

function isWithin({ isV6, bits }: Address, network: Network | undefined): boolean {
  if (network === undefined) return false;
  const rest = BigInt((isV6 ? 128 : 32) - network.length);
  return bits >> rest === network.address.bits >> rest;
}

function parseNetwork(text: string): Network | undefined {
  const [, before = '', digits = ''] = /^(.*)\/(\d+)$/.exec(text) ?? [];
  const address = parseAddress(before);
  const length = Number(digits);
  if (address === undefined || digits === '' || length > (before.includes(':') ? 128 : 32)) return undefined;
  return { address, length, isOdd: address.isOdd || String(length) !== digits };
}

/** As Go prints it: small letters, and the longest run of zeros left out. */
export function addressText({ isV6, bits }: Pick<Address, 'isV6' | 'bits'>): string {
  const parts = (count: number, size: bigint): number[] =>
    Array.from({ length: count }, (_, i) => Number((bits >> (BigInt(count - 1 - i) * size)) & ((1n << size) - 1n)));
  if (!isV6) return parts(4, 8n).join('.');
  const groups = parts(8, 16n).map((group) => group.toString(16));
  const runs = groups.map((_, start) => {
    const end = groups.findIndex((group, i) => i >= start && group !== '0');
    return (end < 0 ? groups.length : end) - start;
  });
  const longest = Math.max(...runs);
  if (longest < 2) return groups.join(':');
  const start = runs.indexOf(longest);
  return `${groups.slice(0, start).join(':')}::${groups.slice(start + longest).join(':')}`;
}

const verdict = (version?: string): string =>
  hasFeature(version, 'StrictIPCIDRValidation')
    ? 'is invalid'
    : 'will be considered invalid in a future Kubernetes release';

/** The warnings about an accepted address. Source: apimachinery/pkg/util/validation/ip.go (GetWarningsForIP) */
export function addressWarnings(field: string, text: string, version?: string): string[] {
  const address = parseAddress(text);
  if (address === undefined || !(address.isOdd || text.includes(':'))) return [];
  const better = JSON.stringify(addressText(address));
  const odd = `${field}: non-standard IP address ${JSON.stringify(text)} ${verdict(version)}: use ${better}`;
  if (address.isOdd) return [odd];
  if (better === JSON.stringify(text)) return [];
  return [`${field}: IPv6 address ${JSON.stringify(text)} should be in RFC 5952 canonical format (${better})`];
}

/** Source: the same file (GetWarningsForCIDR) */
export function networkWarnings(field: string, text: string, version?: string): string[] {
  const network = PLAIN_24.test(text) ? undefined : parseNetwork(text);
  if (network === undefined) return [];
  const { address, length, isOdd } = network;
  const isInside = text.includes(':') && !address.isV6;
  const width = address.isV6 ? 128 : 32;
  const size = isInside ? Math.max(0, length - 96) : length;
  const rest = BigInt(width - size);
  const base = { isV6: address.isV6, bits: (address.bits >> rest) << rest };
  const better = JSON.stringify(`${addressText(base)}/${size}`);
  const shown = JSON.stringify(text);
  const found: string[] = [];
  if (base.bits !== address.bits) {
    const single = JSON.stringify(`${addressText(address)}/${width}`);
    found.push(`${field}: CIDR value ${shown} is ambiguous in this context (should be ${better} or ${single}?)`);
  }
  if (isOdd) found.push(`${field}: non-standard CIDR value ${shown} ${verdict(version)}: use ${better}`);
  if (found.length === 0 && address.isV6 && better !== shown)
    found.push(`${field}: IPv6 CIDR value ${shown} should be in RFC 5952 canonical format (${better})`);
  return found;
}

const LEADING_ZEROS = /(^|:)0\d+\.|[./]0\d|[\da-f]{5}/i;

/** What is wrong with an address in one of the older fields. Source: the same file (IsValidIPForLegacyField) */
export function checkLegacyIP(text: string, version: string | undefined): string[] {
  if (PLAIN_V4.test(text)) return [];
  const address = parseAddress(text);
  if (address === undefined) return [NOT_AN_IP];
  if (!address.isOdd || !hasFeature(version, 'StrictIPCIDRValidation')) return [];
  return [LEADING_ZEROS.test(text) ? 'must not have leading 0s' : 'must not be an IPv4-mapped IPv6 address'];
}

/** Source: the same file (IsValidCIDRForLegacyField) */
export function checkLegacyCIDR(text: string, version: string | undefined): string[] {
  if (PLAIN_24.test(text)) return [];
  const network = parseNetwork(text);
  if (network === undefined) return [NOT_A_CIDR];
  if (!hasFeature(version, 'StrictIPCIDRValidation')) return [];
  if (LEADING_ZEROS.test(text)) return ['must not have leading 0s in IP or prefix length'];
  if (network.isOdd) return ['must not have an IPv4-mapped IPv6 address'];
  const size = 1n << BigInt((network.address.isV6 ? 128 : 32) - network.length);
  return network.address.bits % size === 0n ? [] : ['must not have bits set beyond the prefix length'];
}

/** What is wrong with an address in one of the newer fields. Source: the same file (IsValidIP) */
export function checkStrictIP(text: string): string[] {
  const address = parseAddress(text);
  if (address === undefined) return [NOT_AN_IP];
  if (text.includes(':') && !address.isV6) return ['must not be an IPv4-mapped IPv6 address'];
  if (address.isOdd) return ['must not have leading 0s'];
  const better = addressText(address);
  return text === better ? [] : [`must be in canonical form (${JSON.stringify(better)})`];
}
