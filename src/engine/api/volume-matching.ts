import type { ObjectReference, PersistentVolume, PersistentVolumeClaim, Pod } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { compareQuantities } from '../../model/api/quantity.ts';
import { selects } from '../../model/api/selectors.ts';
import { without } from './share.ts';
import { BIND_COMPLETED, BOUND_BY_CONTROLLER, claimNameOf, classNameOf, requestOf } from './volumes.ts';

// Source: staging/src/k8s.io/component-helpers/storage/volume/pv_helpers.go

/** Stands for the claim of a volume that has none. */
export const UNCLAIMED = '-';

/** `namespace/name` of the claim that a volume is bound to or reserved for. */
export function claimKeyOf({ spec: { claimRef } }: PersistentVolume): string {
  return claimRef ? `${claimRef.namespace}/${claimRef.name}` : UNCLAIMED;
}

const NO_CLAIMS: readonly string[] = [];

/** `namespace/name` of each claim that a pod uses. */
export function claimKeysOf(pod: Pod): readonly string[] {
  let keys = NO_CLAIMS;
  for (const volume of pod.spec?.volumes ?? []) {
    const name = claimNameOf(pod, volume);
    if (name !== undefined) keys = [...new Set([...keys, `${pod.metadata.namespace}/${name}`])];
  }
  return keys;
}

/** Whether the volume names this very claim: an earlier one of the same name had another uid. */
export function isReservedFor({ spec: { claimRef } }: PersistentVolume, { metadata }: PersistentVolumeClaim): boolean {
  return (
    claimRef?.name === metadata.name &&
    claimRef.namespace === metadata.namespace &&
    (!claimRef.uid || claimRef.uid === metadata.uid)
  );
}

/** Whether the controller has finished binding the claim. */
export function isFullyBound({ metadata, spec }: PersistentVolumeClaim): boolean {
  return !!spec.volumeName && metadata.annotations?.[BIND_COMPLETED] !== undefined;
}

/** Why a volume cannot serve a claim. Source: pkg/controller/volume/persistentvolume/pv_controller.go (checkVolumeSatisfyClaim) */
export function mismatchOf(volume: PersistentVolume, claim: PersistentVolumeClaim): string | undefined {
  const { metadata, spec } = volume;
  if (metadata.deletionTimestamp) return `the volume is marked for deletion "${metadata.name}"`;
  if (compareQuantities(spec.capacity?.storage, requestOf(claim)) < 0) return 'requested PV is too small';
  if (classNameOf(volume) !== classNameOf(claim) && !isReservedFor(volume, claim))
    return 'storageClassName does not match';
  if ((spec.volumeAttributesClassName ?? '') !== (claim.spec.volumeAttributesClassName ?? ''))
    return 'volumeAttributesClassName does not match';
  if (spec.volumeMode !== claim.spec.volumeMode) return 'incompatible volumeMode';
  return claim.spec.accessModes?.every((mode) => spec.accessModes?.includes(mode))
    ? undefined
    : 'incompatible accessMode';
}

/** The volumes that would serve a claim, the best first: one reserved for it, else the fewest access modes and the smallest. */
export function volumesFor(claim: PersistentVolumeClaim, volumes: readonly PersistentVolume[]): PersistentVolume[] {
  const fitting = volumes.filter((volume) => mismatchOf(volume, claim) === undefined).sort(byThrift);
  const reserved = fitting.find((volume) => isReservedFor(volume, claim));
  if (reserved) return [reserved];
  const { selector } = claim.spec;
  return fitting.filter(
    ({ metadata, spec, status }) =>
      !spec.claimRef && status?.phase === 'Available' && (!selector || selects(selector, metadata.labels)),
  );
}

function byThrift(a: PersistentVolume, b: PersistentVolume): number {
  return (
    (a.spec.accessModes?.length ?? 0) - (b.spec.accessModes?.length ?? 0) ||
    compareQuantities(a.spec.capacity?.storage, b.spec.capacity?.storage) ||
    (a.metadata.name < b.metadata.name ? -1 : 1)
  );
}

/** What a volume says of its claim. */
export function referenceTo({ apiVersion, kind, metadata }: PersistentVolumeClaim): ObjectReference {
  const { namespace, name, uid, resourceVersion } = metadata;
  return { apiVersion, kind, namespace, name, uid, resourceVersion };
}

/** The volume with the claim written into it: the first half of a binding. */
export function claimedBy(volume: PersistentVolume, claim: PersistentVolumeClaim): PersistentVolume {
  const marked = isReservedFor(volume, claim) ? volume : annotated(volume, { [BOUND_BY_CONTROLLER]: 'yes' });
  return { ...marked, spec: { ...volume.spec, claimRef: referenceTo(claim) } };
}

/** The object with more annotations. */
export function annotated<Any extends KubernetesObject>(object: Any, more: Readonly<Record<string, string>>): Any {
  return { ...object, metadata: { ...object.metadata, annotations: { ...object.metadata.annotations, ...more } } };
}

/** The object without one annotation. */
export function unannotated<Any extends KubernetesObject>(object: Any, name: string): Any {
  return { ...object, metadata: { ...object.metadata, annotations: without(object.metadata.annotations ?? {}, name) } };
}
