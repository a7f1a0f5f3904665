/** Makes the controllers of a copy recognise their pods, also where the dump lacks a link between the two. */

import { part } from '../../../engine/kernel/parts.ts';
import type {
  DaemonSet,
  Deployment,
  OwnerReference,
  Pod,
  PodTemplateSpec,
  StatefulSet,
} from '../../../model/api/generated/types.ts';
import { controllerOf, controllerReference, isBeingDeleted, type KubernetesObject } from '../../../model/api/object.ts';
import { groupBy } from '../../../model/lists.ts';
import { isBuiltIn } from '../../../model/objects/references.ts';
import { type Dump, fullNameOf } from './dump.ts';
import { COPIED_KINDS } from './select.ts';

const REVISION = 'controller-revision-hash';
const TEMPLATE_HASH = 'pod-template-hash';
const GENERATION = 'pod-template-generation';
const LABELS_OF_CONTROLLERS = [
  REVISION,
  GENERATION,
  'statefulset.kubernetes.io/pod-name',
  'apps.kubernetes.io/pod-index',
];

/** The pods of one controller, the newest first. */
type Siblings = readonly [Pod, ...Pod[]];

export function linkOwners(dump: Dump): void {
  const pods = dump
    .list<Pod>('Pod')
    .filter((pod) => controllerOf(pod)?.apiVersion === 'apps/v1')
    .sort((a, b) => (b.metadata.creationTimestamp ?? '').localeCompare(a.metadata.creationTimestamp ?? ''));
  const withCurrentSet = new Set(dump.list('ReplicaSet').map((set) => controllerOf(set)?.uid));
  for (const siblings of groupBy(pods, ownerKeyOf).values()) {
    const owner = controllerOf(siblings[0]) as OwnerReference;
    const set =
      dump.get(owner.kind, siblings[0].metadata.namespace, owner.name) ??
      rebuild(dump, owner, siblings, withCurrentSet);
    if (set?.kind === 'StatefulSet' || set?.kind === 'DaemonSet') addRevisions(dump, set as StatefulSet, siblings);
  }
  for (const object of dump.objects) if (object.metadata.ownerReferences) resolveOwners(dump, object);
}

export const ownerKeyOf = (pod: Pod): string =>
  `${controllerOf(pod)?.kind}/${pod.metadata.namespace}/${controllerOf(pod)?.name}`;

/** The garbage collector would delete an object whose owner is not there. It leaves those of custom resources alone. */
function resolveOwners(dump: Dump, object: KubernetesObject): void {
  const { namespace, ownerReferences: given = [] } = object.metadata;
  const ownerReferences = given.flatMap((reference) => {
    const { apiVersion, kind, name } = reference;
    if (!isBuiltIn({ ...object, apiVersion })) {
      if (object.kind === 'Pod') dump.note('owners', `${kind} ${namespace}/${name}`);
      return reference;
    }
    const owner = dump.get(kind, namespace, name) ?? dump.get(kind, '', name);
    if (owner === undefined && reference.controller && COPIED_KINDS.has(kind))
      dump.note('owners', `${kind} ${namespace}/${name}`);
    // Nodes and namespaces may have other UIDs in the copy.
    const isKept = owner !== undefined && (object.kind === 'Pod' || (kind !== 'Node' && kind !== 'Namespace'));
    return isKept ? { ...reference, uid: owner.metadata.uid as string } : [];
  });
  dump.replace({ ...object, metadata: { ...object.metadata, ownerReferences } });
}

const isActive = (pod: Pod): boolean => !isBeingDeleted(pod) && !/Succeeded|Failed/.test(pod.status?.phase ?? '');

