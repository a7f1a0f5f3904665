/** Reads a pod's variables and files from its node. */
import type { Pod } from '../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../model/api/object.ts';
import { callsOfPod, hostsBeside, type PastCall, type PodCall } from '../../model/apps/needed-calls.ts';
import { addressesOfPod } from '../../model/apps/pod-addresses.ts';
import type { ContainerContents, PodContents } from '../../model/apps/pod-contents.ts';
import { splitKey } from '../../model/objects/keys.ts';
import type { ObjectStore } from '../../model/objects/object-store.ts';
import { remembered } from '../../model/objects/remembered.ts';
import { onceForEach } from '../../model/once-for-each.ts';
import { containersAt } from '../components/runtime/network.ts';
import { programsOf } from '../components/runtime/processes.ts';
import type { Container, ContainerdState } from '../components/runtime/state.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { outsideAddresses } from '../os/network/outside-names.ts';
import { networkOf } from './machine-network.ts';

const known = new WeakMap<Pod, { readonly basis: readonly unknown[]; readonly contents: PodContents }>();

/** It is the same object for as long as nothing in it changes. Undefined while none of the pod's containers runs. */
export function contentsOf(kernel: Kernel, pod: Pod): PodContents | undefined {
  const { nodeName = '' } = pod.spec;
  const runtime = kernel.machines.has(nodeName) ? networkOf(kernel, nodeName).runtime : undefined;
  const there = runtime && containersAt(runtime, pod.status?.podIP ?? '');
  const containers = there?.filter(({ podUid }) => podUid === pod.metadata.uid) ?? [];
  if (runtime === undefined || !containers.some(({ state }) => state === 'RUNNING')) return undefined;
  // Every request to the pod asks this, and `flatMap` would take three times as long.
  const basis: unknown[] = [];
  for (const container of containers) {
    basis.push(container.config, isNginx(container));
    for (const { hostPath } of container.config.mounts) basis.push(runtime.volumes.get(hostPath));
  }
  const before = known.get(pod);
  if (before?.basis.length === basis.length && before.basis.every((one, i) => one === basis[i])) return before.contents;
  const oldestFirst = containers.toSorted((one, other) => one.createdAt - other.createdAt);
  const contents = new Map(oldestFirst.map((one) => [one.config.name, contentsOfContainer(runtime, one)]));
  known.set(pod, { basis, contents });
  return contents;
}

const isNginx = (container: Container): boolean => programsOf(container).some(({ program }) => program.sites);

function contentsOfContainer({ volumes }: ContainerdState, container: Container): ContainerContents {
  const { config } = container;
  const mounts = config.mounts.flatMap(({ containerPath, hostPath, files, subPath }) => {
    // A subPath is never updated, and nginx reads its configuration only when it starts.
    const isLive = subPath === undefined && !isNginx(container);
    return files ? [[containerPath, { files: (isLive && volumes.get(hostPath)) || files, isLive }]] : [];
  });
  return {
    env: Object.fromEntries(config.envs.map(({ key, value }) => [key, value])),
    mounts: Object.fromEntries(mounts),
  };
}

const newReader = (contents?: PodContents) =>
  remembered((store, pod, owner: string) => {
    const { kind, namespace, name } = splitKey(owner);
    return addressesOfPod(store, pod, store.get(kind, namespace, name) ?? pod, contents);
  });

const readerOf = onceForEach((contents: PodContents) => newReader(contents));
const readSpec = newReader();

const isOutside = (name: string): boolean => outsideAddresses(name) !== undefined;

/**
 * The calls of a pod with these contents, or without them after a restart. `owner` is the key of its workload, which
 * has `made` those calls before.
 */
export function callsIn(
  store: ObjectStore,
  pod: Pod,
  owner: string,
  contents: PodContents | undefined,
  made: readonly PastCall[],
): PodCall[] {
  const addresses = (contents ? readerOf(contents) : readSpec)(store, pod, owner);
  const earlier = addresses.every(({ exists }) => exists) ? [] : callsOfEarlierRevisions(store, pod, owner);
  const unseen = earlier.filter(
    ({ setting, host }) => !made.some((one) => one.setting === setting && one.host === host),
  );
  return callsOfPod(store, pod, addresses, [...unseen, ...made], isOutside);
}

const revisionOf = (replicaSet: KubernetesObject | undefined): number =>
  Number(replicaSet?.metadata.annotations?.['deployment.kubernetes.io/revision']);

/** A Deployment's old ReplicaSets show which settings have led to a Service, even if no users came at that time. */
function callsOfEarlierRevisions(store: ObjectStore, pod: Pod, owner: string): PastCall[] {
  const { kind, namespace, name } = splitKey(owner);
  if (kind !== 'Deployment') return [];
  const own = revisionOf(store.get('ReplicaSet', namespace, controllerOf(pod)?.name ?? ''));
  const earlier = store
    .list('ReplicaSet', namespace)
    .filter((one) => controllerOf(one)?.name === name && revisionOf(one) < own);
  return earlier.flatMap((replicaSet) => {
    const addresses = readSpec(store, replicaSet, owner);
    return addresses.flatMap((address) => {
      const { setting, host, service, exists, rank } = address;
      return exists && rank === 'main' ? { setting, host, service, beside: hostsBeside(address, addresses) } : [];
    });
  });
}
