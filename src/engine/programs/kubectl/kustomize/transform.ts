import type { KubernetesObject } from '../../../../model/api/object.ts';
import { kindOf } from '../../../api/kinds/index.ts';
import { at } from '../describe/at.ts';
import type { Kustomization } from './kustomization.ts';

/** An object on its way through bases and overlays. */
export interface Item {
  readonly object: KubernetesObject;
  /** An overlay may call it by any name that it has had. */
  readonly names: readonly string[];
  /** Its name gets a hash of its content, at the very end. */
  readonly isHashed?: boolean;
}

type Fields = Record<string, unknown>;

const TEMPLATES = ['spec.template', 'spec.jobTemplate', 'spec.jobTemplate.spec.template'];
const KEEP_THEIR_NAMES = ['Namespace', 'CustomResourceDefinition', 'APIService'];

/** Fields that hold the name of another object, by its kind. */
const REFERENCES = Object.entries({
  ConfigMap: /^configMap(Ref|KeyRef)?\.name$/,
  PersistentVolume: /\.volumeName$/,
  PersistentVolumeClaim: /\.claimName$/,
  Secret: /^(secret(Ref|KeyRef)?|imagePullSecrets)\.name$|\.secretName$/,
  Service: /^service\.name$|\.serviceName$/,
  ServiceAccount: /\.serviceAccountName$/,
  StorageClass: /\.storageClassName$/,
});

/** What a kustomization says of all its objects: names, namespace, labels, replicas and images. */
export function transformed(items: readonly Item[], own: Kustomization): Item[] {
  const { namePrefix = '', nameSuffix = '', namespace } = own;
  const named = renamed(items, (name, { object }) =>
    KEEP_THEIR_NAMES.includes(object.kind) ? name : namePrefix + name + nameSuffix,
  );
  return named.map((item) => {
    let object = mapped(marked(item.object, own), (fields, parent) => {
      if (typeof fields.image === 'string' && /ontainers$/.test(parent)) fields.image = imageFor(fields.image, own);
      if (namespace && parent === 'subjects' && itemCalled(named, fields.kind, fields.name))
        fields.namespace = namespace;
    });
    if (namespace && object.kind === 'Namespace') object = withPairs(object, 'metadata', { name: namespace });
    else if (namespace && kindOf(object)?.namespaced !== false) object = withPairs(object, 'metadata', { namespace });
    const replicas = own.replicas?.find(({ name }) => item.names.includes(name))?.count;
    if (replicas !== undefined && /^(Deployment|Replica|StatefulSet)/.test(object.kind))
      object = withPairs(object, 'spec', { replicas });
    return { ...item, object };
  });
}

/** Gives objects other names; who refers to one of them follows. */
export function renamed(items: readonly Item[], nameFor: (name: string, item: Item) => string): Item[] {
  const named = items.map((item) => {
    const name = nameFor(item.object.metadata.name, item);
    return { ...item, object: withPairs(item.object, 'metadata', { name }), names: [...item.names, name] };
  });
  const follow = (fields: Fields, parent: string): void => {
    for (const [field, name] of Object.entries(fields)) {
      const kind =
        (field === 'name' && fields.kind) || REFERENCES.find(([, path]) => path.test(`${parent}.${field}`))?.[0];
      fields[field] = itemCalled(named, kind, name)?.object.metadata.name ?? name;
    }
  };
  return named.map((item) => ({ ...item, object: mapped(item.object, follow) }));
}

/** A copy with more entries in the map at a path. */
export function withPairs<Whole>(whole: Whole, path: string, pairs: object | undefined): Whole {
  if (pairs === undefined) return whole;
  const [field = '', ...rest] = path.split('.');
  return { ...whole, ...(path === '' ? pairs : { [field]: withPairs(at(whole, field), rest.join('.'), pairs) }) };
}

const itemCalled = (items: readonly Item[], kind: unknown, name: unknown): Item | undefined =>
  items.find(({ object, names }) => object.kind === kind && names.includes(name as string));

/** A copy, each of whose maps `change` has had in its hands. */
function mapped<Value>(value: Value, change: (fields: Fields, parent: string) => void, parent = ''): Value {
  if (Array.isArray(value)) return value.map((item) => mapped(item, change, parent)) as Value;
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.fromEntries(
    Object.entries(value).map(([field, inner]) => [field, mapped(inner, change, field)]),
  );
  change(fields, parent);
  return fields as Value;
}

function marked(object: KubernetesObject, own: Kustomization): KubernetesObject {
  const templates = TEMPLATES.filter((path) => at(object, path)).map((path) => `${path}.metadata`);
  const common = own.commonLabels ? [{ pairs: own.commonLabels, includeSelectors: true, includeTemplates: true }] : [];
  let result = object;
  for (const path of ['metadata', ...templates])
    result = withPairs(result, `${path}.annotations`, own.commonAnnotations);
  for (const { pairs, includeSelectors, includeTemplates } of [...(own.labels ?? []), ...common]) {
    const places = ['metadata', ...(includeSelectors || includeTemplates ? templates : [])];
    for (const path of places) result = withPairs(result, `${path}.labels`, pairs);
    for (const path of includeSelectors ? selectorsOf(object) : []) result = withPairs(result, path, pairs);
  }
  return result;
}

function selectorsOf(object: KubernetesObject): string[] {
  if (/^(Service|ReplicationController)$/.test(object.kind)) return ['spec.selector'];
  if (object.apiVersion === 'apps/v1') return ['spec.selector.matchLabels'];
  return ['spec.selector.matchLabels', 'spec.podSelector.matchLabels'].filter((path) => at(object, path));
}

function imageFor(image: string, { images = [] }: Kustomization): string {
  const [, name = '', version = ''] = /^(.*?)((?::[^:/@]+)?(?:@.+)?)$/.exec(image) ?? [];
  const { newName = name, newTag, digest } = images.find((entry) => entry.name === name) ?? {};
  return newName + ((newTag ? `:${newTag}` : '') + (digest ? `@${digest}` : '') || version);
}
