/** What the Labels view is about: one selector, and the pods of its namespace. */
import type { Deployment, EndpointSlice, Pod, Service } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import type { Labels } from '../../model/api/selectors.ts';
import { type ClusterState, objectsOf } from '../../model/cluster-state.ts';
import { isSystemKey } from '../../model/keys.ts';
import { podsBy } from '../../model/pod-groups.ts';
import { byAge, keyOfObject, oldestFirst } from '../apps.ts';
import type { Focus } from '../focus.ts';

export interface Selector {
  readonly key: string;
  readonly object: KubernetesObject;
  readonly labels: Labels;
}

export interface Subject {
  readonly selectors: readonly Selector[];
  readonly chosen: Selector | undefined;
  readonly slices: readonly EndpointSlice[];
  readonly pods: readonly Pod[];
}

const SELECTING = ['Service', 'Deployment', 'StatefulSet', 'DaemonSet'];

function selectorOf(object: KubernetesObject): Selector[] {
  const selector = (object as Deployment).spec?.selector;
  const labels =
    object.kind === 'Service'
      ? (object as Service).spec.selector
      : // Expressions cannot be drawn as labels.
        selector?.matchExpressions?.length
        ? undefined
        : selector?.matchLabels;
  return Object.keys(labels ?? {}).length === 0 ? [] : [{ key: keyOfObject(object), object, labels: labels ?? {} }];
}

export function subjectOf(state: ClusterState, { choices, selection }: Focus): Subject {
  const own = <T extends KubernetesObject>(kind: string): T[] =>
    objectsOf<T>(
      state,
      state.keysOfKind(kind).filter((key) => !isSystemKey(key)),
    ).sort(byAge);
  const selectors = SELECTING.flatMap((kind) => own(kind)).flatMap(selectorOf);
  const wanted = [choices?.selector, selection?.type === 'object' ? selection.key : undefined];
  const chosen = wanted.map((key) => selectors.find((one) => one.key === key)).find(Boolean) ?? selectors[0];
  const { namespace = 'default', name = '' } = chosen?.object.metadata ?? {};
  const groups = [...podsBy(state, 'owner')];
  const isHere = (pod: Pod | undefined): boolean => pod?.metadata.namespace === namespace;
  // The pods of a controller are all in its namespace.
  const inNamespace = ([owner, pods]: (typeof groups)[number]): (readonly Pod[])[] =>
    owner === '' ? [pods.filter(isHere)] : isHere(pods[0]) ? [pods] : [];
  return {
    selectors,
    chosen,
    slices: chosen?.object.kind === 'Service' ? objectsOf(state, state.slicesOfService(namespace, name)) : [],
    pods: oldestFirst(([] as Pod[]).concat(...groups.flatMap(inNamespace))),
  };
}
