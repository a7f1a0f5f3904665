import type { Volume } from '../../../../model/api/generated/types.ts';
import { checkLabel, checkSubdomain } from '../../../../model/api/names.ts';
import {
  complain,
  duplicate,
  type Errors,
  forbidden,
  invalid,
  once,
  oneOf,
  required,
  unsupported,
  validatePathWithoutBacksteps,
} from '../../validation/field.ts';
import { validateClaimTemplate } from '../claim.ts';
import { validateDisk } from './disks.ts';
import { validateDownwardItems, validateItems, validateMode, validateProjected } from './projections.ts';

export const HOST_PATH_TYPES = [
  '',
  'BlockDevice',
  'CharDevice',
  'Directory',
  'DirectoryOrCreate',
  'File',
  'FileOrCreate',
  'Socket',
];
const PULL_POLICIES = ['Always', 'IfNotPresent', 'Never'];

type Type = Exclude<keyof Volume, 'name'>;

/** In the order in which upstream looks at them: the first one is judged, the others are too many. */
const TYPES =
  'emptyDir hostPath gitRepo gcePersistentDisk awsElasticBlockStore secret nfs iscsi glusterfs flocker persistentVolumeClaim rbd cinder cephfs quobyte downwardAPI fc flexVolume configMap azureFile vsphereVolume photonPersistentDisk portworxVolume azureDisk storageos projected scaleIO csi ephemeral image'.split(
    ' ',
  ) as Type[];
/** Two are spelled differently where they are too many. */
const MISSPELLED: Partial<Record<Type, string>> = { cephfs: 'cephFS', downwardAPI: 'downwarAPI' };

/**
 * Volumes of a Pod; gives those without a fault, which mounts may refer to. A template has no `podName`.
 * Source: pkg/apis/core/validation/validation.go (ValidateVolumes)
 */
export function validateVolumes(
  errors: Errors,
  field: string,
  volumes: readonly Volume[] | undefined,
  podName: string | undefined,
): Map<string, Volume> {
  const sound = new Map<string, Volume>();
  if (volumes === undefined) return sound;
  for (let index = 0; index < volumes.length; index++) {
    const volume = volumes[index] as Volume;
    const { name } = volume;
    const at = `${field}[${index}]`;
    const before = errors.length;
    validateSource(errors, at, volume, podName);
    if (name === '') required(errors, `${at}.name`);
    else complain(errors, `${at}.name`, name, checkLabel(name));
    if (sound.has(name)) duplicate(errors, `${at}.name`, name);
    if (errors.length === before) sound.set(name, volume);
    const claim = volume.persistentVolumeClaim?.claimName;
    if (claim !== undefined && podName !== undefined && isMadeFor(claim, podName, volumes))
      invalid(
        errors,
        `${at}.persistentVolumeClaim.claimName`,
        claim,
        'must not reference a PVC that gets created for an ephemeral volume',
      );
  }
  return sound;
}

const isMadeFor = (claim: string, podName: string, volumes: readonly Volume[]): boolean =>
  volumes.some(({ name, ephemeral }) => ephemeral !== undefined && claim === `${podName}-${name}`);

function validateSource(errors: Errors, at: string, volume: Volume, podName: string | undefined): void {
  let types: Type[] = [];
  for (const key in volume) if (key !== 'name') types.push(key as Type);
  if (types.length > 1) types = TYPES.filter((type) => types.includes(type));
  for (const [index, type] of types.entries()) {
    if (index === 0) validateOneSource(errors, `${at}.${type}`, volume, type);
    else forbidden(errors, `${at}.${MISSPELLED[type] ?? type}`, 'may not specify more than 1 volume type');
  }
  if (types.length === 0) required(errors, at, 'must specify a volume type');
  if (types[0] === 'ephemeral' && podName !== undefined && volume.name !== '') {
    const claim = `${podName}-${volume.name}`;
    for (const complaint of checkSubdomain(claim))
      invalid(errors, `${at}.name`, volume.name, `PVC name ${JSON.stringify(claim)}: ${complaint}`);
  }
  if (volume.iscsi?.initiatorName !== undefined && `${volume.name}:${volume.iscsi.targetPortal}`.length > 64)
    invalid(
      errors,
      `${at}.name`,
      volume.name,
      'Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if iscsi.initiatorName is specified.',
    );
}

function validateOneSource(errors: Errors, at: string, volume: Volume, type: Type): void {
  switch (type) {
    case 'emptyDir':
      if (volume.emptyDir?.sizeLimit?.startsWith('-'))
        forbidden(errors, `${at}.sizeLimit`, 'SizeLimit field must be a valid resource quantity');
      break;
    case 'hostPath': {
      const { path = '', type: kind } = volume.hostPath ?? {};
      if (path === '') {
        required(errors, `${at}.path`);
        break;
      }
      validatePathWithoutBacksteps(errors, `${at}.path`, path);
      if (kind !== undefined && !HOST_PATH_TYPES.includes(kind))
        unsupported(errors, `${at}.type`, kind, HOST_PATH_TYPES);
      break;
    }
    case 'secret':
      if (!volume.secret?.secretName) required(errors, `${at}.secretName`);
      validateMode(errors, `${at}.defaultMode`, volume.secret?.defaultMode);
      validateItems(errors, `${at}.items`, volume.secret?.items);
      break;
    case 'configMap':
      if (!volume.configMap?.name) required(errors, `${at}.name`);
      validateMode(errors, `${at}.defaultMode`, volume.configMap?.defaultMode);
      validateItems(errors, `${at}.items`, volume.configMap?.items);
      break;
    case 'downwardAPI':
      validateMode(errors, `${at}.defaultMode`, volume.downwardAPI?.defaultMode);
      validateDownwardItems(errors, at, volume.downwardAPI?.items);
      break;
    case 'projected': {
      const { projected } = volume;
      validateMode(errors, `${at}.defaultMode`, projected?.defaultMode);
      const sources = projected?.sources;
      if (sources !== undefined) once(errors, sources, () => validateProjected(errors, at, sources));
      break;
    }
    case 'ephemeral': {
      const template = volume.ephemeral?.volumeClaimTemplate;
      if (template === undefined) required(errors, `${at}.volumeClaimTemplate`);
      else validateClaimTemplate(errors, `${at}.volumeClaimTemplate`, template);
      break;
    }
    case 'image':
      // Only a Pod has to say which; that is asked where Pods are.
      oneOf(errors, `${at}.pullPolicy`, volume.image?.pullPolicy, PULL_POLICIES);
      break;
    default:
      validateDisk(errors, at, type, volume);
  }
}
