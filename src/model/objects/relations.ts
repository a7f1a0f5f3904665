/** How objects are tied to each other, in both directions. */
import type { NetworkPolicy, PodDisruptionBudget, RoleBinding, Service } from '../api/generated/types.ts';
import type { KubernetesObject, ObjectRef } from '../api/object.ts';
import { type Labels, matchesAll, selects } from '../api/selectors.ts';
import { WORKLOAD_KINDS } from './kinds.ts';
import type { ObjectStore } from './object-store.ts';
import { isBuiltIn, podTemplateOf, type RelationType, referencesOf } from './references.ts';

export interface Relation {
  /** The object at the other end. */
  readonly ref: ObjectRef;
  readonly type: RelationType;
  /** The field that makes the relation: `ownerReferences`, `selector`, `envFrom`. */
  readonly field: string;
  /** False for an object that is named and does not exist. */
  readonly exists: boolean;
  readonly isOptional?: boolean;
}

export interface Relations {
  /** The relations that begin at the object: what it owns, selects, routes to, needs, scales or is granted. */
  readonly uses: readonly Relation[];
  /** Those that end at it. */
  readonly usedBy: readonly Relation[];
}

/** Whether an object's selector matches pods with these labels in its own namespace. */
export function selectsLabels(object: KubernetesObject, labels: Labels | undefined): boolean {
  if (!isBuiltIn(object)) return false;
  if (object.kind === 'PodDisruptionBudget') return selects((object as PodDisruptionBudget).spec?.selector, labels);
  if (object.kind === 'NetworkPolicy') return selects((object as NetworkPolicy).spec?.podSelector ?? {}, labels);
  if (object.kind !== 'Service') return false;
  const { selector = {}, type } = (object as Service).spec;
  return type !== 'ExternalName' && Object.keys(selector).length > 0 && matchesAll(selector, labels);
}

type Tie = Pick<Relation, 'type' | 'field' | 'isOptional'>;

/** `kinds` are all that the store may have. A cluster-scoped `ref` has no namespace. */
export function relations(store: ObjectStore, kinds: readonly string[], ref: ObjectRef): Relations {
  const { kind, namespace = '', name } = ref;
  const found = store.get(kind, namespace, name);
  // One that does not exist has no fields of its own, but others may still name it.
  const object = found ?? { apiVersion: 'missing.invalid/v1', kind, metadata: { namespace, name } };
  const uses: Relation[] = [];
  const usedBy: Relation[] = [];
  const uids = new Set<string | undefined>();
  for (const other of kinds.flatMap((one) => (one === 'Event' ? [] : store.list(one)))) {
    uids.add(other.metadata.uid);
    const relation = (tie: Tie): Relation => ({ ref: refOf(other.kind, other.metadata), ...tie, exists: true });
    uses.push(...tiesBetween(object, other).map(relation));
    usedBy.push(...tiesBetween(other, object).map(relation));
  }
  for (const { kind: named, namespace: where, name: called, ...tie } of referencesOf(object))
    if (store.get(named, where, called) === undefined)
      uses.push({ ref: refOf(named, { namespace: where, name: called }), ...tie, exists: false });
  for (const subject of serviceAccountsOf(object))
    if (store.get('ServiceAccount', subject.namespace, subject.name) === undefined)
      usedBy.push({ ref: refOf('ServiceAccount', subject), ...BOUND_BY, exists: false });
  for (const owner of object.metadata.ownerReferences ?? [])
    if (!uids.has(owner.uid))
      usedBy.push({ ref: refOf(owner.kind, { namespace, name: owner.name }), ...OWNS, exists: false });
  return { uses, usedBy };
}

const OWNS: Tie = { type: 'owns', field: 'ownerReferences' };
const BOUND_BY: Tie = { type: 'bound-by', field: 'subjects' };

const refOf = (kind: string, { namespace, name }: { namespace?: string; name: string }): ObjectRef =>
  namespace ? { kind, namespace, name } : { kind, name };

function tiesBetween(from: KubernetesObject, to: KubernetesObject): Tie[] {
  const ties: Tie[] = [];
  if (to.metadata.ownerReferences?.some(({ uid }) => uid === from.metadata.uid)) ties.push(OWNS);
  if (isSelectedBy(to, from))
    ties.push({ type: 'selects', field: from.kind === 'NetworkPolicy' ? 'podSelector' : 'selector' });
  if (from.kind === 'ServiceAccount' && serviceAccountsOf(to).some((subject) => isNamed(from, subject)))
    ties.push(BOUND_BY);
  for (const { kind, namespace, name, ...tie } of referencesOf(from))
    if (kind === to.kind && isNamed(to, { namespace, name })) ties.push(tie);
  return ties;
}

const isNamed = ({ metadata }: KubernetesObject, { namespace, name }: { namespace: string; name: string }): boolean =>
  metadata.name === name && (metadata.namespace ?? '') === namespace;

/** A ReplicaSet or a Job that another workload owns is left out: its owner stands for it. */
export function isSelectedBy(object: KubernetesObject, selector: KubernetesObject): boolean {
  const { kind, metadata } = object;
  if (metadata.namespace !== selector.metadata.namespace) return false;
  if (kind !== 'Pod' && metadata.ownerReferences?.some((owner) => WORKLOAD_KINDS.includes(owner.kind))) return false;
  const template = podTemplateOf(object);
  return template !== undefined && selectsLabels(selector, template.metadata?.labels);
}

function serviceAccountsOf(binding: KubernetesObject): { namespace: string; name: string }[] {
  if (!binding.apiVersion.startsWith('rbac.authorization.k8s.io/')) return [];
  return ((binding as RoleBinding).subjects ?? [])
    .filter(({ kind }) => kind === 'ServiceAccount')
    .map(({ namespace, name }) => ({ namespace: namespace || (binding.metadata.namespace ?? ''), name }));
}
