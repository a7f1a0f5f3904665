/** Which calls the NetworkPolicies forbid, by the workloads' templates. */
import { cidrContains } from '../api/cidr.ts';
import type { NetworkPolicy, Node, Pod, Service } from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';
import type { Template } from '../api/pod-template.ts';
import { selects } from '../api/selectors.ts';
import { portsOf } from '../api/service-pods.ts';
import { type Connection, type Direction, policiesAgainst } from '../network/network-policies.ts';
import { workloadsBehind } from '../network/service-workloads.ts';
import { keyOf } from '../objects/keys.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import { podTemplateOf } from '../objects/references.ts';

/** A NetworkPolicy, by its key, that forbids a call or the DNS lookup before it. */
export interface Block {
  readonly because: 'policy' | 'dns';
  readonly policy: string;
  /** The callee's policy, where both ends lack a rule. */
  readonly also?: string;
}

export const usesClusterDns = (pod: Template | undefined): boolean =>
  !/^(Default|None)$/.test(pod?.spec?.dnsPolicy ?? '');

export function blockTo(
  store: ObjectStore,
  caller: KubernetesObject,
  called: Service,
  port?: number,
): Block | undefined {
  if (store.list('NetworkPolicy').length === 0) return undefined;
  const callees = workloadsBehind(store, called);
  const blocks = (callees.length > 0 ? callees : [undefined]).map((one) => blockOf(store, caller, one, called, port));
  return blocks.includes(undefined) ? undefined : blocks[0];
}

/** A Service that is published to the outside, while the policies of its pods admit no address from there. */
export function blockFromOutside(store: ObjectStore, service: Service): Block | undefined {
  if (!/NodePort|LoadBalancer/.test(service.spec.type ?? '') || store.list('NetworkPolicy').length === 0)
    return undefined;
  const policies = workloadsBehind(store, service).flatMap((workload) => {
    const pod = templateIn(workload) as Template;
    return portsOf(service, pod as Pod).map(({ port = 0, protocol = 'TCP' }) => {
      const connection = { port, protocol: protocol.toLowerCase(), other: () => undefined, isIn: () => true };
      return pod.spec?.hostNetwork ? undefined : policiesAgainst(store, 'Ingress', pod, connection)?.[0];
    });
  });
  if (policies[0] === undefined || policies.includes(undefined)) return undefined;
  return { because: 'policy', policy: keyOf('NetworkPolicy', service.metadata.namespace, policies[0]) };
}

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
    const names = policiesAgainst(store, direction, pod, connection) ?? [];
    // None of them allows it. The one to change selects these pods most narrowly, unlike an `allow-dns` for all pods.
    const rankOf = (name: string): number => {
      const { spec } = store.get('NetworkPolicy', pod.metadata?.namespace ?? '', name) as NetworkPolicy;
      if (!selects(spec?.podSelector ?? {}, {})) return -Object.keys(spec?.podSelector?.matchLabels ?? {}).length;
      return (direction === 'Egress' ? spec?.egress : spec?.ingress)?.length ? 2 : 1;
    };
    const [name] = names.toSorted((a, b) => rankOf(a) - rankOf(b));
    return name && keyOf('NetworkPolicy', pod.metadata?.namespace, name);
  };
  const between = (other: Template, port: number, protocol: string): string[] => [
    ...new Set(
      [
        against('Egress', from, other, port, protocol) ?? [],
        against('Ingress', other, from, port, protocol) ?? [],
      ].flat(),
    ),
  ];
  const ports = service.spec.ports?.filter(({ port }) => called === undefined || port === called);
  const verdicts =
    to &&
    portsOf({ ...service, spec: { ports } }, to as Pod).map(({ port = 0, protocol = 'TCP' }) =>
      between(to, port, protocol),
    );
  const [first, also] = verdicts?.[0] ?? [];
  if (first && verdicts?.every(({ length }) => length > 0))
    return { because: 'policy', policy: first, ...(also && { also }) };
  const policy = dns && usesClusterDns(from) && between(dns, 53, 'UDP')[0];
  return policy ? { because: 'dns', policy } : undefined;
}

/** The policies let a workload call something, but not the name server. Its calls need not be known for that to be wrong. */
export function blockOfLookups(store: ObjectStore, caller: KubernetesObject): Block | undefined {
  const dns = store.get('Service', 'kube-system', 'kube-dns') as Service | undefined;
  const policies = store.list('NetworkPolicy', caller.metadata.namespace) as readonly NetworkPolicy[];
  const labels = podTemplateOf(caller)?.metadata?.labels;
  const mayCall = policies.some(({ spec }) => spec?.egress?.length && selects(spec.podSelector, labels));
  return mayCall && dns ? blockOf(store, caller, undefined, dns, 53) : undefined;
}

function covers(outer: string, inner: string): boolean {
  const [address = '', bits] = inner.split('/');
  return Number(outer.split('/')[1]) <= Number(bits) && cidrContains(outer, address);
}

/** Its pod template, with the namespace that its pods will have. */
export function templateIn(workload: KubernetesObject | undefined): Template | undefined {
  const template = workload && podTemplateOf(workload);
  return template && { ...template, metadata: { ...template.metadata, namespace: workload.metadata.namespace } };
}
