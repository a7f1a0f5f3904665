/** What NetworkPolicies let into and out of an app's workloads. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Pod, Service } from '../../model/api/generated/types.ts';
import { portsOf } from '../../model/api/service-pods.ts';
import { outsidersOf } from '../../model/apps/outsiders.ts';
import type { Exposure } from '../../model/drill/exposure.ts';
import { passes, policiesOf, rulesOf, rulingOn } from '../../model/network/network-policies.ts';
import { keyIn } from '../../model/objects/keys.ts';
import { selectsLabels } from '../../model/objects/relations.ts';
import { INTERNET, type Reach } from '../../model/pictures/reach.ts';

/** A pod without labels in a namespace that no policy has in mind. */
const STRANGER = { metadata: { namespace: 'kube-node-lease', labels: {} }, spec: { containers: [] } };

/** A workload with one of its pods, or with its template if it has none. */
export interface Member {
  readonly workload: string;
  readonly pod: Pod;
}

type GuardedTraffic = Pick<
  Exposure,
  | 'unprotected'
  | 'admitting'
  | 'allowed'
  | 'unconfined'
  | 'reachingInternet'
  | 'internetPorts'
  | 'outsiders'
  | 'onHostNetwork'
>;

const HTTPS_PORT = 443;

const workloadsOf = (members: readonly Member[]): string[] => members.map(({ workload }) => workload);

export function guardedTrafficOf(cluster: SimulatedCluster, members: readonly Member[]): GuardedTraffic {
  const isGuarded = ({ pod }: Member, direction: 'Ingress' | 'Egress'): boolean =>
    !pod.spec.hostNetwork && policiesOf(cluster, direction, pod).length > 0;
  const running = members.filter(({ pod }) => pod.metadata.uid !== undefined);
  const guarded = running.filter((member) => isGuarded(member, 'Ingress'));
  const pods = running.map(({ pod }) => pod);
  const outsiders = outsidersOf(cluster, pods);
  const about = { outsiders, from: pods.map(keyIn), to: [...guarded.map(({ pod }) => keyIn(pod)), INTERNET] };
  const reach = cluster.forPicture({ name: 'reach', about }) as Reach;
  const reaches = (from: string, { pod }: Member): boolean => Boolean(reach[from]?.[keyIn(pod)]?.open.length);
  const outward = running.flatMap(({ workload, pod }) => {
    const passage = reach[keyIn(pod)]?.[INTERNET];
    return passage?.egress.allowedBy ? { workload, ...passage } : [];
  });
  return {
    unprotected: workloadsOf(members.filter((member) => !isGuarded(member, 'Ingress'))),
    admitting: members
      .filter((member) => isGuarded(member, 'Ingress'))
      .map(({ workload, pod }) => ({ workload, ports: portsOpenToAll(cluster, pod) }))
      .filter(({ ports }) => ports.length > 0),
    allowed: guarded.map((callee) => ({
      workload: callee.workload,
      callers: workloadsOf(running.filter((caller) => caller !== callee && reaches(keyIn(caller.pod), callee))),
    })),
    unconfined: workloadsOf(members.filter((member) => !isGuarded(member, 'Egress'))),
    reachingInternet: outward.filter(({ open }) => open.includes(HTTPS_PORT)).map(({ workload }) => workload),
    internetPorts: outward
      .filter(({ closed }) => closed.length > 0)
      .map(({ workload, open }) => ({ workload, ports: open })),
    outsiders: outsiders.map(({ key, name }) => ({
      name,
      workloads: workloadsOf(guarded.filter((callee) => reaches(key, callee))),
    })),
    onHostNetwork: workloadsOf(members.filter(({ pod }) => pod.spec.hostNetwork)),
  };
}

function portsOpenToAll(cluster: SimulatedCluster, pod: Pod): number[] {
  const declared = pod.spec.containers.flatMap(({ ports = [] }) =>
    ports.map(({ containerPort: port, protocol }) => ({ port, protocol })),
  );
  const named = policiesOf(cluster, 'Ingress', pod).flatMap((policy) =>
    rulesOf(policy, 'Ingress').flatMap(({ ports }) => ports),
  );
  const served = (cluster.list('Service', pod.metadata.namespace) as Service[]).flatMap((service) =>
    selectsLabels(service, pod.metadata.labels) ? portsOf(service, pod) : [],
  );
  const open = [...declared, ...served, ...named].flatMap(({ port, protocol = 'TCP' }) => {
    if (typeof port !== 'number') return [];
    const isIn = ({ cidr, except }: { cidr: string; except?: readonly string[] }) => cidr === '0.0.0.0/0' && !except;
    const connection = { port, protocol: protocol.toLowerCase(), other: () => STRANGER, isIn };
    return passes(rulingOn(cluster, 'Ingress', pod, connection)) ? port : [];
  });
  return [...new Set(open)].sort((a, b) => a - b);
}
