/** Data that does not follow its pod, and whether a run has lost it. */
import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Container, PersistentVolume, PersistentVolumeClaim, Pod } from '../../model/api/generated/types.ts';
import { isBeingDeleted } from '../../model/api/object.ts';
import type { DataLoss, Storage } from '../../model/drill.ts';
import { podTemplateOf } from '../../model/references.ts';
import { databaseIn } from './roles.ts';
import { objectAt, type PodsByWorkload, podsByWorkload } from './workloads.ts';

type Fragile = Pick<DataLoss, 'place' | 'path'>;

/** What belongs to the node is meant to differ from node to node. */
const OF_NODE =
  /^\/($|(proc|sys|dev|etc|run|boot|lib|usr|var\/(run|log|lib\/(docker|kubelet|containerd)))(\/|$))|\.sock$/;
const NOT_DATA = /(^|[^a-z])(tmp|temp|cache|logs?|run|shm|etc|conf|config|certs?|tls|plugins|scripts|initdb)([^a-z]|$)/;
const DEFAULT_CLASS = 'storageclass.kubernetes.io/is-default-class';
const OF_SETTINGS = ['configMap', 'secret', 'projected', 'downwardAPI'];

function volumeOf(cluster: SimulatedCluster, pod: Pod, claimName: string): PersistentVolume | undefined {
  const claim = cluster.get('PersistentVolumeClaim', pod.metadata.namespace ?? '', claimName);
  const bound = (claim as PersistentVolumeClaim | undefined)?.spec?.volumeName ?? '';
  return cluster.get('PersistentVolume', '', bound) as PersistentVolume | undefined;
}

/** Where a container can write data. `durable` follows the pod, or holds it on its node. */
function storageOf(cluster: SimulatedCluster, pod: Pod, container: Container): (Fragile | 'durable')[] {
  return (container.volumeMounts ?? []).flatMap(({ name, mountPath, readOnly }): (Fragile | 'durable')[] => {
    const volume = pod.spec.volumes?.find((one) => one.name === name);
    if (volume === undefined || readOnly || OF_SETTINGS.some((kind) => kind in volume)) return [];
    const onNode = (path: string): Fragile[] =>
      OF_NODE.test(path) && !/data/.test(path) ? [] : [{ place: 'hostPath', path }];
    if (volume.persistentVolumeClaim) {
      const { hostPath, nodeAffinity } = volumeOf(cluster, pod, volume.persistentVolumeClaim.claimName)?.spec ?? {};
      return hostPath && !nodeAffinity ? [{ place: 'hostPathVolume', path: hostPath.path }] : ['durable'];
    }
    if (!volume.hostPath && !volume.emptyDir) return ['durable'];
    if (NOT_DATA.test(mountPath) && !/data/.test(mountPath)) return [];
    if (volume.emptyDir) return [{ place: 'emptyDir', path: mountPath }];
    return /File|Socket|Device/.test(volume.hostPath?.type ?? '') ? [] : onNode(volume.hostPath?.path ?? '');
  });
}

/** A Redis that is told not to save, or whatever is called a cache, is meant to forget. */
const isCache = ({ metadata }: Pod, { command = [], args = [] }: Container): boolean =>
  /cache/.test(metadata.name) || /--save ("" |'' | )--appendonly no/.test([...command, ...args].join(' '));

/** Only a database or a queue is known to keep data in an emptyDir or in its container. */
export function fragileStorageOf(cluster: SimulatedCluster, workload: string, pod: Pod): Fragile | undefined {
  const object = objectAt(cluster, workload);
  if (object === undefined || object.kind === 'DaemonSet') return undefined;
  const database = databaseIn(object);
  if (database && isCache(pod, database)) return undefined;
  // The pod also has the mounts that admission has added.
  const containers = pod.spec.containers.filter(({ name }) => database === undefined || name === database.name);
  const all = containers.flatMap((one) => storageOf(cluster, pod, one));
  const fragile = all.filter((one) => one !== 'durable');
  const onNode = fragile.find(({ place }) => place !== 'emptyDir');
  if (database === undefined) return onNode;
  return all.includes('durable') ? undefined : (onNode ?? fragile[0] ?? { place: 'container' });
}

/** It needs no run, so it also covers the workloads that have not started. */
export function storageIn(cluster: SimulatedCluster, workloads: readonly string[]): Storage[] {
  const groups = podsByWorkload(cluster);
  return workloads.flatMap((workload): Storage | [] => {
    const object = objectAt(cluster, workload);
    if (object === undefined || object.kind === 'DaemonSet') return [];
    const pod = groups.get(workload)?.[0] ?? ({ metadata: object.metadata, spec: podTemplateOf(object)?.spec } as Pod);
    const fragile = fragileStorageOf(cluster, workload, pod);
    if (fragile) return { workload, ...fragile };
    const all = pod.spec.containers.flatMap((one) => storageOf(cluster, pod, one));
    const isLocal = pod.spec.volumes?.some(({ persistentVolumeClaim: claim }) =>
      JSON.stringify((claim && volumeOf(cluster, pod, claim.claimName)?.spec?.nodeAffinity) ?? '').includes('hostname'),
    );
    if (all.includes('durable')) return { workload, place: isLocal ? 'localVolume' : 'volume' };
    if (databaseIn(object)) return { workload, place: 'cache' };
    return all.length > 0 ? { workload, place: 'scratch' } : [];
  });
}

export const hasOtherClasses = (cluster: SimulatedCluster): boolean =>
  (cluster.list('PersistentVolumeClaim') as PersistentVolumeClaim[]).some(
    ({ spec }) =>
      cluster.get('StorageClass', '', spec?.storageClassName ?? '')?.metadata.annotations?.[DEFAULT_CLASS] !== 'true',
  );

/** Compares the pods of a workload before a failure with those at the end of its run. */
export function dataLostBy(
  cluster: SimulatedCluster,
  workload: string,
  [before, after]: readonly [PodsByWorkload, PodsByWorkload],
): DataLoss | undefined {
  const old = before.get(workload) ?? [];
  const storage = old[0] && fragileStorageOf(cluster, workload, old[0]);
  if (storage === undefined) return undefined;
  const now = (after.get(workload) ?? []).filter((pod) => !isBeingDeleted(pod));
  const gone = old.find(({ metadata }) => !now.some((pod) => pod.metadata.uid === metadata.uid));
  if (gone === undefined) return undefined;
  if (storage.place === 'emptyDir' || storage.place === 'container') return { workload, ...storage };
  const to = now.find(({ spec }) => spec.nodeName && !old.some((pod) => pod.spec.nodeName === spec.nodeName));
  return to && { workload, ...storage, from: gone.spec.nodeName, to: to.spec.nodeName };
}
