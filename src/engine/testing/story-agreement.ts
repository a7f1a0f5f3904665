import type { EndpointSlice, Node, PersistentVolumeClaim, Pod } from '../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../model/api/object.ts';
import type { Beat } from '../../model/story.ts';
import { percentNow } from '../../model/tallies.ts';
import type { SimulatedCluster } from '../index.ts';

/** Takes the cluster from step to step, and lists every count or state that a step says and the cluster does not have. */
export function disagreements(cluster: SimulatedCluster, beats: readonly Beat[]): string[] {
  return beats.flatMap((beat) => {
    cluster.advanceTo(beat.to);
    return claimsOf(beat, new Observer(cluster, beat)).flatMap(([said, found]) =>
      said === found ? [] : `${JSON.stringify(beat.fact)} says ${said}, but the cluster has ${found}`,
    );
  });
}

const statusOf = (object: Pod | Node | undefined): string | undefined =>
  (object?.status?.conditions as { type: string; status: string }[] | undefined)?.find(({ type }) => type === 'Ready')
    ?.status;
const isReady = (pod: Pod): boolean => statusOf(pod) === 'True';

/** Reads the cluster as a user would, with none of the story's own bookkeeping. */
class Observer {
  readonly cluster: SimulatedCluster;
  readonly beat: Beat;
  readonly pods: readonly Pod[];

  constructor(cluster: SimulatedCluster, beat: Beat) {
    this.cluster = cluster;
    this.beat = beat;
    this.pods = (cluster.list('Pod') as Pod[]).filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  }

  /** The objects of a kind that the step says it is about. */
  about<T extends KubernetesObject>(kind: string): T[] {
    return this.beat.objects.flatMap((key) => {
      const [ofKind, namespace, name = ''] = key.split('/');
      return (ofKind === kind && (this.cluster.get(kind, namespace || null, name) as T)) || [];
    });
  }

  ofSet(set: string): Pod[] {
    return this.pods.filter((pod) => controllerOf(pod)?.name === set);
  }

  readyOf(app: string): number {
    const namespace = this.beat.objects.find((key) => key.endsWith(`/${app}`))?.split('/')[1] ?? '';
    const names = [app];
    // A Gateway owns the Deployment of its proxy.
    for (const kind of ['Deployment', 'ReplicaSet']) {
      const owned = this.cluster.list(kind, namespace).filter((one) => names.includes(controllerOf(one)?.name ?? ''));
      names.push(...owned.map(({ metadata }) => metadata.name));
    }
    const isOfApp = (pod: Pod): boolean => names.includes(controllerOf(pod)?.name ?? pod.metadata.name);
    return this.pods.filter((pod) => pod.metadata.namespace === namespace && isOfApp(pod) && isReady(pod)).length;
  }

  behind(service: string): number {
    const [, namespace, name] = service.split('/');
    return (this.cluster.list('EndpointSlice', namespace) as EndpointSlice[])
      .filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name)
      .flatMap(({ endpoints }) => endpoints ?? [])
      .filter(({ conditions }) => conditions?.ready).length;
  }

  node(name: string): string | undefined {
    return statusOf(this.cluster.get('Node', null, name) as Node | undefined);
  }
}

function claimsOf({ fact, objects }: Beat, seen: Observer): readonly (readonly [said: unknown, found: unknown])[] {
  const pods = seen.about<Pod>('Pod');
  const service = objects.find(
    (key) => key.startsWith('Service/') && 'service' in fact && key.endsWith(`/${fact.service}`),
  );
  switch (fact.say) {
    case 'pods-made':
      return [
        [fact.pods, pods.length],
        [fact.placed, pods.filter(({ spec }) => spec.nodeName).length],
      ];
    case 'apps-pods-made':
      return [[fact.pods, pods.length]];
    case 'pods-placed':
      return fact.nodes.map(({ node, pods: count }) => [
        count,
        pods.filter(({ spec }) => spec.nodeName === node).length,
      ]);
    case 'pods-ready':
    case 'rollout-stuck':
      return [[fact.ready, seen.readyOf(fact.app)]];
    case 'members-ready':
      return [[fact.copies, seen.readyOf(fact.app)]];
    case 'app-stuck':
      return [
        [fact.ready, seen.readyOf(fact.app)],
        [0, fact.obstacle.because === 'missing' ? seen.about(fact.obstacle.kind ?? '').length : 0],
      ];
    case 'apps-ready': {
      const apps = ['Deployment', 'StatefulSet', 'DaemonSet', 'Gateway'].flatMap((kind) => seen.about(kind));
      const bare = pods.filter((pod) => controllerOf(pod) === undefined && pod.status?.phase !== 'Succeeded');
      return [[fact.ready, [...apps, ...bare].reduce((sum, { metadata }) => sum + seen.readyOf(metadata.name), 0)]];
    }
    case 'pods-leaving':
      return [[fact.left, seen.readyOf(fact.app)]];
    case 'pods-unready':
      return [[0, pods.filter(isReady).length]];
    case 'pods-gone':
      return [[0, pods.length]];
    case 'rollout-pods-made':
      return [[fact.old, seen.ofSet(fact.oldSet).length]];
    case 'rollout-done':
      return [
        [fact.ready, seen.ofSet(fact.set).filter(isReady).length],
        [0, seen.ofSet(fact.oldSet).length],
      ];
    case 'claim-bound':
      return seen.about<PersistentVolumeClaim>('PersistentVolumeClaim').map(({ status }) => ['Bound', status?.phase]);
    case 'rules-written':
      return [[fact.ready, seen.behind(service ?? '')]];
    case 'requests-answered':
      return fact.service === undefined ? [] : [[fact.pods, seen.behind(fact.service)]];
    case 'requests-healed':
      return seen.cluster.users().map(({ seconds, isAsking }) => [100, isAsking ? (percentNow(seconds) ?? 100) : 100]);
    case 'nodes-silent':
      return fact.nodes.map((node) => ['Unknown', seen.node(node)]);
    case 'nodes-back':
    case 'nodes-ready':
      return fact.nodes.map((node) => ['True', seen.node(node)]);
    case 'eviction-refused':
    case 'drain-blocked':
      return [[fact.budget, seen.about('PodDisruptionBudget')[0]?.metadata.name]];
    default:
      return [];
  }
}
