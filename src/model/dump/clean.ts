/** Turns the output of `kubectl get -o yaml` back into manifests. */

import { goYaml } from '../api/go-yaml.ts';
import type { KubernetesObject } from '../api/object.ts';
import { keyIn, keyOf } from '../keys.ts';
import { type Reference, referencesOf } from '../references.ts';
import { isDumped } from './dumped.ts';
import { stripped } from './fields.ts';
import { type WhyLeftOut, whyLeftOut } from './objects.ts';

export interface CleanedDump {
  readonly text: string;
  readonly kept: number;
  readonly leftOut: ReadonlyMap<WhyLeftOut, readonly KubernetesObject[]>;
  /** The names of the fields that were removed from the objects that stay. */
  readonly fields: readonly string[];
  /** Keys of Namespaces and ServiceAccounts that the dump needs and lacks. A name is all that they need. */
  readonly added: readonly string[];
  /** Keys of other objects that it needs and lacks. Their content cannot be known. */
  readonly missing: readonly string[];
}

/** Other objects cannot be created before these exist. */
const FIRST_KINDS = ['Namespace', 'CustomResourceDefinition', 'PriorityClass', 'StorageClass', 'ServiceAccount'];

/** Objects that were not read from a cluster stay as they are. `isInCluster` takes an object's key. */
export function cleanDump(objects: readonly KubernetesObject[], isInCluster: (key: string) => boolean): CleanedDump {
  const dump = new Map(objects.map((object) => [keyIn(object), object]));
  const leftOut = new Map<WhyLeftOut, KubernetesObject[]>();
  const staying: KubernetesObject[] = [];
  for (const object of objects) {
    const why = isDumped(object) ? whyLeftOut(object, dump) : undefined;
    if (why === undefined) staying.push(object);
    else if (leftOut.has(why)) leftOut.get(why)?.push(object);
    else leftOut.set(why, [object]);
  }
  const keys = new Set(staying.map(keyIn));
  const has = (key: string): boolean => keys.has(key) || isInCluster(key);
  const exists = (kind: string, name: unknown): boolean => has(keyOf(kind, '', String(name)));
  const fields = new Set<string>();
  const kept = staying.map((object) => (isDumped(object) ? stripped(object, exists, fields) : object));
  // Whatever the cluster has now, the text must also work in a new one.
  const lacking = [...new Map(kept.flatMap(neededBy).map((one) => [keyIn(one), one])).values()].filter(
    (one) => !(isOnlyAName(one) ? keys.has(keyIn(one)) : has(keyIn(one))),
  );
  const added = lacking.filter(isOnlyAName);
  const all = [...added, ...kept].sort((a, b) => rankOf(a) - rankOf(b));
  return {
    text: all.map((object) => goYaml(object, { sortKeys: false })).join('---\n'),
    kept: kept.length,
    leftOut,
    fields: [...fields],
    added: added.map(keyIn),
    missing: lacking.filter((one) => !isOnlyAName(one)).map(keyIn),
  };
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
