import type {
  ControllerRevision,
  PersistentVolumeClaim,
  Pod,
  PodSpec,
  StatefulSet,
} from '../../../../model/api/generated/types.ts';
import { controllerReference, type KubernetesObject, type OwnerReference } from '../../../../model/api/object.ts';
import { templateWithClaims } from '../../../api/kinds/statefulset.ts';
import { isWanted, POD_NAME } from '../../../api/ordinals.ts';
import { deepEqual, put } from '../../../api/share.ts';
import { HASH_LABEL, templateIn } from '../history.ts';
import { stored } from '../object-calls.ts';
import { podFromTemplate } from '../pod-control.ts';

/** The pod of an ordinal, made from a revision. Source: pkg/controller/statefulset/stateful_set_utils.go (newStatefulSetPod) */
export function newMember(set: StatefulSet, revision: ControllerRevision, ordinal: number): Pod {
  const name = `${set.metadata.name}-${ordinal}`;
  const pod = podFromTemplate(templateWithClaims(set.spec, templateIn(revision), `-${name}`), set) as Pod;
  const labels = { ...pod.metadata.labels, [HASH_LABEL]: revision.metadata.name };
  const spec: PodSpec = stored({ ...pod.spec, hostname: name, subdomain: set.spec.serviceName }, 'subdomain');
  return withIdentity(
    { ...pod, metadata: { ...pod.metadata, name, namespace: set.metadata.namespace, labels }, spec },
    ordinal,
  );
}

/** The pod with the labels by which a Service can pick it alone. */
export function withIdentity(pod: Pod, ordinal: number): Pod {
  const labels = {
    ...pod.metadata.labels,
    [POD_NAME]: pod.metadata.name,
    'apps.kubernetes.io/pod-index': String(ordinal),
  };
  return { ...pod, metadata: { ...pod.metadata, labels } };
}

/** A pod's claim from one of the templates. */
export function newClaim(set: StatefulSet, template: PersistentVolumeClaim, name: string): PersistentVolumeClaim {
  const labels = { ...template.metadata.labels, ...set.spec.selector.matchLabels };
  return { ...template, metadata: { ...template.metadata, name, namespace: set.metadata.namespace, labels } };
}

const names = (owner: OwnerReference, { kind, metadata }: KubernetesObject): boolean =>
  owner.kind === kind && owner.name === metadata.name;

/** Whether a claim belongs to an earlier pod or set of the same name: the garbage collector is about to take it. */
export function isStale({ metadata }: PersistentVolumeClaim, ...owners: readonly KubernetesObject[]): boolean {
  return owners.some((object) =>
    metadata.ownerReferences?.some((owner) => names(owner, object) && owner.uid !== object.metadata.uid),
  );
}

/**
 * The claim with the owner that it shall go with, as the retention policy says; undefined if it has that one.
 * Source: the same file (updateClaimOwnerRefForSetAndPod)
 */
export function withRetention(
  claim: PersistentVolumeClaim,
  set: StatefulSet,
  pod: Pod,
  ordinal: number,
): PersistentVolumeClaim | undefined {
  const { whenDeleted, whenScaled } = set.spec.persistentVolumeClaimRetentionPolicy ?? {};
  const before = claim.metadata.ownerReferences ?? [];
  const owners = before.filter((one) => !names(one, set) && !names(one, pod));
  const owner = whenScaled === 'Delete' && !isWanted(set, ordinal) ? pod : whenDeleted === 'Delete' && set;
  if (owner && !owners.some(({ controller }) => controller)) owners.push(controllerReference(owner));
  if (deepEqual(owners, before) || isStale(claim, set, pod)) return undefined;
  return { ...claim, metadata: put(claim.metadata, 'ownerReferences', owners) };
}
