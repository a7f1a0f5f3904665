import type { Deployment, EndpointSlice, Node, PersistentVolumeClaim, Pod } from '../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../model/api/object.ts';
import { selects } from '../../model/api/selectors.ts';
import { isSystemNamespace } from '../../model/keys.ts';
import type { Beat } from '../../model/story.ts';
import { percentNow } from '../../model/tallies.ts';
import type { SimulatedCluster } from '../index.ts';

/**
 * Takes the cluster from step to step, and lists every count or state that a step says and the cluster does not have. The
 * last step is shown until `endsAt`, so it has to hold then too. `look` may add what else is wrong at each of these moments.
 */
export function disagreements(
  cluster: SimulatedCluster,
  beats: readonly Beat[],
  endsAt = 0,
  look: (beat: Beat) => readonly Claim[] = () => [],
): string[] {
  const last = beats.at(-1);
  const moments = [...beats, ...(last && endsAt > last.to ? [{ ...last, to: endsAt }] : [])];
  return moments.flatMap((beat) => {
    cluster.advanceTo(beat.to);
    return [...claimsOf(beat, new Observer(cluster, beat)), ...look(beat)].flatMap(([said, found]) =>
      said === found ? [] : `${JSON.stringify(beat.fact)} says ${said}, but the cluster has ${found}`,
    );
  });
}

export type Claim = readonly [said: unknown, found: unknown];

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

  /** The user's Deployments and StatefulSets that have fewer ready pods than they ask for, or pods that are not ready. */
  get lacking(): string[] {
    const all = ['Deployment', 'StatefulSet'].flatMap((kind) => this.cluster.list(kind, 'default') as Deployment[]);
    return all.flatMap(({ metadata, spec }) => {
      const own = this.pods.filter(
        (pod) => pod.metadata.namespace === 'default' && selects(spec.selector, pod.metadata.labels),
      );
      return own.length >= (spec.replicas ?? 1) && own.every(isReady) ? [] : metadata.name;
    });
  }

  node(name: string): string | undefined {
    return statusOf(this.cluster.get('Node', null, name) as Node | undefined);
  }
}

function claimsOf({ fact, objects }: Beat, seen: Observer): readonly Claim[] {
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
    case 'copies-wanted':
      return seen.about<Deployment>('Deployment').map(({ spec }) => [fact.copies, spec.replicas]);
    case 'copies-changed':
      // "So far only the desired state has changed."
      return seen.about<Deployment>('Deployment').map(({ spec }) => [fact.now, spec.replicas]);
    case 'services-wanted':
      return fact.services.length > 1 ? [] : [[fact.ready, seen.behind(objects[0] ?? '')]];
    case 'node-closed': {
      const own = seen.pods.filter(
        ({ spec, metadata }) => spec.nodeName === fact.node && !isSystemNamespace(metadata.namespace ?? ''),
      );
      return [
        [true, seen.about<Node>('Node')[0]?.spec?.unschedulable],
        [true, own.length <= fact.pods],
      ];
    }
    case 'pods-deleted':
      return [
        [
          0,
          pods.filter(
            ({ metadata }) => !metadata.deletionTimestamp && controllerOf({ metadata } as Pod)?.kind !== 'StatefulSet',
          ).length,
        ],
      ];
    case 'pods-unplaced':
      return [[fact.pods, pods.filter(({ spec }) => !spec.nodeName).length]];
    case 'image-missing':
      return [[0, pods.filter(isReady).length]];
    case 'requests-fail':
      return fact.because === 'rejected'
        ? [[0, seen.behind(objects.find((key) => key.startsWith('Service/')) ?? '')]]
        : [];
    case 'requests-counted':
      return [[true, fact.unanswered === 0 || (fact.because ?? fact.status) !== undefined]];
    case 'calls-broken':
      return fact.because === 'no-pods'
        ? [[0, seen.behind(service ?? '')]]
        : [[fact.policy, seen.about('NetworkPolicy')[0]?.metadata.name]];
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
        [true, fact.others >= seen.lacking.filter((name) => name !== fact.app).length],
        [fact.ready, seen.readyOf(fact.app)],
        [0, fact.obstacle.because === 'missing' ? seen.about(fact.obstacle.kind ?? '').length : 0],
      ];
    case 'apps-ready': {
      const apps = ['Deployment', 'StatefulSet', 'DaemonSet', 'Gateway'].flatMap((kind) => seen.about(kind));
      const bare = pods.filter((pod) => controllerOf(pod) === undefined && pod.status?.phase !== 'Succeeded');
      const isMatch = fact.ready >= fact.wanted && !fact.hasTrouble;
      return [
        [fact.ready, [...apps, ...bare].reduce((sum, { metadata }) => sum + seen.readyOf(metadata.name), 0)],
        ['', isMatch ? seen.lacking.join() : ''],
      ];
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
