/** Which of the calls that are inferred from the apps' configuration cannot succeed, by the objects alone. */
import { cidrContains } from './api/cidr.ts';
import type { DaemonSet, Deployment, EndpointSlice, Job, Node, Pod, Service } from './api/generated/types.ts';
import { controllerOf, type KubernetesObject } from './api/object.ts';
import type { Template } from './api/pod-template.ts';
import { portsOf } from './api/service-pods.ts';
import { endOf } from './api/workload-status.ts';
import { type InferredCall, inferCalls } from './calls.ts';
import { isSystemKey, keyOf, splitKey } from './keys.ts';
import { WORKLOAD_KINDS } from './kinds.ts';
import { type Connection, type Direction, policiesAgainst } from './network-policies.ts';
import type { ObjectStore } from './object-store.ts';
import { podTemplateOf, referencesOf } from './references.ts';
import { selectsLabels } from './relations.ts';

/** A NetworkPolicy, by its key, that forbids a call or the DNS lookup before it. */
export interface Block {
  readonly because: 'policy' | 'dns';
  readonly policy: string;
}

/**
 * `from` and `service` are keys. With `no-pods`, nothing that the Service selects runs or is meant to. With `no-dns`, the
 * cluster's name server has no ready pod. `elsewhere` is a namespace that has a Service of the missing one's name.
 */
export type BrokenCall = { readonly from: string; readonly service: string } & Reason;

interface Reason {
  readonly because: Block['because'] | 'no-service' | 'no-port' | 'no-pods' | 'no-dns';
  readonly policy?: string;
  readonly port?: number;
  readonly elsewhere?: string;
}

/** The calls to Services that do not exist come last, because such a Service often belongs to an optional feature. */
export function brokenCalls(store: ObjectStore): BrokenCall[] {
  const own = (kinds: readonly string[]): KubernetesObject[] =>
    kinds
      .flatMap((kind) => store.list(kind))
      .filter((one) => controllerOf(one) === undefined && !isSystemKey(keyIn(one)) && isMeantToRun(one));
  const calls = own([...WORKLOAD_KINDS, 'Pod']).flatMap((caller) =>
    inferCalls(store, caller).flatMap((call) => {
      const reason = whyBroken(store, caller, call);
      return reason ? { from: keyIn(caller), service: call.service, ...reason } : [];
    }),
  );
  const routes = own(['Ingress']).flatMap((ingress) =>
    referencesOf(ingress).flatMap(({ kind, namespace = '', name }) =>
      kind === 'Service' && !store.get(kind, namespace, name)
        ? { from: keyIn(ingress), service: keyOf(kind, namespace, name), ...missing(store, name) }
        : [],
    ),
  );
  return [...routes, ...calls.sort((a, b) => +(a.because === 'no-service') - +(b.because === 'no-service'))];
}

export const namespaceWith = (store: ObjectStore, service: string): string | undefined =>
  store.list('Service').find(({ metadata }) => metadata.name === service)?.metadata.namespace;

const missing = (store: ObjectStore, name: string): Reason => ({
  because: 'no-service',
  elsewhere: namespaceWith(store, name),
});

function whyBroken(
  store: ObjectStore,
  caller: KubernetesObject,
  { service, port, source }: InferredCall,
): Reason | undefined {
  const { namespace, name } = splitKey(service);
  const called = store.get('Service', namespace, name) as Service | undefined;
  if (called === undefined) return missing(store, name);
  const { clusterIP, ports, selector } = called.spec;
  // A headless Service has no rules for ports, and a file may hold examples.
  if (port && clusterIP && clusterIP !== 'None' && source.in !== 'file' && !ports?.some((one) => one.port === port))
    return { because: 'no-port', port };
  if (isIdle(store, called) || (clusterIP && !selector && !hasEndpoints(store, namespace, name)))
    return { because: 'no-pods' };
  if (store.list('NetworkPolicy').length > 0) {
    const callees = workloadsBehind(store, called);
    const blocks = (callees.length > 0 ? callees : [undefined]).map((one) => blockOf(store, caller, one, called, port));
    if (!blocks.includes(undefined)) return blocks[0];
  }
  const hasNoDns = usesClusterDns(podTemplateOf(caller)) && !hasEndpoints(store, 'kube-system', 'kube-dns');
  return hasNoDns ? { because: 'no-dns' } : undefined;
}

