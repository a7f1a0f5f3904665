/** Which lines of a manifest have made which objects. */
import { controllerOf, type KubernetesObject } from '../../../model/api/object.ts';
import type { ManifestOutline } from '../../../model/channel/query.ts';
import { keyOf } from '../../../model/objects/keys.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';

type Objects = Pick<ClusterState, 'object' | 'ownedBy'>;

/** From 1. The last object goes on to the end of the text. */
export interface LineRange {
  readonly first: number;
  readonly last: number;
}

/** A manifest does not say whether its kind has namespaces, so an object has one of these two keys. */
const keysOf = ({ kind, metadata: { namespace, name } }: KubernetesObject): string[] => [
  keyOf(kind, namespace || 'default', name),
  keyOf(kind, '', name),
];

/** The keys of the object at a line, and of everything that it owns, directly or not. */
export function madeByLine(state: Objects, { objects, lines }: ManifestOutline, line: number): string[] {
  const object = objects[lines.findLastIndex((first) => first <= line)];
  const keys = new Set(object === undefined ? [] : keysOf(object));
  for (const key of keys) for (const owned of state.ownedBy(state.object(key)?.metadata.uid ?? '')) keys.add(owned);
  return [...keys];
}

/** The lines of an object, or else of its nearest owner that the text has. */
export function linesThatMade(state: Objects, { objects, lines }: ManifestOutline, key: string): LineRange | undefined {
  const chain = new Set([key]);
  for (const one of chain) {
    const index = objects.findLastIndex((object) => keysOf(object).includes(one));
    const first = lines[index];
    if (first !== undefined)
      return { first, last: Math.max(first, (lines[index + 1] ?? Number.POSITIVE_INFINITY) - 1) };
    const object = state.object(one);
    const owner = object && controllerOf(object);
    if (owner !== undefined) chain.add(keyOf(owner.kind, object?.metadata.namespace, owner.name));
  }
  return undefined;
}
