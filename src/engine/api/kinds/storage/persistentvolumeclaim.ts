import type { PersistentVolumeClaim, PersistentVolumeClaimSpec } from '../../../../model/api/generated/types.ts';
import { compareQuantities } from '../../../../model/api/quantity.ts';
import { deepEqual, fill, mapField, put } from '../../share.ts';
import { type Errors, forbidden, IMMUTABLE, invalid, unsupported } from '../../validation/field.ts';
import { accessModesText, BETA_CLASS, classNameOf, requestOf } from '../../volumes.ts';
import { sizeWarnings, validateClaimSpec, validateSizes } from '../claim.ts';
import { type Cell, created } from '../columns.ts';
import { kind, subresource, type Usage } from '../kind.ts';
import { roundedUp } from '../pod/defaults.ts';
import { internalDiff } from '../pod/spec-diff.ts';

export const persistentVolumeClaim = kind<PersistentVolumeClaim>('v1', 'PersistentVolumeClaim', {
  shortNames: ['pvc'],
  subresources: [subresource('status', 'PersistentVolumeClaim')],
  isShownWhenDeleted: true,
  isSeldom: true,
  readsAlso: ['/registry/storageclasses/'],
  defaults: defaultClaim,
  prepareForCreate: (claim) => ({
    ...claim,
    spec: withBothSources(withoutOddSource(claim.spec)),
    status: { phase: 'Pending' },
  }),
  finish: (claim) => mapField(claim, 'spec', withBothSources),
  checks: {
    create: (errors, { spec }) => validateClaimSpec(errors, 'spec', spec),
    update: validateUpdate,
    status: validateStatus,
  },
  warnings,
  usage,
  columns: {
    names: 'Name,Status,Volume,Capacity,Access Modes,StorageClass,VolumeAttributesClass,Age,VolumeMode*',
    cells,
  },
});

/** A claim, or a StatefulSet's template of one, with its defaults. Source: pkg/apis/core/v1/defaults.go */
export function defaultClaim(claim: PersistentVolumeClaim): PersistentVolumeClaim {
  const spec = mapField(fill(claim.spec, { volumeMode: 'Filesystem' }), 'resources', (resources) =>
    mapField(mapField(resources, 'requests', roundedUp), 'limits', roundedUp),
  );
  return put(put(claim, 'spec', spec), 'status', fill(claim.status ?? {}, { phase: 'Pending' }));
}

/** `dataSource` alone is dropped without a word, unless it is a claim or a snapshot. */
function withoutOddSource(spec: PersistentVolumeClaimSpec): PersistentVolumeClaimSpec {
  const { apiGroup = '', kind } = spec.dataSource ?? {};
  const isUsual = ['/PersistentVolumeClaim', 'snapshot.storage.k8s.io/VolumeSnapshot'].includes(`${apiGroup}/${kind}`);
  return isUsual || spec.dataSourceRef ? spec : put(spec, 'dataSource', undefined);
}

/** Source: pkg/api/persistentvolumeclaim/util.go (NormalizeDataSources) */
function withBothSources(spec: PersistentVolumeClaimSpec): PersistentVolumeClaimSpec {
  const source = spec.dataSource ?? spec.dataSourceRef;
  if (source === undefined || spec.dataSourceRef?.namespace) return spec;
  return fill(spec, { dataSource: source, dataSourceRef: source });
}

