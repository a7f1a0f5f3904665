/** Which fields of a dumped object nobody wrote. */
import type { KubernetesObject } from '../api/object.ts';
import { type Fields, fieldsAt, isFields, listAt, remove, valueAt } from '../api/unvalidated.ts';
import { isBuiltIn } from '../objects/references.ts';
import { chosenNodePorts, LAST_APPLIED, lastApplied } from './written.ts';

interface Stripping {
  readonly dumped: KubernetesObject;
  /** The copy that is being stripped, and its spec. */
  readonly object: KubernetesObject;
  readonly spec: Fields;
  /** The spec as `kubectl apply` last sent it, which tells a chosen value from an allocated one. */
  readonly written: Fields;
  /** Whether the dump's remaining objects, or the cluster, have a cluster-scoped object. */
  exists(kind: string, name: unknown): boolean;
}

const METADATA = [
  ...['uid', 'resourceVersion', 'generation', 'creationTimestamp', 'selfLink'],
  ...['managedFields', 'ownerReferences', 'finalizers'],
];
const CONTROLLER_ANNOTATIONS = [
  /^(deployment|pv|volume|volume\.beta|endpoints|ingress|control-plane\.alpha|autoscaling\.alpha)\.kubernetes\.io\//,
  /^(deprecated\.daemonset\.template\.generation|batch\.kubernetes\.io\/job-tracking|cloud\.google\.com\/neg-status)$/,
];
/** People write these too. */
const SHARED_ANNOTATIONS = /^(ingress|volume\.beta)\.kubernetes\.io\//;
const JOB_LABELS = ['controller-uid', 'batch.kubernetes.io/controller-uid', 'job-name', 'batch.kubernetes.io/job-name'];

const BY_KIND = new Map<string, (stripping: Stripping) => void>([
  ['Service', stripService],
  ['Pod', stripPod],
  ['Job', stripJob],
  ['StatefulSet', stripClaimTemplates],
  ['PersistentVolumeClaim', stripClaim],
  ['PersistentVolume', ({ spec }) => remove(fieldsAt(spec, 'claimRef'), 'uid', 'resourceVersion')],
  ['Namespace', ({ spec }) => remove(spec, 'finalizers')],
  ['ServiceAccount', ({ object }) => remove(fieldsAt(object), 'secrets')],
]);

/** A copy without what the server and controllers added. */
export function stripped(dumped: KubernetesObject, exists: Stripping['exists']): KubernetesObject {
  // Through JSON, so that parts that share a YAML anchor no longer do.
  const object: KubernetesObject = JSON.parse(JSON.stringify(dumped));
  const metadata = fieldsAt(object, 'metadata');
  const annotations = fieldsAt(metadata, 'annotations');
  const applied = lastApplied(dumped);
  const written = fieldsAt(applied, 'spec');
  remove(fieldsAt(object), 'status');
  remove(metadata, ...METADATA);
  if (isBuiltIn(object))
    BY_KIND.get(object.kind)?.({ dumped, object, spec: fieldsAt(object, 'spec'), written, exists });
  const isWritten = (name: string): boolean =>
    SHARED_ANNOTATIONS.test(name) && name in fieldsAt(applied, 'metadata', 'annotations');
  const ofControllers = Object.keys(annotations).filter(
    (name) => CONTROLLER_ANNOTATIONS.some((one) => one.test(name)) && !isWritten(name),
  );
  remove(annotations, LAST_APPLIED, ...ofControllers);
  if (Object.keys(annotations).length === 0) delete metadata.annotations;
  return object;
}

function stripService({ dumped, spec }: Stripping): void {
  // Even a chosen address belongs to the other cluster's range. `None` is no address: it makes the Service headless.
  if (spec.clusterIP !== 'None') remove(spec, 'clusterIP');
  remove(spec, 'clusterIPs', 'ipFamilies', 'ipFamilyPolicy', 'healthCheckNodePort');
  const chosen = chosenNodePorts(dumped);
  for (const port of listAt(spec, 'ports')) if (!chosen.includes(Number(port.nodePort))) remove(port, 'nodePort');
}

function stripPod({ spec, written }: Stripping): void {
  if (written.nodeName === undefined) remove(spec, 'nodeName');
  remove(spec, 'priority', 'preemptionPolicy', 'overhead', 'ephemeralContainers');
  const removeToken = (from: Fields, list: string): void => {
    const others = listAt(from, list).filter(({ name }) => !String(name).startsWith('kube-api-access-'));
    if (others.length > 0) from[list] = others;
    else remove(from, list);
  };
  removeToken(spec, 'volumes');
  for (const container of [...listAt(spec, 'initContainers'), ...listAt(spec, 'containers')])
    removeToken(container, 'volumeMounts');
}

/** The server builds a Job's selector from its uid. */
function stripJob({ object, spec }: Stripping): void {
  if (spec.manualSelector === true) return;
  remove(spec, 'selector');
  remove(fieldsAt(object, 'metadata', 'labels'), ...JOB_LABELS);
  remove(fieldsAt(spec, 'template', 'metadata', 'labels'), ...JOB_LABELS);
}

function stripClaimTemplates(stripping: Stripping): void {
  for (const claim of listAt(stripping.spec, 'volumeClaimTemplates')) {
    remove(claim, 'status');
    const spec = valueAt(claim, 'spec');
    if (isFields(spec)) stripClaim({ ...stripping, spec });
  }
}

/** Without the other cluster's volume and storage class, a claim gets a new volume of this cluster's default class. */
function stripClaim({ spec, exists }: Stripping): void {
  if (spec.volumeName !== undefined && exists('PersistentVolume', spec.volumeName)) return;
  remove(spec, 'volumeName');
  if (spec.storageClassName && !exists('StorageClass', spec.storageClassName)) remove(spec, 'storageClassName');
}
