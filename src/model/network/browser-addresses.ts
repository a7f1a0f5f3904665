/** The addresses at which a browser on the user's laptop reaches the apps of a cluster. */
import type { Ingress, Node, Pod, Service } from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';
import { matchesAll } from '../api/selectors.ts';
import { keyIn, keyOf } from '../objects/keys.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import type { LaptopView } from '../protocol/terminal.ts';
import { isGateway, isHttpRoute, parentKey } from './gateways.ts';

export interface BrowserAddress {
  /** Without `http://`. */
  readonly address: string;
  readonly way: 'Ingress' | 'HTTPRoute' | 'LoadBalancer' | 'NodePort' | 'hostPort';
  /** The keys of the objects that it leads through, beginning with the one that provides it. */
  readonly through: readonly string[];
}

type Store = Pick<ObjectStore, 'list'>;

export function browserAddresses(store: Store): BrowserAddress[] {
  return [
    ...(store.list('Ingress') as Ingress[]).flatMap(ofIngress),
    ...store.list('HTTPRoute').flatMap((route) => ofRoute(store, route)),
    ...(store.list('Service') as Service[]).flatMap((service) => ofService(store, service)),
    ...(store.list('Pod') as Pod[]).flatMap((pod) => ofPod(store, pod)),
  ];
}

/** `kubectl port-forward` outlives its pod until the next connection fails, but its port leads nowhere any more. */
export function openPorts(store: Store, { ports, forwards }: Pick<LaptopView, 'ports' | 'forwards'>): number[] {
  const pods = new Set(store.list('Pod').map(keyIn));
  return ports.filter((port) => forwards?.[port] === undefined || pods.has(forwards[port].pod));
}

/**
 * The first address that leads to an object, or to a pod or a workload with these labels. `forwards` has the keys of
 * the pods that `kubectl port-forward` leads to, by their ports.
 */
export function addressOfObject(
  store: Store,
  object: KubernetesObject,
  podLabels?: Readonly<Record<string, string>>,
  forwards: Readonly<Record<number, string>> = {},
): string | undefined {
  const isBeside = ({ metadata }: KubernetesObject): boolean => metadata.namespace === object.metadata.namespace;
  const services = (store.list('Service') as Service[]).filter(
    (service) =>
      podLabels && service.spec.selector && isBeside(service) && matchesAll(service.spec.selector, podLabels),
  );
  const selector = object.kind === 'Service' ? (object as Service).spec.selector : object.kind !== 'Pod' && podLabels;
  const pods = selector
    ? store.list('Pod').filter((pod) => isBeside(pod) && matchesAll(selector, pod.metadata.labels))
    : [];
  const keys = new Set([object, ...services, ...pods].map(keyIn));
  const forwarded = Object.entries(forwards).map(([port, pod]) => ({ address: `localhost:${port}`, through: [pod] }));
  return [...forwarded, ...browserAddresses(store)].find(({ through }) => through.some((key) => keys.has(key)))
    ?.address;
}

const withPort = (host: string, port: number): string =>
  port === 443 ? `https://${host}` : port === 80 ? host : `${host}:${port}`;