/** Source: pkg/apis/core/validation/validation.go (ValidatePersistentVolumeClaimUpdate) */
function validateUpdate(errors: Errors, claim: PersistentVolumeClaim, old: PersistentVolumeClaim): void {
  validateClaimSpec(errors, 'spec', claim.spec);
  const before = old.spec.volumeName ? old.spec : put(old.spec, 'volumeName', claim.spec.volumeName);
  const after = withoutAllowedChanges(claim, old);
  const annotation = claim.metadata.annotations?.[BETA_CLASS] ?? '';
  const isMovedToField = annotation === '' && classNameOf(claim) === classNameOf(old);
  if (annotation !== (old.metadata.annotations?.[BETA_CLASS] ?? '') && !isMovedToField)
    invalid(errors, `metadata.annotations.${BETA_CLASS}`, annotation, IMMUTABLE);
  if (!deepEqual(before, after)) {
    const rule =
      'spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims';
    forbidden(errors, 'spec', `${rule}\n${internalDiff('PersistentVolumeClaimSpec', before, after)}`);
  }
  const size = requestOf(claim);
  if (compareQuantities(size, requestOf(old)) < 0 && compareQuantities(size, old.status?.capacity?.storage) <= 0)
    forbidden(errors, 'spec.resources.requests.storage', 'field can not be less than status.capacity');
  if (claim.spec.volumeMode !== old.spec.volumeMode) invalid(errors, 'volumeMode', claim.spec.volumeMode, IMMUTABLE);
}

const RESIZE_STATES = [
  'ControllerResizeInProgress',
  'ControllerResizeInfeasible',
  'NodeResizeInProgress',
  'NodeResizeInfeasible',
  'NodeResizePending',
];

function validateStatus(errors: Errors, { status = {} }: PersistentVolumeClaim): void {
  validateSizes(errors, 'status.capacity', status.capacity);
  for (const [name, state] of Object.entries(status.allocatedResourceStatuses ?? {}))
    if (!RESIZE_STATES.includes(state)) unsupported(errors, 'status.allocatedResourceStatuses', name, RESIZE_STATES);
  validateSizes(errors, 'status.allocatedResources', status.allocatedResources);
}

/** A claim without a class may get one, and a bound one another size. */
function withoutAllowedChanges(claim: PersistentVolumeClaim, old: PersistentVolumeClaim): PersistentVolumeClaimSpec {
  let { spec } = claim;
  const annotated = old.metadata.annotations?.[BETA_CLASS] ?? spec.storageClassName;
  if (old.spec.storageClassName === undefined && annotated === spec.storageClassName)
    spec = put(spec, 'storageClassName', undefined);
  if (claim.status?.phase !== 'Bound') return spec;
  const requests = { ...spec.resources?.requests, storage: requestOf(old) ?? '0' };
  return put(
    { ...spec, resources: { ...spec.resources, requests } },
    'volumeAttributesClassName',
    old.spec.volumeAttributesClassName,
  );
}

/** Source: pkg/api/persistentvolumeclaim/util.go (GetWarningsForPersistentVolumeClaim) */
function warnings({ metadata, spec }: PersistentVolumeClaim): string[] {
  const fractions = sizeWarnings('spec', spec);
  if (metadata.annotations?.[BETA_CLASS] === undefined) return fractions;
  return [
    `metadata.annotations[${BETA_CLASS}]: deprecated since v1.8; use "storageClassName" attribute instead`,
    ...fractions,
  ];
}

/** Source: pkg/quota/v1/evaluator/core/persistent_volume_claims.go */
function usage(claim: PersistentVolumeClaim): Usage {
  const size = requestOf(claim) ?? '0';
  const name = classNameOf(claim);
  if (name === '') return { 'requests.storage': size };
  const ofClass = `${name}.storageclass.storage.k8s.io`;
  return {
    'requests.storage': size,
    [`${ofClass}/persistentvolumeclaims`]: '1',
    [`${ofClass}/requests.storage`]: size,
  };
}

function cells(claim: PersistentVolumeClaim, now: number): Cell[] {
  const { metadata, spec, status } = claim;
  return [
    metadata.name,
    metadata.deletionTimestamp ? 'Terminating' : (status?.phase ?? ''),
    spec.volumeName ?? '',
    spec.volumeName ? (status?.capacity?.storage ?? '0') : '',
    spec.volumeName ? accessModesText(status?.accessModes) : '',
    classNameOf(claim),
    spec.volumeAttributesClassName ?? '<unset>',
    created(claim, now),
    spec.volumeMode ?? '<unset>',
  ];
}
