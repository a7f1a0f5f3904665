import type { EndpointSlice, Endpoints, Service } from '../../../model/api/generated/types.ts';
import { endpointsSoFar, selectsPods, serverSubsets } from '../../api/endpoints.ts';
import { kinds, storageKeyOf } from '../../api/kinds/index.ts';
import type { Operation } from '../etcd/messages.ts';
import type { User } from './authentication.ts';
import { asStored, type Handling, type Result } from './server.ts';
import type { ApiServerState } from './state.ts';

const OWN = 'default/kubernetes';
/** They ask for every kind, and need no objects for that. */
const SWEEPERS = ['system:serviceaccount:kube-system:namespace-controller', 'system:kube-controller-manager'];

/**
 * The deprecated Endpoints are not kept until somebody asks for them or they begin to matter. This is the transaction that
 * then writes what there would be by now, and so wakes their controller; undefined when that has happened.
 */
export function firstEndpoints({ objects }: ApiServerState, user: User): object | undefined {
  const servers = objects.get(kinds.endpointslices.storage + OWN) as EndpointSlice | undefined;
  if (servers === undefined || objects.has(kinds.endpoints.storage + OWN) || SWEEPERS.includes(user.name))
    return undefined;
  const services = objects.by('resource', kinds.services.storage) as Service[];
  const slices = objects.by('resource', kinds.endpointslices.storage) as EndpointSlice[];
  const success = endpointsSoFar(servers, services, slices)
    .map((value) => ({ op: 'put', key: storageKeyOf(value) as string, value }))
    .filter(({ key }) => !objects.has(key));
  return { type: 'txn', compare: success.map(({ key }) => ({ key, modRevision: 0 })), success, failure: [] };
}

/** Whether a write takes the selector from a Service. Its Endpoints then stay as they are, and are mirrored into a slice. */
export function leavesEndpoints({ state, info }: Handling, result: Result): boolean {
  if (info.resource !== kinds.services || result.type !== 'write' || !result.object) return false;
  const before = state.objects.get(storageKeyOf(result.object) as string) as Service | undefined;
  return before !== undefined && selectsPods(before) && !selectsPods(result.object as Service);
}

/** Keeps the Endpoints of Service `kubernetes` like its slice, where there are any. */
export function followSlice({ objects }: ApiServerState, slice: EndpointSlice): Operation[] {
  const key = kinds.endpoints.storage + OWN;
  const live = objects.get(key);
  return live ? [{ op: 'put', key, value: asStored({ ...live, subsets: serverSubsets(slice) } as Endpoints) }] : [];
}
