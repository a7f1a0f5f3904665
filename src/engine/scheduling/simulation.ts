import type { Node, Pod } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { podKeyOf, SchedulerCache } from './cache.ts';
import { makeProfiles, type Profile } from './config.ts';
import { nodeAllocatable, podRequests } from './requests.ts';
import { trialOf } from './trial.ts';

/** Milli-CPUs and bytes. */
export type Amounts = Readonly<Record<'cpu' | 'memory', number>>;

/**
 * A cluster on paper, in which the scheduler's default filters say where a pod fits. Cluster Autoscaler uses the
 * scheduler's code as a library, and so does its model. Source: cluster-autoscaler/simulator/clustersnapshot
 */
export class Simulation {
  private readonly cache = new SchedulerCache();
  private readonly profile: Profile;

  /** `storage` has the claims, volumes and storage classes. */
  constructor(namespaces: Iterable<KubernetesObject>, storage: Iterable<KubernetesObject>, version?: string) {
    this.profile = makeProfiles({}, version)[0] as Profile;
    for (const { metadata } of namespaces) this.cache.groups.setNamespace(metadata.name, metadata.labels ?? {});
    for (const object of storage) this.cache.storage.set(object);
  }

  addNode(node: Node): void {
    this.cache.setNode(node);
  }

  /** Its pods go with it. */
  removeNode(name: string): void {
    for (const pod of this.podsOn(name)) this.remove(pod);
    this.cache.removeNode(name);
  }

  /** Moves the pod, if it is on another node. */
  place(pod: Pod, node: string): void {
    this.remove(pod);
    this.cache.assume(pod, node);
  }

  remove(pod: Pod): void {
    this.cache.removePod(podKeyOf(pod));
  }

  podsOn(node: string): Pod[] {
    return Array.from(this.cache.placedPodsOn(node), ({ pod }) => pod);
  }

  /** Why a pod that is on no node does not fit on this one, in the scheduler's words. It is empty if the pod fits. */
  refusals(pod: Pod, node: string): readonly string[] {
    const { cache, profile } = this;
    const unbound = pod.spec.nodeName ? { ...pod, spec: { ...pod.spec, nodeName: undefined } } : pod;
    const trial = trialOf({ cache, pod: unbound, shape: cache.shapes.of(unbound) }, profile);
    return trial(cache.slotOf(node) as number)?.reasons ?? [];
  }

  /** Places the pod on the first of these nodes that has room, and says whether there is one. */
  placeOnAny(pod: Pod, nodes: readonly string[]): boolean {
    const node = nodes.find((name) => this.refusals(pod, name).length === 0);
    if (node !== undefined) this.place(pod, node);
    return node !== undefined;
  }
}

export function requestedBy(pods: readonly Pod[]): Amounts {
  const sum = { cpu: 0, memory: 0 };
  for (const { spec } of pods) {
    const { cpu, memory } = podRequests(spec).actual;
    sum.cpu += cpu;
    sum.memory += memory;
  }
  return sum;
}

export const allocatableOf = (node: Node): Amounts => nodeAllocatable(node.status?.allocatable);