const hasEndpoints = (store: ObjectStore, namespace: string, service: string): boolean =>
  (store.list('EndpointSlice', namespace) as readonly EndpointSlice[]).some(
    ({ metadata, endpoints }) =>
      metadata.labels?.['kubernetes.io/service-name'] === service &&
      endpoints?.some(({ conditions }) => conditions?.ready !== false),
  );

const usesClusterDns = (pod: Template | undefined): boolean => !/^(Default|None)$/.test(pod?.spec?.dnsPolicy ?? '');

const keyIn = ({ kind, metadata }: KubernetesObject): string => keyOf(kind, metadata.namespace, metadata.name);

/** Not so a workload without replicas, a DaemonSet that fits no node, and whatever is suspended or has ended. */
function isMeantToRun(object: KubernetesObject): boolean {
  const { desiredNumberScheduled, observedGeneration } = (object as DaemonSet).status ?? {};
  if (desiredNumberScheduled === 0 && observedGeneration) return false;
  if (object.kind.endsWith('Job')) return !(object as Job).spec.suspend && !endOf(object as Job);
  return (object as Deployment).spec?.replicas !== 0 && !/Succeeded|Failed/.test((object as Pod).status?.phase ?? '');
}

/** The workloads whose pods a Service selects, or else those pods themselves. */
function workloadsBehind(store: ObjectStore, service: Service): KubernetesObject[] {
  const among = (kinds: readonly string[]): KubernetesObject[] =>
    kinds
      .flatMap((kind) => store.list(kind, service.metadata.namespace))
      .filter((one) => isMeantToRun(one) && selectsLabels(service, podTemplateOf(one)?.metadata?.labels));
  const workloads = among(WORKLOAD_KINDS);
  return workloads.length > 0 ? workloads : among(['Pod']);
}

/** Whether a Service selects pods, and none of them runs or is meant to. */
export const isIdle = (store: ObjectStore, service: Service): boolean =>
  Object.keys(service.spec.selector ?? {}).length > 0 &&
  service.spec.type !== 'ExternalName' &&
  workloadsBehind(store, service).length === 0;

/** Only a call that is certain to be blocked counts: a template has no address, so an `ipBlock` allows it if it has any pod's. */
export function blockOf(
  store: ObjectStore,
  caller: KubernetesObject,
  callee: KubernetesObject | undefined,
  service: Service,
  called: number | undefined,
): Block | undefined {
  const [from, to, dns] = [caller, callee, store.get('Deployment', 'kube-system', 'coredns')].map(templateIn);
  if (from === undefined || from.spec?.hostNetwork) return undefined;
  const isIn: Connection['isIn'] = ({ cidr, except = [] }) =>
    (store.list('Node') as readonly Node[]).some(({ spec: { podCIDR: pods } = {} }) => {
      if (pods === undefined || to?.spec?.hostNetwork) return true;
      return (covers(cidr, pods) || covers(pods, cidr)) && !except.some((range) => covers(range, pods));
    });
  const against = (direction: Direction, pod: Template, other: Template, port: number, protocol: string) => {
    const connection = { port, protocol: protocol.toLowerCase(), other: () => other, isIn };
    const [name] = policiesAgainst(store, direction, pod, connection) ?? [];
    return name && keyOf('NetworkPolicy', pod.metadata?.namespace, name);
  };
  const between = (other: Template, port: number, protocol: string): string | undefined =>
    against('Egress', from, other, port, protocol) ?? against('Ingress', other, from, port, protocol);
  const ports = service.spec.ports?.filter(({ port }) => called === undefined || port === called);
  const verdicts =
    to &&
    portsOf({ ...service, spec: { ports } }, to as Pod).map(({ port = 0, protocol = 'TCP' }) =>
      between(to, port, protocol),
    );
  if (verdicts?.[0] !== undefined && !verdicts.includes(undefined)) return { because: 'policy', policy: verdicts[0] };
  const policy = dns && usesClusterDns(from) && between(dns, 53, 'UDP');
  return policy ? { because: 'dns', policy } : undefined;
}

function covers(outer: string, inner: string): boolean {
  const [address = '', bits] = inner.split('/');
  return Number(outer.split('/')[1]) <= Number(bits) && cidrContains(outer, address);
}

function templateIn(workload: KubernetesObject | undefined): Template | undefined {
  const template = workload && podTemplateOf(workload);
  return template && { ...template, metadata: { ...template.metadata, namespace: workload.metadata.namespace } };
}
