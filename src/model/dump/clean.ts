/** Turns objects that were saved from a cluster back into manifests. A dump with its pods or nodes is copied instead. */

import type { KubernetesObject } from '../api/object.ts';
import { isDumped } from '../api/unvalidated.ts';
import { keyIn, keyOf } from '../objects/keys.ts';
import { type Reference, referencesOf } from '../objects/references.ts';
import { stripped } from './fields.ts';
import { isMadeByCluster } from './objects.ts';

export interface CleanedDump {
  /** With the Namespaces and ServiceAccounts that they only name. */
  readonly objects: readonly KubernetesObject[];
  readonly leftOut: readonly KubernetesObject[];
}

/** Other objects cannot be created before these exist. */
export const FIRST_KINDS = ['Namespace', 'CustomResourceDefinition', 'PriorityClass', 'StorageClass', 'ServiceAccount'];

/** Objects that were not read from a cluster stay as they are. `isInCluster` takes an object's key. */
export function cleanDump(objects: readonly KubernetesObject[], isInCluster: (key: string) => boolean): CleanedDump {
  const dump = new Map(objects.map((object) => [keyIn(object), object]));
  const leftOut = new Set(objects.filter((object) => isDumped(object) && isMadeByCluster(object, dump)));
  const staying = objects.filter((object) => !leftOut.has(object));
  const keys = new Set(staying.map(keyIn));
  const has = (key: string): boolean => keys.has(key) || isInCluster(key);
  const exists = (kind: string, name: unknown): boolean => has(keyOf(kind, '', String(name)));
  const kept = staying.map((object) => (isDumped(object) ? stripped(object, exists) : object));
  const needed = new Map(kept.flatMap(neededBy).map((one) => [keyIn(one), one]));
  const added = [...needed.values()].filter((one) => isOnlyAName(one) && !keys.has(keyIn(one)));
  return { objects: [...added, ...kept].sort((a, b) => rankOf(a) - rankOf(b)), leftOut: [...leftOut] };
}

const rankOf = ({ kind }: KubernetesObject): number =>
  FIRST_KINDS.includes(kind) ? FIRST_KINDS.indexOf(kind) : FIRST_KINDS.length;

const isOnlyAName = ({ kind }: KubernetesObject): boolean => kind === 'Namespace' || kind === 'ServiceAccount';

/** The objects without which one does not work, each with nothing but its name. */
function neededBy(object: KubernetesObject): KubernetesObject[] {
  const { namespace } = object.metadata;
  const needed = validReferences(object).filter(({ type, isOptional }) => type === 'uses' && !isOptional);
  return [...(namespace ? [{ kind: 'Namespace', namespace: '', name: namespace }] : []), ...needed]
    .map((one) => ({
      apiVersion: 'v1',
      kind: one.kind,
      metadata: { name: one.name, ...(one.namespace && { namespace: one.namespace }) },
    }))
    .filter((one) => !(isOnlyAName(one) && one.metadata.name === 'default'));
}

function validReferences(object: KubernetesObject): readonly Reference[] {
  try {
    return referencesOf(object);
  } catch {
    // Its fields have the wrong types. The API server says which when it is applied.
    return [];
  }
}
