/** Keeps the claims of a copy bound, although none of the real cluster's storage drivers runs in it. */
import { part } from '../../../engine/kernel/parts.ts';
import type {
  CSIDriver,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  StorageClass,
} from '../../../model/api/generated/types.ts';
import { COPIED_DISK } from '../../../model/dump/cluster-copy.ts';
import { referencesOf } from '../../../model/objects/references.ts';
import { type Dump, fullNameOf } from './dump.ts';
import { ASSUMED } from './placeholders.ts';

const CLAIM = 'PersistentVolumeClaim';
const shareOf = (name: string): { server: string; path: string } => ({ server: 'nfs.example', path: `/${name}` });

export function bindVolumes(dump: Dump): void {
  for (const pod of dump.list<Pod>('Pod'))
    if (pod.spec.nodeName && !/Succeeded|Failed/.test(pod.status?.phase ?? '')) addMissingClaims(dump, pod);
  for (const claim of dump.list<PersistentVolumeClaim>(CLAIM))
    if (claim.status?.phase === 'Bound') addMissingVolume(dump, claim);
  for (const volume of dump.list<PersistentVolume>('PersistentVolume')) replaceDriver(dump, volume);
}

/** The scheduler has placed the pod, so its claims were bound. */
function addMissingClaims(dump: Dump, pod: Pod): void {
  for (const { kind, namespace, name } of referencesOf(pod)) {
    if (kind !== CLAIM || dump.get(kind, namespace, name)) continue;
    const volume = dump
      .list<PersistentVolume>('PersistentVolume')
      .find(
        ({ spec: { claimRef }, status }) =>
          status?.phase === 'Bound' && claimRef?.namespace === namespace && claimRef.name === name,
      );
    const {
      accessModes = ['ReadWriteOnce'],
      capacity = { storage: '1Gi' },
      storageClassName = '',
      volumeMode,
      claimRef,
    } = volume?.spec ?? {};
    const volumeName = volume?.metadata.name ?? `${namespace}.${name}`;
    const annotations = { ...ASSUMED, 'pv.kubernetes.io/bind-completed': 'yes' };
    dump.add({
      apiVersion: 'v1',
      kind,
      metadata: { name, namespace, uid: claimRef?.uid, annotations },
      spec: { accessModes, resources: { requests: capacity }, storageClassName, volumeMode, volumeName },
      status: { phase: 'Bound', accessModes, capacity },
    });
  }
}

function addMissingVolume(dump: Dump, claim: PersistentVolumeClaim): void {
  const { volumeName = '', accessModes, storageClassName, volumeMode, resources } = claim.spec;
  if (dump.get('PersistentVolume', '', volumeName)) return;
  const { namespace, name, uid } = claim.metadata;
  const claimRef = { apiVersion: 'v1', kind: CLAIM, namespace, name, uid };
  const capacity = claim.status?.capacity ?? resources?.requests;
  dump.add({
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: volumeName, annotations: ASSUMED },
    spec: { accessModes, capacity, claimRef, storageClassName, volumeMode, nfs: shareOf(volumeName) },
    status: { phase: 'Bound' },
  });
  dump.note('volumes', fullNameOf(claim));
}

/** A volume that is attached to one node at a time becomes a disk of the model's cloud, and any other a network share. */
function replaceDriver(dump: Dump, volume: PersistentVolume): void {
  const { csi: given, awsElasticBlockStore, gcePersistentDisk, azureDisk, ...spec } = volume.spec;
  const { name } = volume.metadata;
  const migrated =
    (awsElasticBlockStore && 'ebs.csi.aws.com') ??
    (gcePersistentDisk && 'pd.csi.storage.gke.io') ??
    (azureDisk && 'disk.csi.azure.com');
  const csi = migrated ? { driver: migrated, volumeHandle: name } : given;
  if (csi === undefined) return;
  dump.note('drivers', csi.driver);
  const isShared =
    spec.accessModes?.some((mode) => mode.endsWith('Many')) ||
    dump.get<CSIDriver>('CSIDriver', '', csi.driver)?.spec.attachRequired === false;
  if (isShared) dump.replace({ ...volume, spec: { ...spec, nfs: shareOf(name) } });
  else dump.annotate({ ...volume, spec: { ...spec, csi } } as PersistentVolume, { [COPIED_DISK]: 'true' });
}

export const disksIn = (dump: Dump): PersistentVolume[] =>
  dump.list<PersistentVolume>('PersistentVolume').filter(({ metadata }) => metadata.annotations?.[COPIED_DISK]);

/** The model's cloud provisions further disks of the classes in use, unless the real driver has left a claim waiting. */
export function replaceProvisioners(dump: Dump): void {
  const waiting = dump.list<PersistentVolumeClaim>(CLAIM).filter(({ status }) => status?.phase !== 'Bound');
  for (const name of new Set(disksIn(dump).map(({ spec }) => spec.storageClassName ?? ''))) {
    const found = dump.get<StorageClass>('StorageClass', '', name);
    if (found && !waiting.some(({ spec }) => spec.storageClassName === name))
      dump.replace({ ...found, provisioner: part('cluster-copy').diskDriver });
  }
}
