import type { PersistentVolumeClaim, StorageClass } from '../../../../model/api/generated/types.ts';
import { compareQuantities } from '../../../../model/api/quantity.ts';
import { kinds } from '../../../api/kinds/index.ts';
import { extended } from '../../../api/share.ts';
import { forbidden } from '../../../api/status.ts';
import {
  CLAIM_PROTECTION,
  classNameOf,
  defaultClassOf,
  namesClass,
  requestOf,
  VOLUME_PROTECTION,
} from '../../../api/volumes.ts';
import type { Plugin } from './plugin.ts';

const CLASSES = kinds.storageclasses.storage;

/** A new claim that names no class gets the default one. Source: plugin/pkg/admission/storage/storageclass/setdefault */
export const defaultStorageClass: Plugin = ({ state, info }, verb, object) => {
  const claim = object as PersistentVolumeClaim;
  if (info.resource !== kinds.persistentvolumeclaims || verb !== 'create' || namesClass(claim)) return { object };
  const chosen = defaultClassOf(state.objects.by('collection', CLASSES) as StorageClass[]);
  if (chosen === undefined) return { object };
  return { object: extended(claim, { spec: extended(claim.spec, { storageClassName: chosen.metadata.name }) }) };
};

/** Claims and volumes get the finalizer that keeps them while in use. Source: plugin/pkg/admission/storage/storageobjectinuseprotection */
export const storageObjectInUseProtection: Plugin = ({ info: { resource } }, verb, object) => {
  const isClaim = resource === kinds.persistentvolumeclaims;
  if (verb !== 'create' || (!isClaim && resource !== kinds.persistentvolumes)) return { object };
  const finalizers = [
    ...new Set([...(object.metadata.finalizers ?? []), isClaim ? CLAIM_PROTECTION : VOLUME_PROTECTION]),
  ];
  return { object: extended(object, { metadata: extended(object.metadata, { finalizers }) }) };
};

/** A claim grows only if its class allows it. Source: plugin/pkg/admission/storage/persistentvolume/resize */
export const persistentVolumeClaimResize: Plugin = ({ state, info }, _verb, object, old) => {
  if (info.resource !== kinds.persistentvolumeclaims || old === undefined) return { object };
  const claim = object as PersistentVolumeClaim;
  if (compareQuantities(requestOf(claim), requestOf(old as PersistentVolumeClaim)) <= 0) return { object };
  if ((state.objects.get(CLASSES + classNameOf(claim)) as StorageClass | undefined)?.allowVolumeExpansion)
    return { object };
  const why =
    'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize';
  return { status: forbidden(info.resource, info.name, why) };
};
