import type { OwnerReference } from '../../../../model/api/generated/types.ts';
import { groupOf, type KubernetesObject } from '../../../../model/api/object.ts';
import { kindOf } from '../../../api/kinds/index.ts';
import { collectionPath, qualifiedResource, type Resource } from '../../../api/resources.ts';
import { defineTable, type Table } from '../../../kernel/table.ts';
import type { ControllerContext } from '../controller.ts';
import { customResourcesIn } from '../custom-informers.ts';
import { COLLECTED, type InformerName } from '../informers.ts';

export const FOREGROUND = 'foregroundDeletion';
export const ORPHAN = 'orphan';

/** An object with owners. Its key is `<informer>|<namespace/name>`, as everywhere in the graph. */
export interface Dependent {
  readonly uid: string;
  readonly owners: readonly OwnerReference[];
}

export interface GarbageCollectorState {
  readonly dependents: Table<Dependent>;
  /** Uids of owners that are known to be gone; the oldest are forgotten first. */
  readonly gone: Table<true>;
}

const newDependents = defineTable<Dependent>('garbage-collector/dependents', {
  owner: ({ owners }) => (owners.length === 1 ? owners[0]?.uid : owners.map((owner) => owner.uid)),
});
const newGone = defineTable<true>('garbage-collector/gone');
const MAX_GONE = 500;

export function createState(): GarbageCollectorState {
  return { dependents: newDependents(), gone: newGone() };
}

export function noteGone(state: GarbageCollectorState, uid: string): void {
  state.gone.set(uid, true);
  if (state.gone.size > MAX_GONE) state.gone.delete(state.gone.firstKey() as string);
}

/** Whether an owner has a dependent that has to go before it may go in the foreground. */
export function isBlocked({ dependents }: GarbageCollectorState, uid: string): boolean {
  for (const id of dependents.keysBy('owner', uid))
    if (dependents.get(id)?.owners.some((owner) => owner.uid === uid && owner.blockOwnerDeletion)) return true;
  return false;
}

/** Whether an object goes in the foreground: it waits for its dependents. */
export function waitsForDependents(object: KubernetesObject | undefined): boolean {
  return (
    object?.metadata.deletionTimestamp !== undefined && (object.metadata.finalizers?.includes(FOREGROUND) ?? false)
  );
}

/** Owners that others keep a copy of. */
export const ALSO_KNOWN = ['namespaces', 'leases'] as const satisfies readonly InformerName[];
export const KNOWN: ReadonlySet<string> = new Set([...COLLECTED, ...ALSO_KNOWN]);

/** Where the owner of an object in a namespace is: its key in the graph if an informer knows its kind, and its path. */
export interface OwnerLocation {
  readonly id?: string;
  readonly path: string;
}

/** Undefined for a kind that is not served, and for a namespaced owner of an object without a namespace. */
export function placeOf(
  owner: OwnerReference,
  namespace: string | undefined,
  context: ControllerContext,
): OwnerLocation | undefined {
  const resource = resourceOf(owner, context);
  if (resource === undefined || (resource.namespaced && namespace === undefined)) return undefined;
  const key = resource.namespaced ? `${namespace}/${owner.name}` : owner.name;
  const path = `${collectionPath(resource, namespace)}/${owner.name}`;
  if (!kindOf(owner)) return { id: `${qualifiedResource(resource)}|${key}`, path };
  return KNOWN.has(resource.plural) ? { id: `${resource.plural}|${key}`, path } : { path };
}

/** The resource of an object or an owner, built in or custom. */
export function resourceOf(
  it: Pick<OwnerReference, 'apiVersion' | 'kind'>,
  context: ControllerContext,
): Resource | undefined {
  return (
    kindOf(it) ??
    customResourcesIn(context).find(({ group, kind }) => kind === it.kind && group === groupOf(it.apiVersion))
  );
}

/** Undefined also when its kind is no longer watched. */
export function objectAt(id: string, context: ControllerContext): KubernetesObject | undefined {
  const bar = id.indexOf('|');
  return context.store(id.slice(0, bar) as InformerName)?.get(id.slice(bar + 1));
}
