import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Run } from '../laptop/program.ts';
import { collectionOf, type Resource } from './discovery.ts';
import { Failure, joined } from './failure.ts';
import { namedManifestsOf } from './files.ts';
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
  const list: Found[] = [];
  const failures: Failure[] = [];
  const look = function* (found: Omit<Found, 'object'>): Run<void> {
    try {
      list.push({ ...found, object: yield* kubectl.get(pathOf(found)) });
    } catch (error) {
      if (!(error instanceof Failure) || error.status === undefined) throw error;
      const alike = error.isNotFound && options.prefixes ? yield* beginningWith(kubectl, found) : [];
      list.push(...alike);
      if (alike.length === 0) failures.push(error);
    }
  };
  if (flags.has('filename') || flags.has('kustomize')) {
    const manifests = yield* namedManifestsOf(kubectl);
    if (flags.isOn('local')) {
      const own = manifests.map(({ written, ...one }) => ({ ...one, object: written, name: written.metadata?.name }));
      return ended(own, own.length === 1, []);
    }
    for (const { resource, namespace, object, source } of manifests)
      yield* look({ resource, namespace, name: object.metadata.name, source });
    return ended(list, manifests.length === 1, failures);
  }
  const targets = yield* targetsOf(kubectl, args, options);
  for (const { resource, namespace, name } of targets.list) {
    if (name !== undefined) {
      yield* look({ resource, namespace, name });
      continue;
    }
    const [labels, fields] = [flags.text('selector'), flags.text('field-selector')];
    const query = { ...(labels !== '' && { labelSelector: labels }), ...(fields !== '' && { fieldSelector: fields }) };
    const { items, apiVersion, kind } = yield* kubectl.get<ObjectList>(collectionOf(resource, namespace), query);
    for (const item of items) {
      const object = item.kind === undefined ? { ...item, apiVersion, kind: kind.replace(/List$/, '') } : item;
      list.push({ resource, namespace: item.metadata.namespace ?? '', name: item.metadata.name, object });
    }
  }
  return ended(list, targets.isSingle, failures);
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

function ended(list: readonly Found[], isSingle: boolean, failures: readonly Failure[]): FoundObjects {
  const failure = joined(failures);
  return { list, isSingle, ...(failure && { failure }) };
}
