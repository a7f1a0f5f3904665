import type {
  AzureDiskVolumeSource,
  FCVolumeSource,
  ISCSIVolumeSource,
  Volume,
} from '../../../../model/api/generated/types.ts';
import { checkLabel, checkSubdomain } from '../../../../model/api/names.ts';
import {
  complain,
  type Errors,
  invalid,
  required,
  requireFields,
  tooLong,
  unsupported,
  validateDescendingPath,
} from '../../validation/field.ts';

/** What each kind of disk or share cannot do without. */
const NEEDED: Partial<Record<keyof Volume, string>> = {
  awsElasticBlockStore: 'volumeID',
  azureDisk: 'diskName diskURI',
  azureFile: 'secretName shareName',
  cephfs: 'monitors',
  cinder: 'volumeID',
  flexVolume: 'driver',
  gcePersistentDisk: 'pdName',
  gitRepo: 'repository',
  glusterfs: 'endpoints path',
  iscsi: 'targetPortal iqn',
  nfs: 'server path',
  persistentVolumeClaim: 'claimName',
  photonPersistentDisk: 'pdID',
  portworxVolume: 'volumeID',
  rbd: 'monitors image',
  scaleIO: 'gateway system volumeName',
  vsphereVolume: 'volumePath',
};
const HOST_AND_PORT = 'must be a host:port pair or multiple pairs separated by commas';

/** Disks of clouds, shares of file servers and drivers. Source: pkg/apis/core/validation/validation.go (validate*VolumeSource) */
export function validateDisk(errors: Errors, path: string, type: Exclude<keyof Volume, 'name'>, volume: Volume): void {
  const at = type === 'gcePersistentDisk' ? path.replace(/gcePersistentDisk$/, 'persistentDisk') : path;
  requireFields(errors, at, volume[type], NEEDED[type]);
  const { csi, flexVolume, flocker, gitRepo, nfs, quobyte, storageos } = volume;
  const disk = volume.gcePersistentDisk ?? volume.awsElasticBlockStore;
  if (disk !== undefined) outOf(errors, `${at}.partition`, disk.partition, 1);
  if (gitRepo?.directory !== undefined) validateDescendingPath(errors, `${at}.directory`, gitRepo.directory);
  if (nfs !== undefined && !nfs.path.startsWith('/'))
    invalid(errors, `${at}.path`, nfs.path, 'must be an absolute path');
  if (volume.iscsi !== undefined) validateIscsi(errors, at, volume.iscsi);
  if (volume.fc !== undefined) validateFibreChannel(errors, at, volume.fc);
  if (volume.azureDisk !== undefined) validateAzureDisk(errors, at, volume.azureDisk);
  if (flocker !== undefined) {
    const { datasetName, datasetUUID } = flocker;
    if (!datasetName && !datasetUUID) required(errors, at, 'one of datasetName and datasetUUID is required');
    if (datasetName && datasetUUID)
      invalid(errors, at, 'resource', 'datasetName and datasetUUID can not be specified simultaneously');
    if (datasetName?.includes('/')) invalid(errors, `${at}.datasetName`, datasetName, "must not contain '/'");
  }
  for (const option in flexVolume?.options)
    if (/\.(kubernetes|k8s)\.io$/i.test(`.${option.split('/')[0]}`))
      invalid(errors, `${at}.options[${option}]`, option, 'kubernetes.io and k8s.io namespaces are reserved');
  if (quobyte !== undefined) {
    if (quobyte.registry === '') required(errors, `${at}.registry`, HOST_AND_PORT);
    else if ((quobyte.tenant ?? '').length >= 65)
      required(errors, `${at}.tenant`, 'must be a UUID and may not exceed a length of 64 characters');
    else
      for (const pair of quobyte.registry.split(','))
        if (!/^(\[[^[\]]*\]|[^:[\]]*):[^:[\]]*$/.test(pair))
          invalid(errors, `${at}.registry`, quobyte.registry, HOST_AND_PORT);
    requireFields(errors, at, quobyte, 'volume');
  }
  if (storageos !== undefined) {
    const { volumeName = '', volumeNamespace } = storageos;
    if (volumeName === '') required(errors, `${at}.volumeName`);
    else complain(errors, `${at}.volumeName`, volumeName, checkLabel(volumeName));
    if (volumeNamespace) complain(errors, `${at}.volumeNamespace`, volumeNamespace, checkLabel(volumeNamespace));
  }
  const secret = volume.cinder?.secretRef ?? storageos?.secretRef;
  if (secret !== undefined) requireFields(errors, `${at}.secretRef`, secret, 'name');
  if (csi !== undefined) {
    validateDriver(errors, `${at}.driver`, csi.driver);
    const publish = csi.nodePublishSecretRef;
    if (publish === undefined) return;
    if (!publish.name) required(errors, `${at}.nodePublishSecretRef.name`);
    else complain(errors, `${at}.name`, publish.name, checkSubdomain(publish.name));
  }
}

