import type { Deployment, EndpointSlice, Node, Pod } from '../../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../../model/api/object.ts';
import { selects } from '../../../model/api/selectors.ts';
import { isSystemNamespace } from '../../../model/objects/keys.ts';
import { WORKLOAD_KINDS } from '../../../model/objects/kinds.ts';
import type { Beat } from '../../../model/protocol/story.ts';
import type { ComponentView } from '../../../model/views/components.ts';
import type { SimulatedCluster } from '../../index.ts';
import { componentView } from '../../observe/component-view.ts';

export type Claim = readonly [said: unknown, found: unknown];

/** For each kind of step, what its sentence says of the cluster. A kind that is missing here is a type error. */
export type Checks<Facts> = { readonly [Say in keyof Facts]: (fact: Facts[Say], seen: Observer) => readonly Claim[] };

/** For a sentence that counts, names and denies nothing that the cluster could contradict. */
export const claimsNothing = (): Claim[] => [];

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly reason?: string;
}

export const conditionIn = (object: KubernetesObject | undefined, type: string): Condition | undefined =>
  (object as { status?: { conditions?: Condition[] } } | undefined)?.status?.conditions?.find(
    (one) => one.type === type,
  );

export const statusOf = (object: Pod | Node | undefined): string | undefined => conditionIn(object, 'Ready')?.status;
export const isReady = (pod: Pod): boolean => statusOf(pod) === 'True';

/** Reads the cluster as a user would, with none of the story's own bookkeeping. */
export class Observer {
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

  /** Its pods, also those that are terminating. */
  get ownPods(): Pod[] {
    return this.about<Pod>('Pod');
  }

  /** The object that a sentence names. Names in these stories are the same in no two namespaces. */
  named<T extends KubernetesObject>(kind: string, name: string): T | undefined {
    return this.cluster.list(kind).find(({ metadata }) => metadata.name === name) as T | undefined;
  }

  exists(kind: string, name: string, is = true): Claim {
    return [`${kind} ${name}: ${is}`, `${kind} ${name}: ${this.named(kind, name) !== undefined}`];
  }

  workload(name: string): Deployment | undefined {
    return [...WORKLOAD_KINDS, 'Pod'].map((kind) => this.named<Deployment>(kind, name)).find(Boolean);
  }

  /** The ready endpoints of the Service of that name. */
  endpointsOf(name: string): number {
    return this.behind(`Service/${this.named('Service', name)?.metadata.namespace}/${name}`);
  }

  /** The user's pods on a node. */
  podsOn(node: string): Pod[] {
    return this.pods.filter(
      ({ spec, metadata }) => spec.nodeName === node && !isSystemNamespace(metadata.namespace ?? ''),
    );
  }

  taintsOf(node: string): readonly { readonly key: string; readonly effect: string }[] {
    return this.named<Node>('Node', node)?.spec?.taints ?? [];
  }

  process(address: string): ComponentView | undefined {
    return componentView(this.cluster.kernel, address);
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
