/** A cluster in the terms that a lesson's sentences use. */
import type { SimulatedCluster } from '../../engine/cluster.ts';
import { controllerOf, type KubernetesObject } from '../../model/api/object.ts';
import { keyOf } from '../../model/objects/keys.ts';
import { mainUsers } from '../../model/traffic/requests.ts';
import { unansweredOf } from '../../model/traffic/tallies.ts';
import { endpointsOf, hostsOf, podsOf } from '../../runs/steps/counting.ts';
import { fieldAt } from '../../runs/steps/fields.ts';
import { ownObjectsOf } from '../../runs/steps/own-objects.ts';
import type { Observation } from '../format/comparison.ts';

/** By an id that means the same in every run of a lesson. */
export type Observations = ReadonlyMap<string, Observation>;

const WITH_PODS = ['Deployment', 'StatefulSet', 'DaemonSet', 'Pod'];
const OF_CONTROL_PLANE = ['etcd', 'apiserver', 'scheduler', 'controller-manager'];
const OF_NODES = ['kubelet', 'containerd', 'kube-proxy'];

/** Failed requests are counted from `start` on, which is the same cluster at an earlier moment. */
export function observe(cluster: SimulatedCluster, start = cluster): Observations {
  return new Map([...ofObjects(cluster), ...ofMachines(cluster), ...ofUsers(cluster, start)]);
}

type Entry = readonly [id: string, observation: Observation];

function* ofObjects(cluster: SimulatedCluster): Generator<Entry> {
  const ready = ownersOfReadyPods(cluster);
  // How many pods an autoscaler wants depends on how long the reader has taken.
  const autoscaled = cluster.list('HorizontalPodAutoscaler').map((one) => {
    const [kind, name] = ['kind', 'name'].map((field) => String(fieldAt(one, `spec.scaleTargetRef.${field}`)));
    return keyOf(kind ?? '', one.metadata.namespace, name ?? '');
  });
  for (const [key, object] of ownObjectsOf(cluster)) {
    const { kind, metadata } = object;
    const { name = '', namespace } = metadata;
    const entry = (what: Observation['what'], value: number | string): Entry => [
      `${key} ${what}`,
      { what, kind, name, value },
    ];
    if (metadata.generateName) continue;
    yield entry('exists', 1);
    if (kind === 'Service' && autoscaled.length === 0)
      yield entry('endpoints', endpointsOf(cluster, name, { namespace }).length);
    if (!WITH_PODS.includes(kind)) continue;
    const image = fieldAt(object, `${kind === 'Pod' ? '' : 'spec.template.'}spec.containers.0.image`);
    yield entry('image', String(image));
    if (autoscaled.includes(key)) continue;
    const wanted = fieldAt(object, 'spec.replicas');
    if (typeof wanted === 'number') yield entry('wanted', wanted);
    yield entry('ready', ready.filter((uid) => uid === metadata.uid).length);
  }
}

/** For each ready pod on a machine with power, the uid of its workload, or its own. */
function ownersOfReadyPods(cluster: SimulatedCluster): (string | undefined)[] {
  const ownerOf = (object: KubernetesObject): string | undefined => controllerOf(object)?.uid ?? object.metadata.uid;
  const deployments = new Map(cluster.list('ReplicaSet').map((set) => [set.metadata.uid, ownerOf(set)]));
  return podsOf(cluster, 'all', { namespace: '*', are: 'ready' })
    .filter(({ spec }) => cluster.kernel.machines.get(spec?.nodeName ?? '')?.powered !== false)
    .map((pod) => deployments.get(ownerOf(pod)) ?? ownerOf(pod));
}

/** Nodes are counted, because chance decides which of them a pod gets. */
function* ofMachines(cluster: SimulatedCluster): Generator<Entry> {
  const off = [...cluster.kernel.machines.values()].filter(({ powered }) => !powered).map(({ name }) => name);
  const cordoned = cluster
    .list('Node')
    .flatMap((node) => (fieldAt(node, 'spec.unschedulable') ? node.metadata.name : []));
  yield ['nodesOff', { what: 'nodesOff', kind: 'Node', name: off.join(', '), value: off.length }];
  yield ['cordoned', { what: 'cordoned', kind: 'Node', name: cordoned.join(', '), value: cordoned.length }];
  for (const name of [...OF_CONTROL_PLANE, ...(off.length === 0 ? OF_NODES : [])])
    yield [name, { what: 'running', kind: '', name, value: hostsOf(cluster, name).length }];
}

function* ofUsers(cluster: SimulatedCluster, start: SimulatedCluster): Generator<Entry> {
  const users = mainUsers(cluster.users());
  if (!users?.isAsking || users.served === undefined) return;
  const { percent } = users.served;
  const value = { 100: 'all', 0: 'none' }[percent] ?? 'some';
  yield ['served', { what: 'served', kind: '', name: '', value }];
  const before = start.users().find(({ name, since }) => name === users.name && since === users.since);
  // Where the stop begins with an outage, the count only says how long the reader has taken.
  if (before?.served?.percent !== 100) return;
  const failed = Math.max(0, unansweredOf(users.total) - unansweredOf(before.total));
  yield ['failed', { what: 'failed', kind: '', name: '', value: failed }];
}
