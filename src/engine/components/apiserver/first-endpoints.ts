import type { EndpointSlice, Endpoints, ResourceQuota, Service } from '../../../model/api/generated/types.ts';
import { endpointsSoFar, selectsPods, serverSubsets } from '../../api/endpoints.ts';
import { kinds, storageKeyOf } from '../../api/kinds/index.ts';
import type { Operation } from '../etcd/messages.ts';
import type { User } from './authentication.ts';
import { overdueTxn } from './etcd-requests.ts';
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
    .map((value): Operation => ({ op: 'put', key: storageKeyOf(value) as string, value }))
    .filter(({ key }) => !objects.has(key));
  return overdueTxn(
    success.map(({ key }) => ({ key, modRevision: 0 })),
    success,
  );
}

/** Whether Endpoints have to be stored before a write, because they may no longer follow from the slices after it. */
export function needsEndpoints({ state, info, user }: Handling, result: Result): boolean {
  if (result.type !== 'write') return false;
  const { resource, verb, name } = info;
  const { object } = result;
  switch (resource.kind) {
    case 'Service': {
      // Without a selector its Endpoints stay as they are. Orphaned slices outlive their Endpoints.
      const before = object && (state.objects.get(storageKeyOf(object) as string) as Service | undefined);
      if (resource.custom || !before || !selectsPods(before)) return false;
      return !selectsPods(object as Service) || object.metadata.finalizers?.includes('orphan') === true;
    }
    case 'EndpointSlice':
      return verb !== 'create' && !user.name.startsWith('system:serviceaccount:kube-system:');
    case 'ResourceQuota':
      return Object.keys((object as ResourceQuota | undefined)?.spec?.hard ?? {}).some((one) =>
        one.startsWith('count/endpoint'),
      );
    case 'ClusterRole':
    case 'ClusterRoleBinding':
      return verb === 'deletecollection' || name.startsWith('system:controller:endpoint');
    default:
      return resource.group === 'admissionregistration.k8s.io' && RULE_FOR_ENDPOINTS.test(JSON.stringify(object));
  }
}

/** A rule of a webhook or a policy that names Endpoints, their slices or all resources. */
const RULE_FOR_ENDPOINTS = /"resources":\[[^\]]*"(endpoints|\*)/;

/** Keeps the Endpoints of Service `kubernetes` like its slice, where there are any. */
export function followSlice({ objects }: ApiServerState, slice: EndpointSlice): Operation[] {
  const key = kinds.endpoints.storage + OWN;
  const live = objects.get(key);
  return live ? [{ op: 'put', key, value: asStored({ ...live, subsets: serverSubsets(slice) } as Endpoints) }] : [];
}
