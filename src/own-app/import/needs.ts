/** What an app expects from its cluster, and the objects that stand in for it. */

import { parseImageReference, pullError, type SimulatedCluster } from '../../engine/cluster.ts';
import type { LabelSelector } from '../../model/api/generated/types.ts';
import { groupOf, type KubernetesObject } from '../../model/api/object.ts';
import { selects } from '../../model/api/selectors.ts';
import { type Fields, fieldsAt, listAt, stringsIn, valueAt } from '../../model/api/unvalidated.ts';
import type { Unconfirmed } from '../../model/apps/evidence.ts';
import type { Need } from '../../model/import/protocol.ts';
import { definition, OPEN } from '../../model/install-files/builders.ts';
import { distinct, groupBy } from '../../model/lists.ts';
import { PLACEHOLDER_VALUE } from '../../model/objects/assumed.ts';
import { podTemplateOf, type Reference, referencesOf } from '../../model/objects/references.ts';
import type { Act } from '../../model/protocol/act.ts';
import { sh } from '../../model/text/shell-word.ts';
import { IMAGES, keyOfImage } from '../shared/image-descriptions.ts';

/** The objects of the app, each with its namespace, and the cluster that is to get them. */
export interface App {
  readonly objects: readonly KubernetesObject[];
  readonly cluster: SimulatedCluster;
  readonly served: ReadonlyMap<string, boolean>;
  /** The missing dependency that would create a Secret, by the Secret's namespace and name. */
  readonly chartSecrets?: ReadonlyMap<string, string>;
}

export interface Assumption extends Omit<Need, 'isAssumed'> {
  readonly objects: readonly object[];
  readonly acts?: readonly Extract<Act, { act: 'patch' }>[];
  /** These change objects of the app, as soon as they exist. */
  readonly patches?: readonly Extract<Act, { act: 'patch' }>[];
  /** These follow the app. They only concern Orrery, so the equivalent commands leave them out. */
  readonly lastActs?: readonly Act[];
  /** The addresses in the source code that lead nowhere. */
  readonly stale?: readonly Unconfirmed[];
}

/** Those of the app and those of the cluster. */
export const allOf = ({ objects, cluster }: App, kind: string): KubernetesObject[] => [
  ...objects.filter((object) => object.kind === kind),
  ...cluster.list(kind),
];

/** What the app's objects of one kind name and nobody has, with the objects that name it. */
export function missing(app: App, kind: string): (Reference & { by: KubernetesObject[] })[] {
  const present = new Set(allOf(app, kind).map(({ metadata }) => `${metadata.namespace ?? ''}/${metadata.name}`));
  const found = new Map<string, Reference & { by: KubernetesObject[] }>();
  for (const object of app.objects)
    for (const reference of validReferences(object)) {
      const key = `${reference.namespace}/${reference.name}`;
      if (reference.kind !== kind || reference.isOptional || present.has(key)) continue;
      if (found.has(key)) found.get(key)?.by.push(object);
      else found.set(key, { ...reference, by: [object] });
    }
  return [...found.values()];
}

/** For a selector that nothing has validated yet. */
export const selectsPodsOf = (selector: unknown, workload: KubernetesObject): boolean =>
  selects(
    {
      matchLabels: fieldsAt(selector, 'matchLabels'),
      matchExpressions: listAt(selector, 'matchExpressions').map((one) => ({ ...one, values: [one.values].flat() })),
    } as LabelSelector,
    fieldsAt(workload, 'spec', 'template', 'metadata', 'labels') as Record<string, string>,
  );

/** Templates leave many fields null, which the API server drops. */
export const asStored = (object: KubernetesObject): KubernetesObject =>
  object.kind === 'CustomResourceDefinition'
    ? object
    : JSON.parse(JSON.stringify(object, (_, value) => value ?? undefined));

export function validReferences(object: KubernetesObject): readonly Reference[] {
  try {
    return referencesOf(asStored(object));
  } catch {
    // Its fields have the wrong types. The API server says which when it is applied.
    return [];
  }
}

export const podSpecOf = (object: KubernetesObject): Fields => fieldsAt(podTemplateOf(object), 'spec');

/** The Gateway API has an assumption of its own, which brings these. */
const OF_GATEWAY = /^gateway\.networking\.k8s\.io\/.*\/(Gateway|GatewayClass|HTTPRoute|ReferenceGrant)$/;

