import type { Endpoint, EndpointHints, EndpointPort, EndpointSlice } from '../../../model/api/generated/types.ts';
import { checkLabel, checkLabelValue, checkQualifiedName, checkSubdomain } from '../../../model/api/names.ts';
import { addressWarnings, checkLegacyIP, checkStrictIP, isIPv4, specialUse } from '../ip.ts';
import {
  complain,
  duplicate,
  type Errors,
  IMMUTABLE,
  invalid,
  oneOf,
  required,
  tooMany,
  unsupported,
} from '../validation/field.ts';

const PROTOCOLS = ['SCTP', 'TCP', 'UDP'];
const ADDRESS_TYPES = ['FQDN', 'IPv4', 'IPv6'];
const MAX_ENDPOINTS = 1000;
const MAX_SLICE_PORTS = 20_000;
const MAX_ADDRESSES = 100;
const MAX_HINTS = 8;

/** Source: pkg/apis/discovery/validation/validation.go (ValidateEndpointSlice) */
export function validateSlice(errors: Errors, slice: EndpointSlice, old?: EndpointSlice): void {
  oneOf(errors, 'addressType', slice.addressType, ADDRESS_TYPES);
  if (slice.ports !== old?.ports) validatePorts(errors, slice.ports ?? []);
  if (slice.endpoints !== old?.endpoints) validateEndpoints(errors, slice, old);
  if (old !== undefined && old.addressType !== slice.addressType)
    invalid(errors, 'addressType', slice.addressType, IMMUTABLE);
}

function validatePorts(errors: Errors, ports: readonly EndpointPort[]): void {
  if (ports.length > MAX_SLICE_PORTS) {
    tooMany(errors, 'ports', ports.length, MAX_SLICE_PORTS);
    return;
  }
  const names = new Set<string>();
  for (const [index, { name = '', protocol, appProtocol }] of ports.entries()) {
    const at = `ports[${index}]`;
    if (name !== '') complain(errors, `${at}.name`, name, checkLabel(name));
    if (names.has(name)) duplicate(errors, `${at}.name`, name);
    names.add(name);
    if (protocol === undefined) required(errors, `${at}.protocol`);
    else if (!PROTOCOLS.includes(protocol)) unsupported(errors, `${at}.protocol`, protocol, PROTOCOLS);
    if (appProtocol !== undefined) complain(errors, `${at}.appProtocol`, appProtocol, checkQualifiedName(appProtocol));
  }
}

function validateEndpoints(errors: Errors, slice: EndpointSlice, old?: EndpointSlice): void {
  const endpoints = slice.endpoints ?? [];
  // Of a hundred endpoints, an update changes few.
  const checked = new Set(old?.addressType === slice.addressType ? old.endpoints : []);
  if (endpoints.length > MAX_ENDPOINTS) tooMany(errors, 'endpoints', endpoints.length, MAX_ENDPOINTS);
  else
    for (let index = 0; index < endpoints.length; index++) {
      const endpoint = endpoints[index] as Endpoint;
      if (!checked.has(endpoint)) validateEndpoint(errors, `endpoints[${index}]`, endpoint, slice.addressType);
    }
}

function validateEndpoint(errors: Errors, at: string, endpoint: Endpoint, type: string): void {
  const { nodeName, hostname, hints } = endpoint;
  const addresses = endpoint.addresses ?? [];
  if (addresses.length === 0) required(errors, `${at}.addresses`, 'must contain at least 1 address');
  else if (addresses.length > MAX_ADDRESSES) tooMany(errors, `${at}.addresses`, addresses.length, MAX_ADDRESSES);
  for (let i = 0; i < addresses.length; i++)
    validateAddress(errors, `${at}.addresses`, i, addresses[i] as string, type);
  if (nodeName !== undefined) complain(errors, `${at}.nodeName`, nodeName, checkSubdomain(nodeName));
  if (hostname !== undefined) complain(errors, `${at}.hostname`, hostname, checkLabel(hostname));
  if (hints !== undefined) validateHints(errors, `${at}.hints`, hints);
}

/** An address of the other family is a fault of the list. */
function validateAddress(errors: Errors, list: string, index: number, address: string, type: string): void {
  const at = `${list}[${index}]`;
  if (type === 'FQDN') validateDomain(errors, at, address);
  if (type !== 'IPv4' && type !== 'IPv6') return;
  const complaints = type === 'IPv6' ? checkStrictIP(address) : checkLegacyIP(address, errors.version);
  complain(errors, at, address, complaints);
  if (complaints.length > 0) return;
  if (isIPv4(address) !== (type === 'IPv4')) invalid(errors, list, address, `must be an ${type} address`);
  complain(errors, at, address, specialUse(address));
}

/** Source: apimachinery/pkg/util/validation/validation.go (IsFullyQualifiedDomainName) */
function validateDomain(errors: Errors, at: string, domain: string): void {
  const name = domain.endsWith('.') ? domain.slice(0, -1) : domain;
  const complaints = checkSubdomain(name);
  const long = name.split('.').find((label) => checkLabel(label).length > 0);
  if (domain === '') required(errors, at);
  else if (complaints.length > 0) invalid(errors, at, name, complaints.join(','));
  else if (!name.includes('.'))
    invalid(errors, at, name, 'should be a domain with at least two segments separated by dots');
  else if (long !== undefined) invalid(errors, at, long, checkLabel(long).join(','));
}

/** Each zone and each node once. */
function validateHints(errors: Errors, at: string, hints: EndpointHints): void {
  const lists = [
    ['forZones', checkLabelValue],
    ['forNodes', checkSubdomain],
  ] as const;
  for (const [list, check] of lists) {
    const names = (hints[list] ?? []).map(({ name }) => name);
    if (names.length > MAX_HINTS) {
      tooMany(errors, `${at}.${list}`, names.length, MAX_HINTS);
      return;
    }
    for (const [index, name] of names.entries()) {
      if (names.indexOf(name) < index) duplicate(errors, `${at}.${list}[${index}].name`, name);
      complain(errors, `${at}.${list}[${index}].name`, name, check(name));
    }
  }
}

const MANAGED_BY = 'endpointslice.kubernetes.io/managed-by';
/** They put addresses right themselves. */
const CONTROLLERS = ['endpointslice-controller.k8s.io', 'endpointslicemirroring-controller.k8s.io'];

/** Source: pkg/registry/discovery/endpointslice/strategy.go */
export function sliceWarnings({ metadata, addressType, endpoints }: EndpointSlice, old?: EndpointSlice): string[] {
  const isDomain = addressType === 'FQDN' && old === undefined;
  const found = isDomain ? ['spec.addressType: FQDN endpoints are deprecated'] : [];
  if (CONTROLLERS.includes(metadata.labels?.[MANAGED_BY] ?? '')) return found;
  for (const [index, { addresses }] of (endpoints ?? []).entries())
    for (const [i, address] of addresses.entries())
      found.push(...addressWarnings(`endpoints[${index}].addresses[${i}]`, address));
  return found;
}