/** Source: the same file (ValidateCSIDriverName) */
export function validateDriver(errors: Errors, field: string, driver: string): void {
  if (driver === '') {
    required(errors, field);
    return;
  }
  if (driver.length > 63) tooLong(errors, field, 63);
  complain(errors, field, driver, checkSubdomain(driver.toLowerCase()));
}

/** Upstream lets zero pass and says that it does not. */
function outOf(errors: Errors, field: string, value = 0, first = 0): void {
  if (value < 0 || value > 255) invalid(errors, field, value, `must be between ${first} and 255, inclusive`);
}

const INITIATORS = [
  /iqn\.\d{4}-\d{2}\.([A-Za-z0-9-.]+)(:[^,;*&$|\s]+)$/,
  /^eui.[A-Za-z0-9]{16}$/,
  /^naa.[A-Za-z0-9]{32}$/,
];

function validateIscsi(errors: Errors, at: string, disk: ISCSIVolumeSource): void {
  if (disk.iqn !== '') validateInitiator(errors, `${at}.iqn`, disk.iqn);
  outOf(errors, `${at}.lun`, disk.lun);
  if ((disk.chapAuthDiscovery || disk.chapAuthSession) && disk.secretRef === undefined)
    required(errors, `${at}.secretRef`);
  if (disk.initiatorName !== undefined) validateInitiator(errors, `${at}.initiatorname`, disk.initiatorName);
}

function validateInitiator(errors: Errors, field: string, name: string): void {
  const shape = INITIATORS[['iqn', 'eui', 'naa'].findIndex((prefix) => name.startsWith(prefix))];
  if (shape === undefined) invalid(errors, field, name, 'must be valid format starting with iqn, eui, or naa');
  else if (!shape.test(name)) invalid(errors, field, name, 'must be valid format');
}

function validateFibreChannel(errors: Errors, at: string, { targetWWNs = [], wwids = [], lun }: FCVolumeSource): void {
  const field = `${at}.targetWWNs`;
  if (targetWWNs.length === 0) {
    if (wwids.length === 0) required(errors, field, 'must specify either targetWWNs or wwids, but not both');
    return;
  }
  if (wwids.length > 0) invalid(errors, field, targetWWNs, 'targetWWNs and wwids can not be specified simultaneously');
  if (lun === undefined) required(errors, `${at}.lun`, 'lun is required if targetWWNs is specified');
  else outOf(errors, `${at}.lun`, lun);
}

const CACHING = ['None', 'ReadOnly', 'ReadWrite'];
const AZURE_KINDS = ['Dedicated', 'Managed', 'Shared'];

function validateAzureDisk(errors: Errors, at: string, { cachingMode, kind, diskURI }: AzureDiskVolumeSource): void {
  if (cachingMode !== undefined && !CACHING.includes(cachingMode))
    unsupported(errors, `${at}.cachingMode`, cachingMode, CACHING);
  if (kind !== undefined && !AZURE_KINDS.includes(kind)) unsupported(errors, `${at}.kind`, kind, AZURE_KINDS);
  const [start, form] =
    kind === 'Managed'
      ? [
          '/subscriptions/',
          '/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}',
        ]
      : ['https://', 'https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd'];
  if (kind !== undefined && !diskURI.startsWith(start)) unsupported(errors, `${at}.diskURI`, diskURI, [form]);
}
