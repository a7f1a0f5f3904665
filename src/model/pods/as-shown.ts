import type { EndpointSlice, Pod } from '../api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../api/object.ts';
import { hostOf } from '../machines/address.ts';
import { type HeldBack, heldAt, heldObjects, heldUsers } from '../protocol/held-back.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { overlay } from '../state/overlay.ts';
import type { ComponentView } from '../views/components.ts';
import { podsBy } from './pod-groups.ts';

/** The cluster as a picture shows it during a story: without the effects that are held back at this moment. */
export function asShown(state: ClusterState, heldBack: readonly HeldBack[] | undefined): ClusterState {
  const held = heldAt(heldBack, state.now);
  if (held.length === 0) return state;
  const objects = heldObjects(held);
  const lists = new Map<string, readonly string[]>();
  /** One of the state's indexes, in which the held objects are where they were before. */
  const listed = (id: string, keys: readonly string[], belongs: (object: KubernetesObject, key: string) => boolean) => {
    const known = lists.get(id);
    if (known !== undefined) return known;
    const added = [...objects].flatMap(([key, object]) => (object !== null && belongs(object, key) ? key : []));
    const list = [...keys.filter((key) => !objects.has(key)), ...added].sort();
    lists.set(id, list);
    return list;
  };
  const isOn = (node: string) => (object: KubernetesObject) =>
    object.kind === 'Pod' && ((object as Pod).spec.nodeName ?? '') === node;
  const { messages, lastWritten, podCounts } = state;
  const shown: ClusterState = overlay(state, {
    users: heldUsers(state.users, held),
    messages,
    lastWritten,
    podCounts,
    object: <T extends KubernetesObject>(key: string) =>
      objects.has(key) ? ((objects.get(key) ?? undefined) as T | undefined) : state.object<T>(key),
    kinds: () =>
      [...new Set([...state.kinds(), ...[...objects.keys()].map(kindOfKey)])].filter(
        (kind) => shown.keysOfKind(kind).length > 0,
      ),
    keysOfKind: (kind) => listed(`kind ${kind}`, state.keysOfKind(kind), (_, key) => kindOfKey(key) === kind),
    podsOnNode: (node) => listed(`node ${node}`, state.podsOnNode(node), isOn(node)),
    unboundPods: () => listed('unbound', state.unboundPods(), isOn('')),
    slicesOfService: (namespace, service) =>
      listed(`slices ${namespace}/${service}`, state.slicesOfService(namespace, service), (object) =>
        isSliceOf(object, namespace, service),
      ),
    ownedBy: (uid) => listed(`owner ${uid}`, state.ownedBy(uid), (object) => controllerOf(object)?.uid === uid),
    component: (address) => componentAsShown(state.component(address), address, held),
  });
  const groups = new Map<string, ReturnType<typeof podsBy>>();
  return {
    ...shown,
    podsBy: (by) => groups.get(by) ?? (groups.set(by, podsBy(shown, by)).get(by) as ReturnType<typeof podsBy>),
  };
}

const kindOfKey = (key: string): string => key.slice(0, key.indexOf('/'));

const isSliceOf = (object: KubernetesObject, namespace: string, service: string): object is EndpointSlice =>
  object.kind === 'EndpointSlice' &&
  object.metadata.namespace === namespace &&
  object.metadata.labels?.['kubernetes.io/service-name'] === service;

function componentAsShown(
  process: ComponentView | undefined,
  address: string,
  held: readonly HeldBack[],
): ComponentView | undefined {
  if (!process?.running) return process;
  const node = hostOf(address);
  if (process.component === 'machine') {
    const rules = held.filter((one) => one.of === 'rule').filter(({ nodes }) => nodes.includes(node));
    if (rules.length === 0) return process;
    const endpoints = { ...process.view.endpoints };
    for (const { service, shown } of rules.toReversed()) {
      if (shown === null) delete endpoints[service];
      else endpoints[service] = shown;
    }
    const packetFilterAt = Math.min(...rules.map(({ writtenAt }) => writtenAt));
    return { ...process, view: { ...process.view, endpoints, packetFilterAt } };
  }
  if (process.component !== 'kubelet') return process;
  const own = held.filter((one) => 'node' in one && one.node === node);
  if (own.length === 0) return process;
  // The runtime knows an image by its full name, and the kubelet by the one in the pod's spec.
  const pulls = process.view.pulls.filter(
    ({ image }) => !own.some((one) => one.of === 'pull' && one.image.includes(image)),
  );
  const pods = process.view.pods.map((pod) =>
    own.some((one) => one.of === 'start' && one.pod === pod.key) ? { ...pod, containers: [] } : pod,
  );
  return { ...process, view: { ...process.view, pulls, pods } };
}
