import type { NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort } from '../api/generated/types.ts';
import type { Template } from '../api/pod-template.ts';
import { selects } from '../api/selectors.ts';
import type { ObjectStore } from '../objects/object-store.ts';

export type Direction = 'Ingress' | 'Egress';

/** A connection, as the policies of the pod at one of its ends see it. */
export interface Connection {
  /** In lower case. */
  readonly protocol: string;
  /** The port of the pod that is called, not of a Service. */
  readonly port: number;
  /** The pod at the other end, if it is one. It is asked for only when a policy applies. */
  other(): Template | undefined;
  /** Whether the address at the other end is in a block. */
  isIn(block: NonNullable<NetworkPolicyPeer['ipBlock']>): boolean;
}

/** What the policies of one pod make of a connection. */
export interface Ruling {
  /** The policies that select the pod for that direction. Without any, everything passes. */
  readonly policies: readonly string[];
  /** The first rule that allows it, and the entry of that rule's `from` or `to` that matched. Both count from 0. */
  readonly allowedBy?: { readonly policy: string; readonly rule: number; readonly peer: number };
}

export const passes = ({ policies, allowedBy }: Ruling): boolean => policies.length === 0 || allowedBy !== undefined;

export const policiesOf = (store: ObjectStore, direction: Direction, { metadata }: Template): NetworkPolicy[] =>
  (store.list('NetworkPolicy', metadata?.namespace ?? '') as NetworkPolicy[]).filter(
    ({ spec }) => spec?.policyTypes?.includes(direction) && selects(spec.podSelector, metadata?.labels),
  );

/** The policies of a namespace that select none of its pods. */
export function idlePoliciesIn(store: ObjectStore, namespace: string): NetworkPolicy[] {
  const pods = store.list('Pod', namespace);
  return (store.list('NetworkPolicy', namespace) as NetworkPolicy[]).filter(
    ({ spec }) => !pods.some(({ metadata }) => selects(spec?.podSelector, metadata.labels)),
  );
}

export interface PolicyRule {
  /** Empty lists mean anybody, and any port. */
  readonly peers: readonly NetworkPolicyPeer[];
  readonly ports: readonly NetworkPolicyPort[];
}

export const rulesOf = ({ spec }: NetworkPolicy, direction: Direction): PolicyRule[] =>
  ((direction === 'Ingress' ? spec?.ingress : spec?.egress) ?? []).map((rule) => ({
    peers: ('from' in rule ? rule.from : 'to' in rule ? rule.to : undefined) ?? [],
    ports: rule.ports ?? [],
  }));

/**
 * Decides on a connection to a pod (Ingress) or from one (Egress): a pod that some policy is about takes only what one of
 * them allows.
 * Source: kubernetes-sigs/kube-network-policies pkg/networkpolicy/engine.go, which kindnet runs on each node
 */
export function rulingOn(store: ObjectStore, direction: Direction, pod: Template, connection: Connection): Ruling {
  const all = policiesOf(store, direction, pod);
  const policies = all.map(({ metadata }) => metadata.name);
  if (all.length === 0) return { policies };
  const other = connection.other();
  const target = direction === 'Ingress' ? pod : other;
  const isPeer = (peer: NetworkPolicyPeer): boolean =>
    peer.ipBlock === undefined
      ? isPeerOf(store, peer, pod.metadata?.namespace ?? '', other)
      : connection.isIn(peer.ipBlock);
  for (const policy of all) {
    for (const [rule, { peers, ports }] of rulesOf(policy, direction).entries()) {
      if (ports.length > 0 && !ports.some((port) => takes(port, connection, target))) continue;
      const peer = peers.length === 0 ? 0 : peers.findIndex(isPeer);
      if (peer >= 0) return { policies, allowedBy: { policy: policy.metadata.name, rule, peer } };
    }
  }
  return { policies };
}

/** The policies that stop a connection. Undefined: it may pass. */
export function policiesAgainst(...about: Parameters<typeof rulingOn>): readonly string[] | undefined {
  const ruling = rulingOn(...about);
  return passes(ruling) ? undefined : ruling.policies;
}

/** Selectors of pods and of namespaces in one entry have to hold both; that of pods alone means the policy's own namespace. */
export function isPeerOf(
  store: ObjectStore,
  { namespaceSelector, podSelector }: NetworkPolicyPeer,
  own: string,
  pod: Template | undefined,
): boolean {
  if (pod === undefined) return false;
  const { namespace = '', labels } = pod.metadata ?? {};
  if (namespaceSelector === undefined) return namespace === own && selects(podSelector, labels);
  const home = store.get('Namespace', '', namespace);
  return (
    selects(namespaceSelector, home?.metadata.labels) && (podSelector === undefined || selects(podSelector, labels))
  );
}

/** A port's name is one of the pod's containers'. */
export function takes(
  { protocol, port, endPort }: NetworkPolicyPort,
  to: Pick<Connection, 'port' | 'protocol'>,
  pod: Template | undefined,
): boolean {
  if ((protocol ?? 'TCP').toLowerCase() !== to.protocol) return false;
  if (port === undefined) return true;
  if (typeof port === 'number') return to.port >= port && to.port <= (endPort ?? port);
  const ports = pod?.spec?.containers.flatMap((container) => container.ports ?? []) ?? [];
  return ports.some(({ name, containerPort }) => name === port && containerPort === to.port);
}
