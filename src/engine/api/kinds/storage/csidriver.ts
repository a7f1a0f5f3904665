import type { CSIDriver } from '../../../../model/api/generated/types.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import { deepEqual, fill, put } from '../../share.ts';
import { validateTokenLife } from '../../tokens.ts';
import { duplicate, type Errors, IMMUTABLE, ifGivenOneOf, invalid } from '../../validation/field.ts';
import { created } from '../columns.ts';
import { kind } from '../kind.ts';

export const csiDriver = kind<CSIDriver>('storage.k8s.io/v1', 'CSIDriver', {
  namespaced: false,
  isShownWhenDeleted: true,
  isSeldom: true,
  needsVersion: true,
  defaults: (driver) => put(driver, 'spec', fill(driver.spec, DEFAULTS)),
  finish: (driver, _old, version) =>
    hasFeature(version, 'VolumeLimitScaling')
      ? put(driver, 'spec', fill(driver.spec, { preventPodSchedulingIfMissing: false }))
      : driver,
  warnings: ({ spec }) =>
    spec.preventPodSchedulingIfMissing
      ? ['spec.preventPodSchedulingIfMissing: Orrery stores this field, but its scheduler ignores it']
      : [],
  checks: { create: validate, update: validateUpdate },
  columns: {
    names: 'Name,AttachRequired:b,PodInfoOnMount:b,StorageCapacity:b,TokenRequests,RequiresRepublish:b,Modes,Age',
    cells: (driver, now) => [
      driver.metadata.name,
      driver.spec.attachRequired ?? true,
      driver.spec.podInfoOnMount ?? false,
      driver.spec.storageCapacity ?? false,
      driver.spec.tokenRequests?.map(({ audience }) => audience).join(',') ?? '<unset>',
      driver.spec.requiresRepublish ?? false,
      driver.spec.volumeLifecycleModes?.join(',') ?? '<none>',
      created(driver, now),
    ],
  },
});

/** Source: pkg/apis/storage/v1/defaults.go */
const DEFAULTS: CSIDriver['spec'] = {
  attachRequired: true,
  podInfoOnMount: false,
  storageCapacity: false,
  fsGroupPolicy: 'ReadWriteOnceWithFSType',
  volumeLifecycleModes: ['Persistent'],
  requiresRepublish: false,
  seLinuxMount: false,
};

/** Source: pkg/apis/storage/validation/validation.go (ValidateCSIDriver) */
function validate(errors: Errors, { spec }: CSIDriver): void {
  ifGivenOneOf(errors, 'spec.fsGroupPolicy', spec.fsGroupPolicy, ['File', 'None', 'ReadWriteOnceWithFSType']);
  const { nodeAllocatableUpdatePeriodSeconds: period = 10, tokenRequests = [] } = spec;
  if (period < 10)
    invalid(errors, 'spec.nodeAllocatableUpdatePeriodSeconds', period, 'must be greater than or equal to 10 seconds');
  for (const [i, { audience, expirationSeconds }] of tokenRequests.entries()) {
    const at = `spec.tokenRequests[${i}]`;
    if (tokenRequests.findIndex((one) => one.audience === audience) < i) duplicate(errors, `${at}.audience`, audience);
    else if (expirationSeconds !== undefined) validateTokenLife(errors, `${at}.expirationSeconds`, expirationSeconds);
  }
  for (const mode of spec.volumeLifecycleModes ?? [])
    ifGivenOneOf(errors, 'spec.volumeLifecycleModes', mode, ['Persistent', 'Ephemeral']);
}

function validateUpdate(errors: Errors, driver: CSIDriver, { spec: old }: CSIDriver): void {
  validate(errors, driver);
  const { attachRequired, volumeLifecycleModes: modes } = driver.spec;
  // Upstream misspells the field.
  if (attachRequired !== old.attachRequired) invalid(errors, 'spec.attachedRequired', attachRequired, IMMUTABLE);
  if (!deepEqual(modes, old.volumeLifecycleModes)) invalid(errors, 'spec.volumeLifecycleModes', modes, IMMUTABLE);
}
