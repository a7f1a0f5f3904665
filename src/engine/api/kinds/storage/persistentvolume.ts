import type {
  CSIPersistentVolumeSource,
  PersistentVolume,
  PersistentVolumeSpec,
  Volume,
} from '../../../../model/api/generated/types.ts';
import { checkLabel } from '../../../../model/api/names.ts';
import { quantityNanos } from '../../../../model/api/quantity.ts';
import { deepEqual, fill, mapField, put } from '../../share.ts';
import { unifiedDiff } from '../../unified-diff.ts';
import {
  complain,
  type Errors,
  forbidden,
  IMMUTABLE,
  ifGivenOneOf,
  invalid,
  oneOf,
  required,
  requireFields,
  unsupported,
  validatePathWithoutBacksteps,
  validateReference,
} from '../../validation/field.ts';
import { accessModesText, classNameOf } from '../../volumes.ts';
import { validateAccessModes, validateSizes } from '../claim.ts';
import { type Cell, created } from '../columns.ts';
import { internal, internalForm } from '../internal-form.ts';
import { kind, subresource } from '../kind.ts';
import { roundedUp } from '../pod/defaults.ts';
import { validateDisk, validateDriver } from '../pod/disks.ts';
import { validateNodeTerm } from '../pod/scheduling.ts';
import { HOST_PATH_TYPES } from '../pod/volumes.ts';

export const persistentVolume = kind<PersistentVolume>('v1', 'PersistentVolume', {
  namespaced: false,
  shortNames: ['pv'],
  subresources: [subresource('status', 'PersistentVolume')],
  isShownWhenDeleted: true,
  isSeldom: true,
  defaults,
  prepareForCreate: (volume) => ({
    ...volume,
    status: { phase: 'Pending', lastPhaseTransitionTime: volume.metadata.creationTimestamp },
  }),
  checks: { create: validate, update: validateUpdate },
  warnings: ({ spec }) => (spec.persistentVolumeReclaimPolicy === 'Recycle' ? [RECYCLE_IS_OLD] : []),
  columns: {
    names:
      'Name,Capacity,Access Modes,Reclaim Policy,Status,Claim,StorageClass,VolumeAttributesClass,Reason,Age,VolumeMode*',
    cells,
  },
});

const RECYCLE_IS_OLD =
  'spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.';

type Source = (keyof PersistentVolumeSpec & keyof Volume) | 'local';

/** Where the data can be, in the order in which upstream looks. */
const SOURCES =
  'hostPath gcePersistentDisk awsElasticBlockStore glusterfs flocker nfs rbd quobyte cephfs iscsi cinder fc flexVolume azureFile vsphereVolume photonPersistentDisk portworxVolume azureDisk scaleIO local storageos csi'.split(
    ' ',
  ) as Source[];

function defaults(volume: PersistentVolume): PersistentVolume {
  let spec = fill(volume.spec, { persistentVolumeReclaimPolicy: 'Retain', volumeMode: 'Filesystem' });
  spec = mapField(spec, 'capacity', roundedUp);
  spec = mapField(spec, 'hostPath', (source) => fill(source, { type: '' }));
  spec = mapField(spec, 'iscsi', (source) => fill(source, { iscsiInterface: 'default' }));
  spec = mapField(spec, 'rbd', (source) => fill(source, { pool: 'rbd', user: 'admin', keyring: '/etc/ceph/keyring' }));
  return put(put(volume, 'spec', spec), 'status', fill(volume.status ?? {}, { phase: 'Pending' }));
}

/** Source: pkg/apis/core/validation/validation.go (ValidatePersistentVolumeSpec) */
function validate(errors: Errors, { spec }: PersistentVolume): void {
  if (!spec.accessModes?.length) required(errors, 'spec.accessModes');
  validateAccessModes(errors, 'spec.accessModes', spec.accessModes ?? []);
  validateCapacity(errors, spec);
  const policy = spec.persistentVolumeReclaimPolicy;
  oneOf(errors, 'spec.persistentVolumeReclaimPolicy', policy, ['Delete', 'Recycle', 'Retain']);
  validateNodeAffinity(errors, spec);
  const [source, ...others] = SOURCES.filter((name) => spec[name] !== undefined);
  if (source === undefined) required(errors, 'spec', 'must specify a volume type');
  else if (source === 'csi' && spec.csi) validateCsi(errors, spec.csi);
  else validateSource(errors, source, spec);
  for (const other of others) forbidden(errors, `spec.${other}`, 'may not specify more than 1 volume type');
  if (spec.hostPath?.path === '/' && policy === 'Recycle')
    forbidden(errors, 'spec.persistentVolumeReclaimPolicy', "may not be 'recycle' for a hostPath mount of '/'");
  validateReference(errors, 'spec.storageClassName', spec.storageClassName);
  ifGivenOneOf(errors, 'spec.volumeMode', spec.volumeMode, ['Block', 'Filesystem']);
  if (spec.volumeAttributesClassName === '')
    required(errors, 'spec.volumeAttributesClassName', 'an empty string is disallowed');
  else validateReference(errors, 'spec.volumeAttributesClassName', spec.volumeAttributesClassName);
  if (spec.volumeAttributesClassName !== undefined && spec.csi === undefined)
    required(errors, 'spec.csi', 'has to be specified when using volumeAttributesClassName');
}