function rebuild(
  dump: Dump,
  { apiVersion, kind, name, uid }: OwnerReference,
  pods: Siblings,
  withCurrentSet: Set<string | undefined>,
): KubernetesObject | undefined {
  const { namespace, labels: own = {} } = pods[0].metadata;
  const labels = Object.fromEntries(
    Object.entries(own).filter(
      ([key, value]) =>
        !LABELS_OF_CONTROLLERS.includes(key) && pods.every((pod) => pod.metadata.labels?.[key] === value),
    ),
  );
  let template = templateOf(pods[0], labels);
  const deployment =
    kind === 'ReplicaSet' ? dump.get<Deployment>('Deployment', namespace, name.replace(/-[^-]+$/, '')) : undefined;
  if (deployment && !withCurrentSet.has(deployment.metadata.uid)) {
    withCurrentSet.add(deployment.metadata.uid);
    const { metadata, spec } = deployment.spec.template;
    const hash = labels[TEMPLATE_HASH];
    template = {
      metadata: { ...metadata, labels: { ...metadata?.labels, ...(hash && { [TEMPLATE_HASH]: hash }) } },
      spec,
    };
  }
  const matchLabels = template.metadata?.labels;
  const spec = {
    selector: { matchLabels },
    template,
    ...(kind === 'ReplicaSet' && { replicas: pods.filter(isActive).length }),
    ...(kind === 'StatefulSet' && statefulSpecOf(pods, template)),
    ...(kind === 'DaemonSet' && daemonSpecOf(pods, template)),
  };
  const ownerReferences = deployment ? [controllerReference(deployment)] : [];
  const metadata = { name, namespace, uid, labels: matchLabels, generation: 1, ownerReferences };
  const set = dump.add({ apiVersion, kind, metadata, spec });
  if (set && !deployment) dump.note('controllers', `${kind} ${fullNameOf(set)}`);
  return set;
}

function templateOf({ metadata, spec }: Pod, labels: Record<string, string> | undefined): PodTemplateSpec {
  const { nodeName: _node, priority: _priority, preemptionPolicy: _policy, overhead: _overhead, ...rest } = spec;
  return { metadata: { labels, annotations: metadata.annotations }, spec: rest };
}

/** The controller names a pod's own claim after its volume and the pod. */
function statefulSpecOf(pods: Siblings, { metadata, spec }: PodTemplateSpec): object {
  const { hostname: _hostname, subdomain, volumes = [], ...rest } = spec as Pod['spec'];
  const claimed = volumes.filter(
    (one) => one.persistentVolumeClaim?.claimName === `${one.name}-${pods[0].metadata.name}`,
  );
  const ordinals = pods.map((pod) => Number(/\d+$/.exec(pod.metadata.name)));
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  return {
    replicas: Math.max(...ordinals) + 1,
    serviceName: subdomain,
    template: { metadata, spec: { ...rest, volumes: volumes.filter((one) => !claimed.includes(one)) } },
    volumeClaimTemplates: claimed.map(({ name }) => ({ metadata: { name }, spec: claim })),
  };
}

/** Its own node affinity is replaced in its pods, so it stays on the nodes that they are on. */
function daemonSpecOf(pods: Siblings, { metadata, spec }: PodTemplateSpec): object {
  const nodeSelectorTerms = pods.flatMap(({ spec: { nodeName, affinity } }): object[] =>
    nodeName
      ? [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: [nodeName] }] }]
      : (affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? []),
  );
  const nodeAffinity = { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } };
  return { template: { metadata, spec: { ...spec, affinity: { ...spec?.affinity, nodeAffinity } } } };
}

/** The model's hash of a template differs from the real one, so the revisions are made under the names that the pods have. */
function addRevisions(dump: Dump, set: StatefulSet | DaemonSet, pods: Siblings): void {
  const hashOf = (pod: Pod | undefined): string | undefined => pod?.metadata.labels?.[REVISION];
  const add = (template: PodTemplateSpec, hash: string, number: number): void => {
    const versioned = { ...set, spec: { ...set.spec, template } } as DaemonSet;
    const suffix = set.kind === 'StatefulSet' ? hash.slice(set.metadata.name.length + 1) : hash;
    dump.add(part('cluster-copy').revisionOf(versioned, number, REVISION, suffix));
  };
  const unnamed = set.kind === 'StatefulSet' ? `${set.metadata.name}-copied` : 'copied';
  const generation = set.metadata.annotations?.['deprecated.daemonset.template.generation'];
  const updated = pods.find(
    ({ metadata }) => !generation || (metadata.labels?.[GENERATION] ?? generation) === generation,
  );
  const { currentRevision, updateRevision } = (set as StatefulSet).status ?? {};
  const isUpToDate = Boolean((set as DaemonSet).status?.updatedNumberScheduled);
  const latest = updateRevision ?? hashOf(updated ?? (isUpToDate ? pods[0] : undefined)) ?? unnamed;
  const old = pods.find((pod) => currentRevision && currentRevision !== latest && hashOf(pod) === currentRevision);
  if (old) add(templateOf(old, set.spec.template.metadata?.labels), hashOf(old) as string, 1);
  add(set.spec.template, latest, old ? 2 : 1);
  for (const pod of pods.filter((one) => hashOf(one) === undefined))
    dump.replace({ ...pod, metadata: { ...pod.metadata, labels: { ...pod.metadata.labels, [REVISION]: latest } } });
}
