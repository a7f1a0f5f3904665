/** NetworkPolicies that may cut calls which no request follows, because nothing shows them or they leave the cluster. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Service } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import type { Template } from '../../model/api/pod-template.ts';
import type { AppMap } from '../../model/apps/app-map.ts';
import { softwareIn } from '../../model/apps/app-roles.ts';
import { blockOf, blockTo, templateIn } from '../../model/apps/blocked-calls.ts';
import type { Unconfirmed } from '../../model/apps/evidence.ts';
import { isDataRole } from '../../model/apps/known-images.ts';
import { policiesAgainst, policiesOf, rulesOf } from '../../model/network/network-policies.ts';
import { keyIn, splitKey } from '../../model/objects/keys.ts';
import { CLUSTER_DNS } from './traffic.ts';
import { objectAt } from './workloads.ts';

export function isolatedIn(cluster: SimulatedCluster, map: AppMap): Unconfirmed[] {
  if (cluster.list('NetworkPolicy').length === 0) return [];
  return map.workloads.flatMap((workload) => {
    const pod = templateIn(workload);
    if (pod === undefined || pod.spec?.hostNetwork) return [];
    return [...ofUnknownCalls(cluster, map, workload, pod), ...ofOutsideCalls(cluster, map, workload, pod)];
  });
}

/** A well-known database calls nobody, unless its settings say so. */
function ofUnknownCalls(
  cluster: SimulatedCluster,
  { behind, calls }: AppMap,
  workload: KubernetesObject,
  pod: Template,
): Unconfirmed[] {
  const object = keyIn(workload);
  const isDatabase = pod.spec?.containers.every((one) => isDataRole(softwareIn(workload, one)?.role));
  if (isDatabase || calls.some(({ from }) => from === object)) return [];
  const others = [...behind].flatMap(([key, callees]) =>
    callees.length === 0 || callees.includes(workload) ? [] : key,
  );
  const blocked = others.flatMap((key) => {
    const block = blockTo(cluster, workload, objectAt(cluster, key) as Service);
    return block ? { key, policy: splitKey(block.policy).name } : [];
  });
  const name = `isolated/${workload.metadata.name}`;
  if (blocked[0]) {
    const what = blocked.map(({ key }) => splitKey(key).name).join(', ');
    const field = [...new Set(blocked.map(({ policy }) => policy))].join(', ');
    return [{ question: 'isolated', name, found: { say: 'isolated', object, what, field } }];
  }
  const policies = policiesOf(cluster, 'Egress', pod);
  const rules = policies.flatMap((policy) => rulesOf(policy, 'Egress'));
  const isFree = rules.some(({ peers, ports }) => peers.length + ports.length === 0);
  if (policies.length === 0 || isFree) return [];
  const field = policies.map(({ metadata }) => metadata.name).join(', ');
  return [{ question: 'isolated', name, found: { say: 'isolated', object, field } }];
}

/** The address behind a name is not known, so any `ipBlock` may have it. */
function ofOutsideCalls(
  cluster: SimulatedCluster,
  { outside }: AppMap,
  workload: KubernetesObject,
  pod: Template,
): Unconfirmed[] {
  const object = keyIn(workload);
  const dns = objectAt<Service>(cluster, CLUSTER_DNS);
  return outside
    .filter(({ from }) => from === object)
    .flatMap(({ host, port = 443 }): Unconfirmed | [] => {
      const connection = { port, protocol: 'tcp', other: () => undefined, isIn: () => true };
      const lookup = /[a-z]/i.test(host) && dns ? blockOf(cluster, workload, undefined, dns, 53) : undefined;
      const field =
        policiesAgainst(cluster, 'Egress', pod, connection)?.[0] ?? (lookup && splitKey(lookup.policy).name);
      if (field === undefined) return [];
      const name = `isolated/${workload.metadata.name}:${host}`;
      return { question: 'isolated', name, found: { say: 'noWayOut', object, what: host, field } };
    });
}
