import { conditionOf } from '../../model/api/conditions.ts';
import type {
  EndpointAddress,
  EndpointPort,
  EndpointSubset,
  Endpoints,
  EndpointsPort,
  Pod,
  Service,
} from '../../model/api/generated/types.ts';
import { isBeingDeleted } from '../../model/api/object.ts';
import { matchesAll } from '../../model/api/selectors.ts';
import { isListed, portsOf } from '../../model/api/service-pods.ts';
import { onceForEach } from '../../model/once-for-each.ts';
import { deepEqual } from './share.ts';

export const SKIP_MIRROR = 'endpointslice.kubernetes.io/skip-mirror';
export const ENDPOINTS_MANAGER = 'endpoints.kubernetes.io/managed-by';
export const OVER_CAPACITY = 'endpoints.kubernetes.io/over-capacity';
export const MAX_ADDRESSES = 1000;

/** Whether a Service's pods say what its Endpoints are; those of others are written by hand. */
export const selectsPods = ({ spec }: Service): boolean => spec.selector !== undefined && spec.type !== 'ExternalName';

/** The Endpoints of a Service, from some pods of its namespace. Source: pkg/controller/endpoint/endpoints_controller.go (syncService) */
export function endpointsOf(service: Service, pods: readonly Pod[]): Endpoints {
  const listed = pods.map(listingIn(service)).filter((pod) => pod !== null);
  const { name, namespace } = service.metadata;
  const labels = {
    ...service.metadata.labels,
    [ENDPOINTS_MANAGER]: 'endpoint-controller',
    ...(service.spec.clusterIP === 'None' && { 'service.kubernetes.io/headless': '' }),
  };
  return endpointsWith({ name, namespace, labels }, listed);
}

interface ListedPod {
  readonly address: EndpointAddress;
  readonly isReady: boolean;
  readonly ports: readonly EndpointPort[];
}

/** How a Service lists a pod, or null. Few of a large Service's pods change between two syncs, so this is remembered. */
const listingIn = onceForEach((service: Service) => {
  const { selector = {}, publishNotReadyAddresses: takesAll = false } = service.spec;
  let lastPorts: readonly EndpointPort[] = [];
  return onceForEach((pod: Pod): ListedPod | null => {
    if (!isListed(pod) || (isBeingDeleted(pod) && !takesAll) || !matchesAll(selector, pod.metadata.labels)) return null;
    const ports = portsOf(service, pod);
    if (ports.length === 0 && service.spec.ports?.length) return null;
    if (!deepEqual(ports, lastPorts)) lastPorts = ports;
    const isReady = takesAll || conditionOf(pod, 'Ready')?.status === 'True';
    return { address: addressOf(service, pod), isReady, ports: lastPorts };
  });
});

function endpointsWith(metadata: Endpoints['metadata'], pods: readonly ListedPod[]): Endpoints {
  const sorted = pods.toSorted(
    (a, b) => Number(b.isReady) - Number(a.isReady) || (a.address.ip < b.address.ip ? -1 : 1),
  );
  const groups: { readonly ports: readonly EndpointPort[]; readonly subset: EndpointSubset }[] = [];
  for (const { address, isReady, ports } of sorted.slice(0, MAX_ADDRESSES)) {
    let subset = groups.find((group) => deepEqual(group.ports, ports))?.subset;
    if (subset === undefined) {
      subset = ports.length > 0 ? { ports: ports.map(withoutEmptyName) } : {};
      groups.push({ ports, subset });
    }
    const list = isReady ? 'addresses' : 'notReadyAddresses';
    subset[list] ??= [];
    subset[list].push(address);
  }
  return {
    apiVersion: 'v1',
    kind: 'Endpoints',
    metadata: pods.length > MAX_ADDRESSES ? { ...metadata, annotations: { [OVER_CAPACITY]: 'truncated' } } : metadata,
    ...(groups.length > 0 && { subsets: groups.map(({ subset }) => subset) }),
  };
}

const withoutEmptyName = ({ name, ...port }: EndpointPort): EndpointsPort =>
  ({ ...(name && { name }), ...port }) as EndpointsPort;

function addressOf(service: Service, { metadata: { name, namespace, uid }, spec, status }: Pod): EndpointAddress {
  const hostname = spec.subdomain === service.metadata.name && spec.hostname;
  return {
    ip: status?.podIP ?? '',
    ...(hostname && { hostname }),
    nodeName: spec.nodeName ?? '',
    targetRef: { kind: 'Pod', namespace, name, uid },
  };
}
