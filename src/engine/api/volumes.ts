import type {
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  StorageClass,
  Volume,
} from '../../model/api/generated/types.ts';
import { compareQuantities } from '../../model/api/quantity.ts';
import { COPIED_DISK } from '../../model/dump/cluster-copy.ts';

// Source: staging/src/k8s.io/component-helpers/storage/volume/pv_helpers.go
export const BIND_COMPLETED = 'pv.kubernetes.io/bind-completed';
export const BOUND_BY_CONTROLLER = 'pv.kubernetes.io/bound-by-controller';
export const PROVISIONED_BY = 'pv.kubernetes.io/provisioned-by';
export const SELECTED_NODE = 'volume.kubernetes.io/selected-node';
export const STORAGE_PROVISIONER = 'volume.kubernetes.io/storage-provisioner';
export const BETA_CLASS = 'volume.beta.kubernetes.io/storage-class';
export const CLAIM_PROTECTION = 'kubernetes.io/pvc-protection';
export const VOLUME_PROTECTION = 'kubernetes.io/pv-protection';

/** kind's provisioner, and where it runs. */
export const MINIKUBE_HOST_PATH = 'k8s.io/minikube-hostpath';
export const LOCAL_PATH = 'rancher.io/local-path';
export const LOCAL_PATH_NAMESPACE = 'local-path-storage';
export const LOCAL_PATH_ACCOUNT = 'local-path-provisioner-service-account';

/** The CSI driver of the cloud's disks. */
export const DISK_DRIVER = 'disk.csi.cloud.example';
export const DISKS_PER_MACHINE = 16;
/** Source: pkg/controller/volume/attachdetach/attach_detach_controller.go (ReconcilerMaxWaitForUnmountDuration) */
export const FORCED_DETACH_MS = 360_000;

/** The cloud's name for the disk behind a volume, if it is one. */
export const diskOf = ({ metadata, spec: { csi } }: PersistentVolume): string | undefined =>
  csi?.driver === DISK_DRIVER || metadata.annotations?.[COPIED_DISK] ? csi?.volumeHandle : undefined;

/** What a Node's status calls a driver's volume. */
export const attachedNameOf = ({ spec: { csi } }: PersistentVolume): string =>
  `kubernetes.io/csi/${csi?.driver}^${csi?.volumeHandle}`;

/** The name of the class of a claim or a volume, '' for none; the old annotation wins over the field. */
export function classNameOf({ metadata, spec }: PersistentVolume | PersistentVolumeClaim): string {
  return metadata.annotations?.[BETA_CLASS] ?? spec.storageClassName ?? '';
}

/** Whether a claim says anything of its class: an empty name says that it wants none. */
export function namesClass({ metadata, spec }: PersistentVolumeClaim): boolean {
  return spec.storageClassName !== undefined || metadata.annotations?.[BETA_CLASS] !== undefined;
}

const DEFAULT_MARKS = [
  'storageclass.kubernetes.io/is-default-class',
  'storageclass.beta.kubernetes.io/is-default-class',
];

/** Whether a class is marked as the one for claims that name none. */
export function isDefaultClass({ metadata: { annotations } }: StorageClass): boolean {
  return DEFAULT_MARKS.some((mark) => annotations?.[mark] === 'true');
}

/** The newest of the default classes. Source: pkg/volume/util/storageclass.go */
export function defaultClassOf(classes: Iterable<StorageClass>): StorageClass | undefined {
  const isBefore = ({ metadata: a }: StorageClass, { metadata: b }: StorageClass): boolean =>
    a.creationTimestamp === b.creationTimestamp
      ? a.name < b.name
      : (a.creationTimestamp ?? '') > (b.creationTimestamp ?? '');
  return [...classes].filter(isDefaultClass).sort((a, b) => (isBefore(a, b) ? -1 : 1))[0];
}

/** The claim behind a volume of a pod; that of an ephemeral volume is named after both. */
export function claimNameOf(pod: Pod, volume: Volume): string | undefined {
  return volume.ephemeral ? `${pod.metadata.name}-${volume.name}` : volume.persistentVolumeClaim?.claimName;
}

/** The size that a claim asks for. */
export function requestOf({ spec }: PersistentVolumeClaim): string | undefined {
  return spec.resources?.requests?.storage;
}

/** Whether a bound claim asks for more than it has. */
export function wantsMore(claim: PersistentVolumeClaim): boolean {
  return claim.status?.phase === 'Bound' && compareQuantities(requestOf(claim), claim.status.capacity?.storage) > 0;
}

const SHORT_MODES = { ReadWriteOnce: 'RWO', ReadOnlyMany: 'ROX', ReadWriteMany: 'RWX', ReadWriteOncePod: 'RWOP' };

/** `RWO,ROX`. Source: pkg/apis/core/helper/helpers.go (GetAccessModesAsString) */
export function accessModesText(modes: readonly string[] = []): string {
  return Object.entries(SHORT_MODES)
    .flatMap(([mode, short]) => (modes.includes(mode) ? [short] : []))
    .join(',');
}
