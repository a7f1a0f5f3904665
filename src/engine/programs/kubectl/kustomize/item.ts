import type { KubernetesObject } from '../../../../model/api/object.ts';
import { isObject } from '../../../api/patch/json.ts';
import { at } from '../describe/at.ts';

/** What tells the objects of a build apart. */
export interface Id {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly namespace: string;
}

/** An object on its way through bases and overlays. */
export interface Item {
  readonly object: KubernetesObject;
  /** What it was called before, oldest first. Overlays and references may use any of these. */
  readonly former: readonly Id[];
  readonly prefixes: readonly string[];
  readonly suffixes: readonly string[];
  /** Its name gets a hash of its content, at the very end. */
  readonly isHashed?: boolean;
}

export type Fields = Record<string, unknown>;

/** Kustomize does not ask the cluster. It takes every other kind to be namespaced, even newer built-in ones. */
const CLUSTER_SCOPED = new Set(
  `APIService CSIDriver CSINode CertificateSigningRequest ClusterRole ClusterRoleBinding ComponentStatus
  CustomResourceDefinition IngressClass MutatingWebhookConfiguration Namespace Node PersistentVolume PriorityClass
  RuntimeClass StorageClass ValidatingWebhookConfiguration VolumeAttachment`.split(/\s+/),
);

export const itemOf = (object: KubernetesObject): Item => ({ object, former: [], prefixes: [], suffixes: [] });

export const idOf = ({ apiVersion = '', kind, metadata }: KubernetesObject): Id => ({
  apiVersion: String(apiVersion),
  kind: String(kind),
  name: String(metadata?.name),
  namespace: String(metadata?.namespace ?? ''),
});

/** From the original one to the current one. */
export const idsOf = ({ former, object }: Item): Id[] => [...former, idOf(object)];

export const groupOf = ({ apiVersion }: Id): string => apiVersion.split('/').at(-2) ?? '';
export const versionOf = ({ apiVersion }: Id): string => apiVersion.split('/').at(-1) ?? '';
export const isBuiltIn = (id: Id): boolean => /^[^.]*$|\.k8s\.io$/.test(groupOf(id));
export const isClusterScoped = (id: Id): boolean => CLUSTER_SCOPED.has(id.kind) && isBuiltIn(id);

/** No namespace counts as `default`. */
export const namespaceOf = (id: Id): string => (isClusterScoped(id) ? '' : id.namespace || 'default');

/** The same text for two ids that mean the same object. */
export const keyOf = (id: Id): string => `${id.apiVersion} ${id.kind} ${namespaceOf(id)} ${id.name}`;

/** As errors name it: `Deployment.v1.apps/web.[noNs]`. */
export const idText = (id: Id): string =>
  `${id.kind}.${versionOf(id) || '[noVer]'}.${groupOf(id) || '[noGrp]'}/${id.name}.${id.namespace || '[noNs]'}`;

/** Those that have or once had this id. */
export const itemsWith = (items: readonly Item[], id: Id): Item[] =>
  items.filter((item) => idsOf(item).some((one) => one.name === id.name && keyOf(one) === keyOf(id)));

/** The first id that two of the items share. */
export function duplicateIn(items: readonly Item[]): Id | undefined {
  const seen = new Set<string>();
  return items.map(({ object }) => idOf(object)).find((id) => seen.size === seen.add(keyOf(id)).size);
}

/** The item with an object that may have another name or namespace. */
export const moved = (item: Item, object: KubernetesObject): Item => ({ ...item, object, former: idsOf(item) });

/** A copy with more entries in the map at a path, which is created if necessary. */
export function withPairs<Whole>(whole: Whole, path: string, pairs: object | undefined): Whole {
  if (pairs === undefined) return whole;
  const [field = '', ...rest] = path.split('.');
  return { ...whole, ...(path === '' ? pairs : { [field]: withPairs(at(whole, field), rest.join('.'), pairs) }) };
}

/** A copy in which every value at a path is changed. The path leads through lists, and nothing is created. */
export function changedAt<Whole>(whole: Whole, path: readonly string[], change: (value: never) => unknown): Whole {
  if (Array.isArray(whole)) return whole.map((one) => changedAt(one, path, change)) as Whole;
  const [field, ...rest] = path;
  if (field === undefined) return whole === null ? whole : (change(whole as never) as Whole);
  return isObject(whole) && Object.hasOwn(whole, field)
    ? { ...whole, [field]: changedAt(whole[field], rest, change) }
    : whole;
}
