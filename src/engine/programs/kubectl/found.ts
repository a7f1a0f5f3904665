import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Run } from '../laptop/program.ts';
import { collectionOf, type Resource } from './discovery.ts';
import { Failure, failuresIn, joined, withoutFailures } from './failure.ts';
import { namedManifestEntries } from './files.ts';
import type { Kubectl } from './kubectl.ts';
import { type TargetOptions, targetsOf } from './targets.ts';

/** An object that a command line names, as the server has it. */
export interface Found {
  readonly resource: Resource;
  readonly namespace: string;
  readonly name: string;
  readonly object: KubernetesObject;
  /** The file that names it. */
  readonly source?: string;
  /** Only the beginning of its name was given. */
  readonly isByPrefix?: true;
}

export interface FoundObjects {
  readonly list: readonly Found[];
  /** The same, with a failure in the place of each that could not be found. */
  readonly entries: readonly (Found | Failure)[];
  readonly isSingle: boolean;
  /** What could not be found; the others are acted upon all the same. */
  readonly failure?: Failure;
}

export const pathOf = ({ resource, namespace, name }: Omit<Found, 'object'>): string =>
  `${collectionOf(resource, namespace)}/${name}`;

/** `pods/web`. */
export const objectName = ({ resource, name }: Pick<Found, 'resource' | 'name'>): string =>
  `${resource.plural}/${name}`;

interface ObjectList extends KubernetesObject {
  readonly items: readonly KubernetesObject[];
}

/** Reads every object that arguments, selectors or files name. */
export function* objectsFound(kubectl: Kubectl, args = kubectl.args, options: TargetOptions = {}): Run<FoundObjects> {
  const { flags } = kubectl;
  const list: (Found | Failure)[] = [];
  const look = function* (found: Omit<Found, 'object'>): Run<void> {
    try {
      list.push({ ...found, object: yield* kubectl.get(pathOf(found)) });
    } catch (error) {
      if (!(error instanceof Failure) || error.status === undefined) throw error;
      const alike = error.isNotFound && options.prefixes ? yield* beginningWith(kubectl, found) : [];
      list.push(...alike);
      if (alike.length === 0) list.push(error);
    }
  };
  if (flags.has('filename') || flags.has('kustomize')) {
    const manifests = yield* namedManifestEntries(kubectl);
    for (const one of manifests) {
      if (one instanceof Failure) {
        list.push(one);
        continue;
      }
      const { resource, namespace, object, written, source } = one;
      const place = { resource, namespace, name: object.metadata.name, source };
      if (flags.isOn('local')) list.push({ ...place, object: written });
      else yield* look(place);
    }
    return ended(list, manifests.length === 1);
  }
  const targets = yield* targetsOf(kubectl, args, options);
  for (const { resource, namespace, name } of targets.list) {
    if (name !== undefined) {
      yield* look({ resource, namespace, name });
      continue;
    }
    const listed = yield* listOf(kubectl, resource, namespace);
    if (listed instanceof Failure) {
      list.push(listed);
      continue;
    }
    const { items, apiVersion, kind } = listed;
    for (const item of items) {
      const object = item.kind === undefined ? { ...item, apiVersion, kind: kind.replace(/List$/, '') } : item;
      list.push({ resource, namespace: item.metadata.namespace ?? '', name: item.metadata.name, object });
    }
  }
  return ended(list, targets.isSingle);
}

/** The objects of one kind that the selectors pick. A refusal is returned, because the other kinds are still listed. */
export function* listOf(kubectl: Kubectl, resource: Resource, namespace: string): Run<ObjectList | Failure> {
  const labels = kubectl.flags.text('selector');
  const fields = kubectl.flags.text('field-selector');
  const query = { ...(labels !== '' && { labelSelector: labels }), ...(fields !== '' && { fieldSelector: fields }) };
  try {
    return yield* kubectl.get<ObjectList>(collectionOf(resource, namespace), query);
  } catch (error) {
    if (error instanceof Failure && error.status !== undefined) return error;
    throw error;
  }
}

/** `describe` takes the beginning of a name for all that have it. */
function* beginningWith(kubectl: Kubectl, { resource, namespace, name }: Omit<Found, 'object'>): Run<readonly Found[]> {
  const { items, apiVersion } = yield* kubectl.get<ObjectList>(collectionOf(resource, namespace));
  return items
    .filter(({ metadata }) => metadata.name.startsWith(name))
    .map((item) => ({
      resource,
      namespace,
      name: item.metadata.name,
      object: { ...item, apiVersion, kind: resource.kind },
      isByPrefix: true,
    }));
}

function ended(entries: readonly (Found | Failure)[], isSingle: boolean): FoundObjects {
  const failure = joined(failuresIn(entries));
  return { list: withoutFailures(entries), entries, isSingle, ...(failure && { failure }) };
}
