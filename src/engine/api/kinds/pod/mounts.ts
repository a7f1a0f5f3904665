import type { Container, Volume, VolumeDevice, VolumeMount } from '../../../../model/api/generated/types.ts';
import {
  type Errors,
  forbidden,
  invalid,
  missing,
  required,
  unsupported,
  validateDescendingPath,
} from '../../validation/field.ts';

const PROPAGATIONS = ['Bidirectional', 'HostToContainer', 'None'];
const RECURSIVE = ['Disabled', 'Enabled', 'IfPossible'];

/**
 * Volumes as files and as devices; `volumes` are those without a fault.
 * Source: pkg/apis/core/validation/validation.go (ValidateVolumeMounts, ValidateVolumeDevices)
 */
export function validateMounts(
  errors: Errors,
  at: string,
  container: Container,
  volumes: ReadonlyMap<string, Volume>,
): void {
  const { volumeMounts: mounts, volumeDevices: devices } = container;
  if (mounts !== undefined) {
    const paths = new Set<string>();
    for (let index = 0; index < mounts.length; index++) {
      const mount = mounts[index] as VolumeMount;
      const path = `${at}.volumeMounts[${index}]`;
      const { name, mountPath } = mount;
      if (name === '') required(errors, `${path}.name`);
      if (!volumes.has(name)) missing(errors, `${path}.name`, name);
      if (mountPath === '') required(errors, `${path}.mountPath`);
      if (paths.has(mountPath)) invalid(errors, `${path}.mountPath`, mountPath, 'must be unique');
      paths.add(mountPath);
      if (devices?.some((device) => device.name === name))
        invalid(errors, `${path}.name`, name, 'must not already exist in volumeDevices');
      if (devices?.some(({ devicePath }) => devicePath === mountPath))
        invalid(errors, `${path}.mountPath`, mountPath, 'must not already exist as a path in volumeDevices');
      validateMount(errors, `${at}.volumeMounts`, path, mount, container.securityContext?.privileged === true);
    }
  }
  if (devices !== undefined) validateDevices(errors, `${at}.volumeDevices`, devices, mounts ?? [], volumes);
}

/** Some of these paths have no index upstream either. */
function validateMount(errors: Errors, list: string, at: string, mount: VolumeMount, isPrivileged: boolean): void {
  const { subPath, subPathExpr, mountPropagation, recursiveReadOnly } = mount;
  if (subPath !== undefined) validateDescendingPath(errors, `${list}.subPath`, subPath);
  if (subPathExpr !== undefined) {
    if (subPath !== undefined)
      invalid(errors, `${at}.subPathExpr`, subPathExpr, 'subPathExpr and subPath are mutually exclusive');
    validateDescendingPath(errors, `${list}.subPathExpr`, subPathExpr);
  }
  if (mountPropagation !== undefined) {
    const field = `${list}.mountPropagation`;
    if (!PROPAGATIONS.includes(mountPropagation)) unsupported(errors, field, mountPropagation, PROPAGATIONS);
    if (mountPropagation === 'Bidirectional' && !isPrivileged)
      forbidden(errors, field, 'Bidirectional mount propagation is available only to privileged containers');
  }
  if (recursiveReadOnly === undefined || recursiveReadOnly === 'Disabled') return;
  const field = `${list}.recursiveReadOnly`;
  if (!RECURSIVE.includes(recursiveReadOnly)) {
    unsupported(errors, field, recursiveReadOnly, RECURSIVE);
    return;
  }
  if (mount.readOnly !== true) forbidden(errors, field, 'may only be specified when readOnly is true');
  if (mountPropagation !== undefined && mountPropagation !== 'None')
    forbidden(errors, field, 'may only be specified when mountPropagation is None or not specified');
}

function validateDevices(
  errors: Errors,
  field: string,
  devices: readonly VolumeDevice[],
  mounts: readonly VolumeMount[],
  volumes: ReadonlyMap<string, Volume>,
): void {
  const names = new Set<string>();
  const paths = new Set<string>();
  for (const [index, { name, devicePath }] of devices.entries()) {
    const at = `${field}[${index}]`;
    const volume = volumes.get(name);
    if (name === '') required(errors, `${at}.name`);
    if (names.has(name)) invalid(errors, `${at}.name`, name, 'must be unique');
    if (volume === undefined) missing(errors, `${at}.name`, name);
    else if (volume.persistentVolumeClaim === undefined && volume.ephemeral === undefined)
      invalid(
        errors,
        `${at}.name`,
        name,
        'can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode',
      );
    if (devicePath === '') required(errors, `${at}.devicePath`);
    if (paths.has(devicePath)) invalid(errors, `${at}.devicePath`, devicePath, 'must be unique');
    if (devicePath.split('/').includes('..'))
      invalid(errors, `${at}.devicePath`, devicePath, "can not contain backsteps ('..')");
    else paths.add(devicePath);
    if (mounts.some((mount) => mount.name === name))
      invalid(errors, `${at}.name`, name, 'must not already exist in volumeMounts');
    if (mounts.some(({ mountPath }) => mountPath === devicePath))
      invalid(errors, `${at}.devicePath`, devicePath, 'must not already exist as a path in volumeMounts');
    if (name !== '') names.add(name);
  }
}
