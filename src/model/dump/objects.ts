/** Which objects of a dump nobody wrote. */

import type { KubernetesObject } from '../api/object.ts';
import { fieldsAt, listAt, valueAt } from '../api/unvalidated.ts';
import { isSystemKey, isSystemNamespace, keyIn, keyOf } from '../objects/keys.ts';
import { WORKLOAD_KINDS } from '../objects/kinds.ts';
import { isBuiltIn } from '../objects/references.ts';

const RECORDS = [
  ...['Event', 'Lease', 'ControllerRevision', 'CertificateSigningRequest', 'ComponentStatus', 'IPAddress'],
  ...['CSINode', 'CSIStorageCapacity', 'VolumeAttachment', 'PodMetrics', 'NodeMetrics'],
];
const PROVIDER_NAMESPACE = /^(gke-managed-|gke-gmp-|gmp-)/;
const SYSTEM_NAME = /^(system[:-]|kubeadm:|eks:)/;
const SYSTEM_LABELS = [
  'kubernetes.io/bootstrapping',
  'addonmanager.kubernetes.io/mode',
  'kube-aggregator.kubernetes.io/automanaged',
];

/** `dump` has all of its objects by key. */
export function isMadeByCluster(object: KubernetesObject, dump: ReadonlyMap<string, KubernetesObject>): boolean {
  return (
    isNeverApplied(object) || isOfCluster(object) || isMadeByOwner(object, dump) || isMadeByController(object, dump)
  );
}

/** Nodes, records of what has happened, and objects that are being deleted. */
export function isNeverApplied(object: KubernetesObject): boolean {
  if (isBuiltIn(object) && (object.kind === 'Node' || RECORDS.includes(object.kind))) return true;
  return valueAt(object, 'type') === 'helm.sh/release.v1' || Boolean(object.metadata.deletionTimestamp);
}

/** Whether its namespace, name or labels say that it belongs to the cluster itself. */
export function isOfCluster(object: KubernetesObject): boolean {
  const { kind, metadata } = object;
  const namespace = (kind === 'Namespace' ? metadata.name : metadata.namespace) ?? '';
  if (isSystemKey(keyIn(object)) || isSystemNamespace(namespace) || PROVIDER_NAMESPACE.test(namespace)) return true;
  if (kind === 'Namespace') return namespace === 'default';
  const labels = fieldsAt(metadata, 'labels');
  return namespace === '' && (SYSTEM_NAME.test(metadata.name) || SYSTEM_LABELS.some((label) => label in labels));
}

/** Only a built-in owner makes its objects again. No operator runs here, so what a custom resource owns has to stay. */
function isMadeByOwner({ metadata }: KubernetesObject, dump: ReadonlyMap<string, KubernetesObject>): boolean {
  const has = (kind: string, name: string): boolean => {
    const owner = dump.get(keyOf(kind, metadata.namespace, name));
    return owner !== undefined && isBuiltIn(owner);
  };
  return listAt(metadata, 'ownerReferences').some((owner) => {
    const kind = String(owner.kind);
    const name = String(owner.name);
    if (kind === 'Node') return true;
    // `kubectl get deployments,pods` skips the ReplicaSet between them.
    if (kind === 'ReplicaSet' && has('Deployment', name.replace(/-[^-]+$/, ''))) return true;
    return (WORKLOAD_KINDS.includes(kind) || kind === 'Pod' || kind === 'Service') && has(kind, name);
  });
}

/** What controllers make without an owner reference. */
export function isMadeByController(object: KubernetesObject, dump: ReadonlyMap<string, KubernetesObject>): boolean {
  const { name, namespace } = object.metadata;
  const labels = fieldsAt(object, 'metadata', 'labels');
  switch (object.kind) {
    case 'ConfigMap':
      return name === 'kube-root-ca.crt';
    case 'ServiceAccount':
      return name === 'default' && valueAt(object, 'imagePullSecrets') === undefined;
    case 'Secret':
      return valueAt(object, 'type') === 'kubernetes.io/service-account-token';
    case 'PersistentVolume':
      return 'pv.kubernetes.io/provisioned-by' in fieldsAt(object, 'metadata', 'annotations');
    case 'EndpointSlice':
      return /-controller\.k8s\.io$/.test(String(labels['endpointslice.kubernetes.io/managed-by']));
    case 'Endpoints':
      return valueAt(dump.get(keyOf('Service', namespace, name)), 'spec', 'selector') !== undefined;
    default:
      return false;
  }
}
