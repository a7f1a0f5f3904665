import type {
  EndpointAddress,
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
  const listed = pods.filter(
    (pod) => isListed(pod) && (takesAll || !isBeingDeleted(pod)) && matchesAll(selector, pod.metadata.labels),
  );
  listed.sort((a, b) => ((a.status?.podIP ?? '') < (b.status?.podIP ?? '') ? -1 : 1));
  const subsets = new Map<string, EndpointSubset>();
  for (const pod of [...listed.filter(isReady), ...listed.filter((one) => !isReady(one))].slice(0, MAX_ADDRESSES)) {
    const ports = portsOf(service, pod).map(
      ({ name, ...port }) => ({ ...(name && { name }), ...port }) as EndpointsPort,
    );
    if (ports.length === 0 && service.spec.ports?.length) continue;
    const key = JSON.stringify(ports);
    const subset = subsets.get(key) ?? (ports.length > 0 ? { ports } : {});
    subsets.set(key, subset);
    const list = isReady(pod) ? 'addresses' : 'notReadyAddresses';
    subset[list] ??= [];
    subset[list].push(addressOf(service, pod));
  }
  const { name, namespace } = service.metadata;
  const labels = {
    ...service.metadata.labels,
    [ENDPOINTS_MANAGER]: 'endpoint-controller',
    ...(clusterIP === 'None' && { 'service.kubernetes.io/headless': '' }),
  };
  const metadata = {
    name,
    namespace,
    labels,
    ...(listed.length > MAX_ADDRESSES && { annotations: { [OVER_CAPACITY]: 'truncated' } }),
  };
  return { apiVersion: 'v1', kind: 'Endpoints', metadata, ...(subsets.size > 0 && { subsets: [...subsets.values()] }) };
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

/** All Endpoints that a cluster would have by now, had they been kept from its beginning; `servers` is the slice of Service `kubernetes`. */
export function endpointsSoFar(
  servers: EndpointSlice,
  services: readonly Service[],
  podsIn: (namespace: string) => readonly Pod[],
): Endpoints[] {
  const asOldAs = (
    { metadata: { uid = '', creationTimestamp } }: Service | EndpointSlice,
    object: Endpoints,
  ): Endpoints => ({ ...object, metadata: { ...object.metadata, uid: uidFrom(uid), creationTimestamp } });
  const metadata = { name: 'kubernetes', namespace: 'default', labels: { [SKIP_MIRROR]: 'true' } };
  return [
    asOldAs(servers, { apiVersion: 'v1', kind: 'Endpoints', metadata, subsets: serverSubsets(servers) }),
    ...services
      .filter(selectsPods)
      .map((service) => asOldAs(service, endpointsOf(service, podsIn(service.metadata.namespace ?? '')))),
  ];
}