/** A wildcard stands for any name, and a regular expression is cut where it begins. */
const example = (host: string, path = ''): string =>
  host.replace('*', 'www') + path.replace(/\/?([(*[].*|\.\*.*)?$/, '');

const balancerOf = ({ status }: Ingress | Service): string | undefined =>
  status?.loadBalancer?.ingress?.map(({ ip, hostname }) => ip ?? hostname)[0];

function ofIngress(ingress: Ingress): BrowserAddress[] {
  const { rules = [], defaultBackend } = ingress.spec ?? {};
  const anyHost = balancerOf(ingress) ?? 'localhost';
  const paths = [
    ...rules.flatMap(({ host, http }) => (http?.paths ?? []).map((one) => ({ host, ...one }))),
    ...(defaultBackend ? [{ host: undefined, path: '', backend: defaultBackend }] : []),
  ];
  return paths.map(({ host = anyHost, path, backend }) => ({
    address: example(host, path),
    way: 'Ingress',
    through: [keyIn(ingress), keyOf('Service', ingress.metadata.namespace, backend.service?.name ?? '')],
  }));
}

function gatewayOf(store: Store, route: KubernetesObject): { key: string; address: string; port: number } | undefined {
  const keys = isHttpRoute(route) ? (route.spec.parentRefs ?? []).map((parent) => parentKey(route, parent)) : [];
  const gateway = store.list('Gateway').find((one) => keys.includes(keyIn(one)));
  if (!isGateway(gateway)) return undefined;
  const address = gateway.status?.addresses?.[0]?.value;
  const port = gateway.spec.listeners.find(({ protocol }) => protocol.startsWith('HTTP'))?.port;
  return address === undefined || port === undefined ? undefined : { key: keyIn(gateway), address, port };
}

function ofRoute(store: Store, route: KubernetesObject): BrowserAddress[] {
  const gateway = gatewayOf(store, route);
  if (gateway === undefined || !isHttpRoute(route)) return [];
  const host = withPort(route.spec.hostnames?.[0] ?? gateway.address, gateway.port);
  return (route.spec.rules ?? []).map(({ matches, backendRefs = [] }) => ({
    address: example(host, matches?.[0]?.path?.value),
    way: 'HTTPRoute',
    through: [
      keyIn(route),
      gateway.key,
      ...backendRefs.map(({ namespace = route.metadata.namespace, name }) => keyOf('Service', namespace, name)),
    ],
  }));
}

function ofService(store: Store, service: Service): BrowserAddress[] {
  const balancer = balancerOf(service);
  const through = [keyIn(service)];
  const ports = (service.spec.ports ?? []).filter(({ protocol = 'TCP' }) => protocol === 'TCP');
  return ports.flatMap(({ port, nodePort }): BrowserAddress[] => {
    if (balancer !== undefined) return [{ address: withPort(balancer, port), way: 'LoadBalancer', through }];
    const node = nodePort === undefined ? undefined : addressOfNode(entryNode(store, service));
    const scheme = port === 443 ? 'https://' : '';
    return node === undefined ? [] : [{ address: `${scheme}${node}:${nodePort}`, way: 'NodePort', through }];
  });
}

/** A pod in the host's network, such as the API server's, lists its ports as host ports too, and is not meant. */
function ofPod(store: Store, pod: Pod): BrowserAddress[] {
  const ports = pod.spec.containers
    .flatMap((container) => container.ports ?? [])
    .flatMap(({ hostPort, protocol = 'TCP' }) => (hostPort && protocol === 'TCP' ? hostPort : []));
  if (ports.length === 0 || pod.spec.hostNetwork || pod.status?.phase !== 'Running') return [];
  const node = addressOfNode(
    (store.list('Node') as Node[]).find(({ metadata }) => metadata.name === pod.spec.nodeName),
  );
  if (node === undefined) return [];
  return ports.map((port) => ({ address: withPort(node, port), way: 'hostPort', through: [keyIn(pod)] }));
}

/** A worker that is ready. With the policy `Local`, only a node with one of the Service's pods passes requests on. */
function entryNode(store: Store, { metadata, spec }: Service): Node | undefined {
  const pods = spec.externalTrafficPolicy === 'Local' ? (store.list('Pod') as Pod[]) : [];
  const hosts = pods
    .filter(
      (pod) => pod.metadata.namespace === metadata.namespace && matchesAll(spec.selector ?? {}, pod.metadata.labels),
    )
    .map((pod) => pod.spec.nodeName);
  const rank = ({ metadata: { name, labels = {} }, status }: Node): number =>
    4 * Number(status?.conditions?.some((one) => one.type === 'Ready' && one.status === 'True') === true) +
    2 * Number(hosts.includes(name)) +
    Number(!('node-role.kubernetes.io/control-plane' in labels));
  return (store.list('Node') as Node[]).toSorted((one, other) => rank(other) - rank(one))[0];
}

export function addressOfNode(node: Node | undefined): string | undefined {
  const of = (wanted: string) => node?.status?.addresses?.find(({ type }) => type === wanted)?.address;
  return of('ExternalIP') ?? of('InternalIP');
}

/** Where the host of an Ingress or an HTTPRoute leads, as if the user had put it into /etc/hosts. */
export function addressOfHost(store: Store, name: string): string | undefined {
  const fits = (host = ''): boolean => host === name || (host.startsWith('*.') && name.endsWith(host.slice(1)));
  const ingress = (store.list('Ingress') as Ingress[]).find(({ spec }) => spec?.rules?.some(({ host }) => fits(host)));
  if (ingress !== undefined) return ingress.status?.loadBalancer?.ingress?.[0]?.ip ?? '127.0.0.1';
  const route = store.list('HTTPRoute').find((one) => isHttpRoute(one) && one.spec.hostnames?.some(fits));
  return route && gatewayOf(store, route)?.address;
}

/** A node that has the port as a pod's host port, or as a node port. */
export function nodeWithPort(store: Store, port: number): Node | undefined {
  const pod = (store.list('Pod') as Pod[]).find(({ spec }) =>
    spec.containers.some(({ ports }) => ports?.some(({ hostPort }) => hostPort === port)),
  );
  if (pod !== undefined)
    return (store.list('Node') as Node[]).find(({ metadata }) => metadata.name === pod.spec.nodeName);
  const service = (store.list('Service') as Service[]).find(({ spec }) =>
    spec.ports?.some((one) => one.nodePort === port),
  );
  return service && entryNode(store, service);
}
