import type { EndpointAddress, EndpointSubset, Endpoints } from '../../../model/api/generated/types.ts';
import { checkLabel, checkPortNumber, checkQualifiedName } from '../../../model/api/names.ts';
import { addressWarnings, checkLegacyIP, specialUse } from '../ip.ts';
import { fill, mapField, mapShared } from '../share.ts';
import { complain, type Errors, oneOf, required, validateReference } from '../validation/field.ts';
import { created, NONE } from './columns.ts';
import { listed } from './endpointslice.ts';
import { kind } from './kind.ts';

const LISTS = ['addresses', 'notReadyAddresses'] as const;

export const endpoints = kind<Endpoints>('v1', 'Endpoints', {
  plural: 'endpoints',
  folder: 'services/endpoints',
  shortNames: ['ep'],
  isSeldom: true,
  isCreatedByPut: true,
  deprecation: 'v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice',
  defaults: (object) =>
    mapField(object, 'subsets', (subsets) =>
      mapShared(subsets, (subset) =>
        mapField(subset, 'ports', (ports) => mapShared(ports, (port) => fill(port, { protocol: 'TCP' }))),
      ),
    ),
  checks: {
    create(errors, { subsets = [] }) {
      for (const [index, subset] of subsets.entries()) validateSubset(errors, `subsets[${index}]`, subset);
    },
  },
  warnings: ({ subsets = [] }, _old, version) =>
    subsets.flatMap((subset, i) =>
      LISTS.flatMap(
        (list) =>
          subset[list]?.flatMap(({ ip }, j) => addressWarnings(`subsets[${i}].${list}[${j}].ip`, ip, version)) ?? [],
      ),
    ),
  columns: {
    names: 'Name,Endpoints,Age',
    cells(object, now) {
      const ready = object.subsets?.flatMap(({ addresses = [], ports }) =>
        (ports?.map(({ port }) => `:${port}`) ?? ['']).flatMap((port) =>
          addresses.map(({ ip }) => (port && ip.includes(':') ? `[${ip}]` : ip) + port),
        ),
      );
      return [object.metadata.name, ready === undefined ? NONE : listed(ready, ''), created(object, now)];
    },
  },
});

/** Source: pkg/apis/core/validation/validation.go (validateEndpointSubsets) */
function validateSubset(errors: Errors, at: string, { ports = [], ...subset }: EndpointSubset): void {
  if (!subset.addresses?.length && !subset.notReadyAddresses?.length)
    required(errors, at, 'must specify `addresses` or `notReadyAddresses`');
  for (const list of LISTS)
    for (const [index, address] of (subset[list] ?? []).entries())
      validateAddress(errors, `${at}.${list}[${index}]`, address);
  for (const [index, { name, port, protocol, appProtocol }] of ports.entries()) {
    const field = `${at}.ports[${index}]`;
    if (name) complain(errors, `${field}.name`, name, checkLabel(name));
    else if (ports.length > 1) required(errors, `${field}.name`);
    complain(errors, `${field}.port`, port, checkPortNumber(port));
    oneOf(errors, `${field}.protocol`, protocol, ['SCTP', 'TCP', 'UDP']);
    if (appProtocol !== undefined)
      complain(errors, `${field}.appProtocol`, appProtocol, checkQualifiedName(appProtocol));
  }
}

function validateAddress(errors: Errors, at: string, { ip, hostname, nodeName }: EndpointAddress): void {
  complain(errors, `${at}.ip`, ip, [...checkLegacyIP(ip, errors.version), ...specialUse(ip)]);
  if (hostname) complain(errors, `${at}.hostname`, hostname, checkLabel(hostname));
  validateReference(errors, `${at}.nodeName`, nodeName);
}