function validateCapacity(errors: Errors, { capacity }: PersistentVolumeSpec): void {
  const sizes = Object.entries(capacity ?? {});
  if (sizes.length === 0) required(errors, 'spec.capacity');
  if (capacity?.storage === undefined || sizes.length > 1)
    unsupported(errors, 'spec.capacity', capacity ?? internalForm('ResourceList', undefined), ['storage']);
  validateSizes(errors, 'spec.capacity', capacity);
  for (const [name, size] of sizes)
    if (quantityNanos(size) <= 0n) invalid(errors, `spec.capacity[${name}]`, size, 'must be greater than zero');
}

function validateNodeAffinity(errors: Errors, { nodeAffinity }: PersistentVolumeSpec): void {
  if (nodeAffinity === undefined) return;
  const at = 'spec.nodeAffinity.required';
  const terms = nodeAffinity.required?.nodeSelectorTerms;
  if (terms === undefined) required(errors, at, 'must specify required node constraints');
  else if (terms.length === 0) required(errors, `${at}.nodeSelectorTerms`, 'must have at least one node selector term');
  for (const [index, term] of (terms ?? []).entries())
    validateNodeTerm(errors, `${at}.nodeSelectorTerms[${index}]`, term);
}

function validateCsi(errors: Errors, csi: CSIPersistentVolumeSource): void {
  validateDriver(errors, 'spec.csi.driver', csi.driver);
  requireFields(errors, 'spec.csi', csi, 'volumeHandle');
  for (const use of ['controllerPublish', 'controllerExpand', 'nodePublish', 'nodeExpand'] as const) {
    const at = `spec.csi.${use}SecretRef`;
    const secret = csi[`${use}SecretRef`];
    if (secret === undefined) continue;
    validateReference(errors, `${at}.name`, secret.name);
    requireFields(errors, at, secret, 'name namespace');
    if (secret.namespace) complain(errors, `${at}.namespace`, secret.namespace, checkLabel(secret.namespace));
  }
}

function validateSource(errors: Errors, source: Source, spec: PersistentVolumeSpec): void {
  const at = `spec.${source}`;
  if (source !== 'hostPath' && source !== 'local') {
    validateDisk(errors, at, source, { name: '', [source]: spec[source] });
    return;
  }
  requireFields(errors, at, spec[source], 'path');
  validatePathWithoutBacksteps(errors, `${at}.path`, spec[source]?.path ?? '');
  const type = spec.hostPath?.type ?? '';
  if (!HOST_PATH_TYPES.includes(type)) unsupported(errors, `${at}.type`, type, HOST_PATH_TYPES);
  if (source === 'local' && spec.nodeAffinity === undefined)
    required(errors, 'spec.nodeAffinity', 'Local volume requires node affinity');
}

/** Source: the same file (ValidatePersistentVolumeUpdate) */
function validateUpdate(errors: Errors, volume: PersistentVolume, { spec: old }: PersistentVolume): void {
  validate(errors, volume);
  const { spec } = volume;
  if (SOURCES.some((source) => !deepEqual(spec[source], old[source]))) {
    const diff = unifiedDiff(sourceLines(old), sourceLines(spec));
    forbidden(
      errors,
      'spec.persistentvolumesource',
      `spec.persistentvolumesource is immutable after creation\n${diff}`,
    );
  }
  if (spec.volumeMode !== old.volumeMode) invalid(errors, 'volumeMode', spec.volumeMode, IMMUTABLE);
  if (old.nodeAffinity !== undefined && !deepEqual(spec.nodeAffinity, old.nodeAffinity))
    invalid(
      errors,
      'nodeAffinity',
      internalForm('VolumeNodeAffinity', spec.nodeAffinity),
      `${IMMUTABLE}, except for updating from beta label to GA`,
    );
  if (old.volumeAttributesClassName !== undefined && spec.volumeAttributesClassName === undefined)
    forbidden(errors, 'spec.volumeAttributesClassName', 'update from non-nil value to nil is forbidden');
}

function sourceLines(spec: PersistentVolumeSpec): string[] {
  return JSON.stringify(internal('PersistentVolumeSpec', spec), null, 1).split('\n');
}

function cells(volume: PersistentVolume, now: number): Cell[] {
  const { metadata, spec, status } = volume;
  return [
    metadata.name,
    spec.capacity?.storage ?? '0',
    accessModesText(spec.accessModes),
    spec.persistentVolumeReclaimPolicy ?? '',
    metadata.deletionTimestamp ? 'Terminating' : (status?.phase ?? ''),
    spec.claimRef ? `${spec.claimRef.namespace ?? ''}/${spec.claimRef.name ?? ''}` : '',
    classNameOf(volume),
    spec.volumeAttributesClassName ?? '<unset>',
    status?.reason ?? '',
    created(volume, now),
    spec.volumeMode ?? '<unset>',
  ];
}
