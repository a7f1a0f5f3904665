import type { EndpointSlice } from '../../../model/api/generated/types.ts';
import { deepEqual, fill, mapField, mapShared, put } from '../share.ts';
import { created } from './columns.ts';
import { sliceWarnings, validateSlice } from './endpointslice-checks.ts';
import { kind } from './kind.ts';

export const endpointSlice = kind<EndpointSlice>('discovery.k8s.io/v1', 'EndpointSlice', {
  defaults: (slice) =>
    mapField(slice, 'ports', (list) => mapShared(list, (port) => fill(port, { name: '', protocol: 'TCP' }))),
  hasGeneration: true,
  /** Source: pkg/registry/discovery/endpointslice/strategy.go */
  isNewGeneration: (slice, old) =>
    slice.addressType !== old.addressType ||
    !deepEqual(slice.endpoints, old.endpoints) ||
    !deepEqual(slice.ports, old.ports) ||
    !deepEqual(slice.metadata.labels ?? {}, old.metadata.labels ?? {}),
  // Clients of an older version of the API said there what has fields of its own now.
  finish: (slice) =>
    mapField(slice, 'endpoints', (list) =>
      mapShared(list, (endpoint) => put(endpoint, 'deprecatedTopology', undefined)),
    ),
  leavesMetadata: true,
  checks: { create: (errors, slice) => validateSlice(errors, slice), update: validateSlice },
  warnings: sliceWarnings,
  columns: {
    names: 'Name,AddressType,Ports,Endpoints,Age',
    cells: (slice, now) => [
      slice.metadata.name,
      slice.addressType,
      listed((slice.ports ?? []).map(({ port, name }) => (port === undefined ? name || '*' : `${port}`))),
      listed(slice.endpoints.flatMap(({ addresses }) => addresses)),
      created(slice, now),
    ],
  },
});

/** A list of more than this many addresses or ports ends in `+ N more...`. */
const MAX_LISTED = 3;

/** The first few, for a column. */
export function listed(items: readonly string[], ifNone = '<unset>'): string {
  if (items.length === 0) return ifNone;
  const shown = items.slice(0, MAX_LISTED).join(',');
  return items.length > MAX_LISTED ? `${shown} + ${items.length - MAX_LISTED} more...` : shown;
}
