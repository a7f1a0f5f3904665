import type {
  Namespace,
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
  Pod,
} from '../../../model/api/generated/types.ts';
import { selects } from '../../../model/api/selectors.ts';
import type { Packet } from '../../../model/packet.ts';
import { cidrContains } from '../../api/cidr.ts';
import { networkOf } from './machine-network.ts';
import type { Site } from './site.ts';

export type Direction = 'Ingress' | 'Egress';

/**
 * The policies that keep the first packet of a connection from a pod (Ingress) or in one (Egress): a pod that some policy
 * is about takes only what one of them allows. The packet is as it will reach the pod. Undefined: it may pass.
 * Source: kubernetes-sigs/kube-network-policies pkg/networkpolicy/engine.go, which kindnet runs on each node
 */
export function forbiddenBy(site: Site, direction: Direction, pod: Pod, packet: Packet): readonly string[] | undefined {
  const { namespace, labels } = pod.metadata;
  const policies = (site.list('NetworkPolicy', namespace) as NetworkPolicy[]).filter(
    ({ spec }) => spec?.policyTypes?.includes(direction) && selects(spec.podSelector, labels),
  );
  if (policies.length === 0) return undefined;
  const address = direction === 'Ingress' ? packet.source : packet.destination;
  const other = podWith(site, address);
  const target = direction === 'Ingress' ? pod : other;
  const allows = ({ spec, metadata }: NetworkPolicy): boolean => {
    const rules = direction === 'Ingress' ? spec?.ingress : spec?.egress;
    return (rules ?? []).some((rule) => {
      const peers = 'from' in rule ? rule.from : 'to' in rule ? rule.to : undefined;
      const isPeer =
        !peers?.length || peers.some((peer) => matches(site, peer, metadata.namespace ?? '', address, other));
      return isPeer && (!rule.ports?.length || rule.ports.some((port) => takes(port, packet, target)));
    });
  };
  return policies.some(allows) ? undefined : policies.map(({ metadata }) => metadata.name);
}

/** The pod that has an address, on whatever machine. */
export function podWith({ kernel, get }: Site, address: string): Pod | undefined {
  for (const machine of kernel.machines.keys()) {
    const [, namespace = '', name = ''] = networkOf(kernel, machine).podAt(address)?.split('/') ?? [];
    if (name !== '') return get('Pod', namespace, name) as Pod | undefined;
  }
  return undefined;
}

/** Selectors of pods and of namespaces in one entry have to hold both; that of pods alone means the policy's own namespace. */
function matches(
  { get }: Site,
  { ipBlock, namespaceSelector, podSelector }: NetworkPolicyPeer,
  own: string,
  address: string,
  pod: Pod | undefined,
): boolean {
  if (ipBlock !== undefined)
    return cidrContains(ipBlock.cidr, address) && !ipBlock.except?.some((range) => cidrContains(range, address));
  if (pod === undefined) return false;
  const { namespace = '', labels } = pod.metadata;
  if (namespaceSelector === undefined) return namespace === own && selects(podSelector, labels);
  const home = get('Namespace', '', namespace) as Namespace | undefined;
  return (
    selects(namespaceSelector, home?.metadata.labels) && (podSelector === undefined || selects(podSelector, labels))
  );
}

/** Ports are those of the pod, not of a Service; names are its containers'. */
function takes({ protocol, port, endPort }: NetworkPolicyPort, packet: Packet, pod: Pod | undefined): boolean {
  if ((protocol ?? 'TCP').toLowerCase() !== packet.protocol) return false;
  if (port === undefined) return true;
  if (typeof port === 'number') return packet.port >= port && packet.port <= (endPort ?? port);
  const ports = pod?.spec?.containers.flatMap((container) => container.ports ?? []) ?? [];
  return ports.some(({ name, containerPort }) => name === port && containerPort === packet.port);
}
