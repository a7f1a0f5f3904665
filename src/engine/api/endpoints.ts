import type {
  EndpointAddress,
  EndpointPort,
  EndpointSlice,
  EndpointSubset,
  Endpoints,
  EndpointsPort,
  Pod,
  Service,
} from '../../model/api/generated/types.ts';
import { isBeingDeleted } from '../../model/api/object.ts';
import { matchesAll } from '../../model/api/selectors.ts';
import { isListed, portsOf } from '../../model/api/service-pods.ts';
import { uidFrom } from './uid.ts';

export const SKIP_MIRROR = 'endpointslice.kubernetes.io/skip-mirror';
export const ENDPOINTS_MANAGER = 'endpoints.kubernetes.io/managed-by';
export const OVER_CAPACITY = 'endpoints.kubernetes.io/over-capacity';
export const MAX_ADDRESSES = 1000;

/** Whether a Service's pods say what its Endpoints are; those of others are written by hand. */
export const selectsPods = ({ spec }: Service): boolean => spec.selector !== undefined && spec.type !== 'ExternalName';

/** The Endpoints of a Service, from some pods of its namespace. Source: pkg/controller/endpoint/endpoints_controller.go (syncService) */
export function endpointsOf(service: Service, pods: readonly Pod[]): Endpoints {
  const { selector = {}, publishNotReadyAddresses: takesAll, clusterIP } = service.spec;
  const isReady = (pod: Pod): boolean =>
    takesAll === true || pod.status?.conditions?.find(({ type }) => type === 'Ready')?.status === 'True';
  const listed = pods
    .filter((pod) => isListed(pod) && (takesAll || !isBeingDeleted(pod)) && matchesAll(selector, pod.metadata.labels))
    .map((pod) => ({ address: addressOf(service, pod), isReady: isReady(pod), ports: portsOf(service, pod) }))
    .filter(({ ports }) => ports.length > 0 || !service.spec.ports?.length);
  const { name, namespace } = service.metadata;
  const labels = {
    ...service.metadata.labels,
    [ENDPOINTS_MANAGER]: 'endpoint-controller',
    ...(clusterIP === 'None' && { 'service.kubernetes.io/headless': '' }),
  };
  return endpointsWith({ name, namespace, labels }, listed);
}

interface ListedPod {
  readonly address: EndpointAddress;
  readonly isReady: boolean;
  readonly ports: readonly EndpointPort[];
}

function endpointsWith(metadata: Endpoints['metadata'], pods: readonly ListedPod[]): Endpoints {
  const sorted = pods.toSorted(
    (a, b) => Number(b.isReady) - Number(a.isReady) || (a.address.ip < b.address.ip ? -1 : 1),
  );
  const subsets = new Map<string, EndpointSubset>();
  for (const { address, isReady, ports: given } of sorted.slice(0, MAX_ADDRESSES)) {
    const ports = given.map(({ name, ...port }) => ({ ...(name && { name }), ...port }) as EndpointsPort);
    const key = JSON.stringify(ports);
    const subset = subsets.get(key) ?? (ports.length > 0 ? { ports } : {});
    subsets.set(key, subset);
    const list = isReady ? 'addresses' : 'notReadyAddresses';
    subset[list] ??= [];
    subset[list].push(address);
  }
  return {
    apiVersion: 'v1',
    kind: 'Endpoints',
    metadata: pods.length > MAX_ADDRESSES ? { ...metadata, annotations: { [OVER_CAPACITY]: 'truncated' } } : metadata,
    ...(subsets.size > 0 && { subsets: [...subsets.values()] }),
  };
}

function addressOf(service: Service, { metadata: { name, namespace, uid }, spec, status }: Pod): EndpointAddress {
  const hostname = spec.subdomain === service.metadata.name && spec.hostname;
  return {
    ip: status?.podIP ?? '',
    ...(hostname && { hostname }),
    nodeName: spec.nodeName ?? '',
    targetRef: { kind: 'Pod', namespace, name, uid },
  };
}

/** The API servers, as the Endpoints of Service `kubernetes` list them. */
export function serverSubsets({ endpoints, ports }: EndpointSlice): EndpointSubset[] {
  return [{ addresses: endpoints.map(({ addresses: [ip = ''] }) => ({ ip })), ports: ports as EndpointsPort[] }];
}

const SERVICE_NAME = 'kubernetes.io/service-name';
const SLICE_MANAGER = 'endpointslice.kubernetes.io/managed-by';

/**
 * All Endpoints that a cluster would have by now, had they been kept from its beginning. They are made from the slices,
 * because those are just as old when no controller manager runs. `servers` is the slice of Service `kubernetes`.
 */
export function endpointsSoFar(
  servers: EndpointSlice,
  services: readonly Service[],
  slices: readonly EndpointSlice[],
): Endpoints[] {
  const keyOf = (namespace = '', name = ''): string => `${namespace}/${name}`;
  const createdAt = new Map(
    services.map(({ metadata }) => [keyOf(metadata.namespace, metadata.name), metadata.creationTimestamp]),
  );
  const groups = new Map<string, EndpointSlice[]>();
  for (const slice of slices) {
    const { namespace, labels = {} } = slice.metadata;
    const key = keyOf(namespace, labels[SERVICE_NAME]);
    if (labels[SLICE_MANAGER] === 'endpointslice-controller.k8s.io')
      groups.set(key, [...(groups.get(key) ?? []), slice]);
  }
  const { uid = '', creationTimestamp } = servers.metadata;
  const labels = { [SKIP_MIRROR]: 'true' };
  const metadata = { name: 'kubernetes', namespace: 'default', labels, uid: uidFrom(uid), creationTimestamp };
  return [
    { apiVersion: 'v1', kind: 'Endpoints', metadata, subsets: serverSubsets(servers) },
    ...[...groups].map(([key, own]) => endpointsFrom(own, createdAt.get(key))),
  ];
}

/** The Endpoints that say what the slices of one Service say. */
function endpointsFrom(slices: readonly EndpointSlice[], createdAt: string | undefined): Endpoints {
  const { namespace, labels: own = {}, ownerReferences, creationTimestamp } = (slices[0] as EndpointSlice).metadata;
  const { [SERVICE_NAME]: name = '', [SLICE_MANAGER]: _manager, ...labels } = own;
  const listed = slices.flatMap(({ endpoints, ports }) =>
    (endpoints ?? []).flatMap(({ addresses: [ip = ''], conditions, hostname, nodeName = '', targetRef }) => {
      const isReady = conditions?.ready === true;
      const address = { ip, ...(hostname && { hostname }), nodeName, targetRef };
      return isReady || !conditions?.terminating ? { address, isReady, ports: ports ?? [] } : [];
    }),
  );
  const metadata = {
    name,
    namespace,
    labels: { ...labels, [ENDPOINTS_MANAGER]: 'endpoint-controller' },
    uid: uidFrom(ownerReferences?.[0]?.uid ?? name),
    creationTimestamp: createdAt ?? creationTimestamp,
  };
  return endpointsWith(metadata, listed);
}