/** The app's custom resources that have no definition. A version that Kubernetes has removed is not among them. */
export function undefinedObjects({ objects, served }: App): KubernetesObject[] {
  const groupAndKind = (apiVersion: string, kind: unknown): string => `${groupOf(apiVersion)}/${kind}`;
  const known = new Set([
    ...[...served.keys()].map((one) => groupAndKind(one.replace(/\/\w+$/, ''), one.split('/').at(-1))),
    ...objects
      .filter(({ kind }) => kind === 'CustomResourceDefinition')
      .map((one) => `${valueAt(one, 'spec', 'group')}/${valueAt(one, 'spec', 'names', 'kind')}`),
  ]);
  const builtIn = new Set([...served.keys()].flatMap((one) => /^[^/]*\.k8s\.io(?=\/)/.exec(one) ?? []));
  return objects.filter(({ apiVersion, kind }) => {
    const group = groupOf(apiVersion);
    const isCustom = group.includes('.') && (!builtIn.has(group) || group.startsWith('gateway.'));
    return isCustom && !known.has(groupAndKind(apiVersion, kind));
  });
}

export function definitions(app: App): Assumption {
  const unknown = undefinedObjects(app).filter(({ apiVersion, kind }) => !OF_GATEWAY.test(`${apiVersion}/${kind}`));
  const byKind = groupBy(unknown, ({ apiVersion, kind }) => `${groupOf(apiVersion)}/${kind}`);
  const objects = [...byKind.values()].map((some) => {
    const { apiVersion, kind } = some[0] as KubernetesObject;
    const group = groupOf(apiVersion);
    const plural = `${kind
      .toLowerCase()
      .replace(/([^aeiou])y$/, '$1ie')
      .replace(/(s|x|ch|sh)$/, '$1e')}s`;
    const made = definition({
      group,
      kind,
      plural,
      spec: OPEN,
      isClusterScoped: isClusterScoped(apiVersion, kind),
      versions: distinct(some.map((one) => one.apiVersion.slice(group.length + 1))),
      ...(/\b(k8s|kubernetes)\.io$/.test(group) && { annotations: { 'api-approved.kubernetes.io': 'unapproved' } }),
    });
    for (const version of listAt(made, 'spec', 'versions')) version.schema = { openAPIV3Schema: OPEN };
    return made;
  });
  return { kind: 'definitions', names: distinct([...byKind.values()].flat().map(({ kind }) => kind)), objects };
}

/** Without its definition, any other custom resource is taken to belong to a namespace. */
const CLUSTER_SCOPED = [
  'ClusterExternalSecret.external-secrets.io',
  'ClusterIssuer.cert-manager.io',
  'ClusterPolicy.kyverno.io',
  'ClusterSecretStore.external-secrets.io',
  'GatewayClass.gateway.networking.k8s.io',
  'VolumeSnapshotClass.snapshot.storage.k8s.io',
];

export const isClusterScoped = (apiVersion: string, kind: string): boolean =>
  CLUSTER_SCOPED.includes(`${kind}.${groupOf(apiVersion)}`);

export const placeholders = (kind: string, keys: readonly string[]): Record<string, Record<string, string>> => ({
  [kind === 'Secret' ? 'stringData' : 'data']: Object.fromEntries(keys.map((key) => [key, PLACEHOLDER_VALUE])),
});

/** The kinds of External Secrets, Sealed Secrets, cert-manager, trust-manager, the Secrets Store driver, Vault and 1Password. */
const MAKERS = [
  'ExternalSecret',
  'ClusterExternalSecret',
  'SealedSecret',
  'Certificate',
  'Bundle',
  'SecretProviderClass',
  'VaultStaticSecret',
  'VaultDynamicSecret',
  'OnePasswordItem',
];

/** The custom resources from which an operator would make the Secret or ConfigMap of this name. */
export const makersOf = ({ objects }: App, name: string): KubernetesObject[] =>
  objects
    .filter((one) => MAKERS.includes(one.kind))
    .filter((one) => one.metadata.name === name || stringsIn(valueAt(one, 'spec')).includes(name));

/** The keys of Secrets and ConfigMaps that a pod's variables and volumes require. */
export function keysNamedIn(spec: unknown): NamedKey[] {
  const keys: NamedKey[] = [];
  const visit = (value: unknown, field: string): void => {
    if (typeof value !== 'object' || value === null) return;
    if (/^(secret|configMap)(KeyRef)?$/.test(field)) keys.push(...keysOfSource(value as Fields, field));
    else if (Array.isArray(value)) for (const item of value) visit(item, '');
    else for (const name in value) visit((value as Fields)[name], name);
  };
  visit(spec, '');
  return keys;
}

interface NamedKey {
  readonly kind: string;
  readonly name: string;
  readonly key: string;
}

