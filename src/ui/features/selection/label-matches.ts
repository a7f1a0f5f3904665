/** Which selectors match a pod, which pods match a Service's selector, and which of them miss it narrowly. */
import type { Pod, Service } from '../../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../../model/api/object.ts';
import { type Labels, matches, type Requirement, selectorText } from '../../../model/api/selectors.ts';
import { groupBy } from '../../../model/lists.ts';
import { nearMiss } from '../../../model/network/near-miss.ts';
import { keyIn, keyOf, splitKey } from '../../../model/objects/keys.ts';
import { podTemplateOf } from '../../../model/objects/references.ts';
import { selectsLabels } from '../../../model/objects/relations.ts';
import { selectorIn } from '../../../model/objects/selector-in.ts';
import { podsBy } from '../../../model/pods/pod-groups.ts';
import { workloadKeyOf } from '../../../model/pods/workload-key.ts';
import { type ClusterState, objectsOf } from '../../../model/state/cluster-state.ts';
import { aroundName } from '../../../words/around-name.ts';
import { TEXT } from './labels-text.ts';

/** An object with its selector, or some pods with the labels that a selector asks about. */
export interface Match {
  readonly id: string;
  readonly kind: string;
  readonly name: string;
  /** The words that a language puts behind the name. */
  readonly after?: string;
  readonly isMatch: boolean;
  readonly terms: readonly Term[];
}

export interface Term {
  readonly words: string;
  readonly isMet: boolean;
}

/** The kinds that own pods through a selector. */
const CONTROLLERS = ['ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job', 'ReplicationController'];

/** The Services that select a pod or nearly do, and the controller that has it or has released it. */
export function selectorsFor(state: ClusterState, pod: Pod): Match[] {
  const { namespace, labels } = pod.metadata;
  const creator = creatorOf(state, pod);
  const keys = state.keysOfKind('Service').filter((key) => splitKey(key).namespace === namespace);
  const services = objectsOf<Service>(state, keys).filter(
    (service) => selectsLabels(service, labels) || isNear(service, pod, creator),
  );
  return [...services, ...(creator ? [creator] : [])].map((object) => {
    const terms = (selectorIn(object) ?? []).map((one) => ({
      words: selectorText([one]),
      isMet: matches([one], labels),
    }));
    const { kind, metadata } = object;
    return { id: keyIn(object), kind, name: metadata.name, isMatch: terms.every(({ isMet }) => isMet), terms };
  });
}

/** The pods that a Service selects, and then those that it nearly selects. Pods that are alike in this are counted. */
export function podsFor(state: ClusterState, service: Service): Match[] {
  const selector = selectorIn(service);
  if (selector === null) return [];
  const pods = [...podsBy(state, 'owner').values()]
    .flat()
    .filter(({ metadata }) => metadata.namespace === service.metadata.namespace && !metadata.deletionTimestamp);
  const alike = groupBy(pods, (pod) => {
    const { generateName, labels = {} } = pod.metadata;
    return [controllerOf(pod) ? workloadKeyOf(pod) : generateName, ...selector.map(({ key }) => labels[key])].join();
  });
  const groups = [...alike].map(([id, own]) => ({ id, own, isMatch: matches(selector, own[0].metadata.labels) }));
  const near = groups.filter(({ own: [pod], isMatch }) => !isMatch && isNear(service, pod, creatorOf(state, pod)));
  const related = [...groups.filter(({ isMatch }) => isMatch), ...near];
  // A selector that is far from every pod is compared with what there is to select.
  return (related.length > 0 ? related : groups).map(({ id, own, isMatch }) => {
    const [pod] = own;
    const terms = selector.map((one) => termOf(one, pod.metadata.labels));
    if (own.length === 1) return { id, kind: 'Pod', name: pod.metadata.name, isMatch, terms };
    const name = controllerOf(pod) ? splitKey(workloadKeyOf(pod)).name : '';
    const [kind, after] = aroundName((slot) => (name === '' ? TEXT.pods(own.length) : TEXT.podsOf(own.length, slot)));
    return { id, kind, name, after, isMatch, terms };
  });
}

/** What a pod has for one requirement. Where it lacks the key, it may have the value under another. */
function termOf(wanted: Requirement, labels: Labels = {}): Term {
  const all = Object.entries(labels);
  const label = all.find(([key]) => key === wanted.key) ?? all.find(([, value]) => wanted.values.includes(value));
  return { words: label?.join('=') ?? TEXT.lacks(wanted.key), isMet: matches([wanted], labels) };
}

/** A pod that its controller has released still has that controller's name as its `generateName`. */
function creatorOf(state: ClusterState, pod: Pod): KubernetesObject | undefined {
  const { namespace, generateName = '' } = pod.metadata;
  const { kind, name = generateName.slice(0, -1) } = controllerOf(pod) ?? {};
  const kinds = CONTROLLERS.filter((one) => kind === undefined || one === kind);
  return kinds.map((one) => state.object(keyOf(one, namespace, name))).find(Boolean);
}

/** The pod was created with labels that the Service selects, or the selector looks like a slip. */
function isNear(service: Service, pod: Pod, creator: KubernetesObject | undefined): boolean {
  if (creator && selectsLabels(service, podTemplateOf(creator)?.metadata?.labels)) return true;
  const { name } = splitKey(workloadKeyOf(pod));
  return creator?.kind !== 'Job' && nearMiss(service, name, pod.metadata.labels ?? {}) !== undefined;
}
