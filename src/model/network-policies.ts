import type { NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort } from './api/generated/types.ts';
import type { Template } from './api/pod-template.ts';
import { selects } from './api/selectors.ts';
import type { ObjectStore } from './object-store.ts';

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

/**
 * The policies that keep a connection from a pod (Ingress) or in one (Egress): a pod that some policy is about takes only
 * what one of them allows. Undefined: it may pass.
 * Source: kubernetes-sigs/kube-network-policies pkg/networkpolicy/engine.go, which kindnet runs on each node
 */
export function policiesAgainst(
  store: ObjectStore,
  direction: Direction,
  pod: Template,
  connection: Connection,
): readonly string[] | undefined {
  const { namespace = '', labels } = pod.metadata ?? {};
  const policies = (store.list('NetworkPolicy', namespace) as NetworkPolicy[]).filter(
    ({ spec }) => spec?.policyTypes?.includes(direction) && selects(spec.podSelector, labels),
  );
  if (policies.length === 0) return undefined;
  const other = connection.other();
  const target = direction === 'Ingress' ? pod : other;
  const isPeer = (peer: NetworkPolicyPeer): boolean =>
    peer.ipBlock === undefined ? matches(store, peer, namespace, other) : connection.isIn(peer.ipBlock);
  const allows = ({ spec }: NetworkPolicy): boolean => {
    const rules = direction === 'Ingress' ? spec?.ingress : spec?.egress;
    return (rules ?? []).some((rule) => {
      const peers = 'from' in rule ? rule.from : 'to' in rule ? rule.to : undefined;
      const hasPort = !rule.ports?.length || rule.ports.some((port) => takes(port, connection, target));
      return hasPort && (!peers?.length || peers.some(isPeer));
    });
  };
  return policies.some(allows) ? undefined : policies.map(({ metadata }) => metadata.name);
}

/** Selectors of pods and of namespaces in one entry have to hold both; that of pods alone means the policy's own namespace. */
function matches(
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
function takes({ protocol, port, endPort }: NetworkPolicyPort, to: Connection, pod: Template | undefined): boolean {
  if ((protocol ?? 'TCP').toLowerCase() !== to.protocol) return false;
  if (port === undefined) return true;
  if (typeof port === 'number') return to.port >= port && to.port <= (endPort ?? port);
  const ports = pod?.spec?.containers.flatMap((container) => container.ports ?? []) ?? [];
  return ports.some(({ name, containerPort }) => name === port && containerPort === to.port);
}