function keysOfSource(fields: Fields, field: string): NamedKey[] {
  const kind = field.startsWith('secret') ? 'Secret' : 'ConfigMap';
  const name = String(fields.secretName ?? fields.name);
  return fields.optional
    ? []
    : [fields, ...listAt(fields, 'items')].flatMap(({ key }) => (key ? { kind, name, key: String(key) } : []));
}

export function accounts(app: App): Assumption {
  const wanted = missing(app, 'ServiceAccount').filter(({ name }) => name !== 'default');
  return {
    kind: 'ServiceAccount',
    names: distinct(wanted.map(({ name }) => name)),
    objects: wanted.map(({ kind, name, namespace }) => ({ apiVersion: 'v1', kind, metadata: { name, namespace } })),
  };
}

export function priorities(app: App): Assumption {
  const names = missing(app, 'PriorityClass').map(({ name }) => name);
  const kind = 'PriorityClass';
  const objects = names.map((name) => ({ apiVersion: 'scheduling.k8s.io/v1', kind, metadata: { name }, value: 0 }));
  return { kind, names, objects };
}

/** Images that a pipeline would build: their repository is in no registry. A wrong tag of a known image stays wrong. */
export function images(app: App): Assumption {
  const name = IMAGES;
  const isUnpublished = (image: string): boolean => {
    const parsed = parseImageReference(image);
    return parsed.ok && pullError(parsed.reference)?.code === 'Unknown';
  };
  const byNamespace = new Map<string, string[]>();
  for (const object of app.objects) {
    const { namespace = '' } = object.metadata;
    const own = ['initContainers', 'containers'].flatMap((list) => listAt(podSpecOf(object), list));
    const unpublished = own.map(({ image }) => String(image ?? '')).filter(isUnpublished);
    if (unpublished.length > 0) byNamespace.set(namespace, [...(byNamespace.get(namespace) ?? []), ...unpublished]);
  }
  const wanted = [...byNamespace].flatMap(([namespace, all]) => {
    // An app that describes its images knows best.
    if (app.objects.some(({ metadata }) => metadata.name === name && metadata.namespace === namespace)) return [];
    const data = fieldsAt(app.cluster.get('ConfigMap', namespace, name), 'data');
    const described = Object.values(data).map((text) => /\bimage"?: *["']?([^\s"',}]+)/.exec(String(text))?.[1]);
    const names = distinct(all).filter((image) => !described.some((one) => [image, image.split(':')[0]].includes(one)));
    const added = names.map((image) => [keyOfImage(image), `image: ${image}\ninherit: true\n`]);
    const object = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name, namespace },
      data: { ...data, ...Object.fromEntries(added) },
    };
    return names.length > 0 ? { names, object } : [];
  });
  return {
    kind: 'images',
    names: distinct(wanted.flatMap(({ names }) => names)),
    objects: wanted.map(({ object }) => object),
  };
}

/** Labels that pods ask for and no node has. A key with several values is shared out among the workers. */
export function nodeLabels({ objects, cluster }: App): Assumption {
  const nodes = cluster.list('Node');
  const workers = nodes.filter((node) => listAt(node, 'spec', 'taints').length === 0);
  const affinity = ['affinity', 'nodeAffinity', 'requiredDuringSchedulingIgnoredDuringExecution', 'nodeSelectorTerms'];
  const pairs = objects.map(podSpecOf).flatMap((spec) => [
    ...Object.entries(fieldsAt(spec, 'nodeSelector')),
    ...listAt(listAt(spec, ...affinity)[0], 'matchExpressions')
      .filter(({ operator }) => operator === 'In' || operator === 'Exists')
      .map(({ key, values }) => [String(key), [values].flat()[0] ?? 'true'] as const),
  ]);
  const unknown = pairs.filter(([key]) => !nodes.some(({ metadata }) => metadata.labels?.[key] !== undefined));
  const valuesOf = (key: string): string[] =>
    distinct(unknown.flatMap(([one, value]) => (one === key ? String(value) : [])));
  const keys = distinct(unknown.map(([key]) => key));
  const acts = workers.map(({ metadata: { name } }, i) => {
    const labels = keys.map((key) => [key, valuesOf(key)[i % valuesOf(key).length]]);
    const line = sh`kubectl label node ${name} ${labels.map((pair) => pair.join('='))}`;
    const patch = { metadata: { labels: Object.fromEntries(labels) } };
    return { act: 'patch', ref: { kind: 'Node', name }, type: 'merge', patch, line } as const;
  });
  return { kind: 'labels', names: distinct(unknown.map((pair) => pair.join('='))), objects: [], acts };
}
