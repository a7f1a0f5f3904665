/** Data that does not follow its pod, and whether a run has lost it. */
import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { PersistentVolumeClaim } from '../../model/api/generated/types.ts';
import { isBeingDeleted, type KubernetesObject } from '../../model/api/object.ts';
import type { DataLoss } from '../../model/drill-rows.ts';
import type { Storage, Survey } from '../../model/drill-survey.ts';
import { podTemplateOf } from '../../model/references.ts';
import { dataPlaceOf, isFragile } from '../../model/workload-data.ts';
import { localFilesSettingOf, objectStoreSettingOf, stateSettingsOf } from './intent.ts';
import { isScheduler } from './roles.ts';
import type { Evidence } from './servers.ts';
import { objectAt, type PodsByWorkload } from './workloads.ts';

const DEFAULT_CLASS = 'storageclass.kubernetes.io/is-default-class';

const hasPorts = (workload: KubernetesObject): boolean =>
  podTemplateOf(workload)?.spec?.containers.some(({ ports }) => ports?.length) === true;

const isKept = (storage?: Pick<Storage, 'place'>): boolean => /volume|hostPath/i.test(storage?.place ?? '');

/** It needs no run, so it also covers the workloads that have not started. */
export function storageIn(cluster: SimulatedCluster, evidence: ReadonlyMap<string, Evidence>): Storage[] {
  const all = [...evidence].flatMap(([workload, { database, around }]) => {
    const object = objectAt(cluster, workload);
    if (object === undefined) return [];
    const [place, image] = [dataPlaceOf(cluster, object, around), podTemplateOf(object)?.spec?.containers[0]?.image];
    const { memory, sqlite } = stateSettingsOf(cluster, object);
    // A scheduler is given the variables of its app, and only puts jobs into a queue.
    const files = isScheduler(object) ? undefined : localFilesSettingOf(cluster, object);
    return { workload, place, image, object, database, memory, setting: sqlite ?? files };
  });
  return all.flatMap(({ workload, place, image, object, database, memory, setting }): Storage | [] => {
    if (memory && place?.place === 'container') return { workload, memoryFlag: memory, ...place };
    // Of the workloads that share a configuration, those without a port are only clients.
    const isClient = !hasPorts(object) && all.some((one) => one.memory === memory && hasPorts(one.object));
    if (memory && !isClient && object.kind !== 'DaemonSet' && (place === undefined || place.place === 'scratch'))
      return { workload, place: 'memory', memoryFlag: memory };
    // Charts give the same variables to every workload. If one has a volume for them, other programs probably ignore them.
    const keepers = all.filter((one) => one.setting === setting && isKept(one.place));
    // `REGISTRY_STORAGE=filesystem` tells of the workload `registry`, if there is one.
    const subject = `-${setting?.split('_')[0]?.toLowerCase()}`;
    const subjects = all.filter((one) => `-${one.object.metadata.name}`.endsWith(subject) && isKept(one.place));
    const isRead = [keepers, subjects].every((some) => some.length === 0 || some.some((one) => one.image === image));
    const hasNoPlace = place === undefined || (place.place === 'scratch' && !place.path);
    if (setting && isRead && hasNoPlace) return { workload, place: 'configured', setting };
    if (place === undefined) return [];
    const objectStore = setting || database ? undefined : objectStoreSettingOf(cluster, object);
    // Beside object storage, the name of an emptyDir is no longer a sign of lasting files.
    if (place.place === 'scratch' && objectStore) return { workload, place: 'scratch' };
    return { workload, ...place, ...(objectStore && { objectStore }) };
  });
}

export const hasOtherClasses = (cluster: SimulatedCluster): boolean =>
  (cluster.list('PersistentVolumeClaim') as PersistentVolumeClaim[]).some(
    ({ spec }) =>
      cluster.get('StorageClass', '', spec?.storageClassName ?? '')?.metadata.annotations?.[DEFAULT_CLASS] !== 'true',
  );

/** Compares the pods of a workload before a failure with those at the end of its run. */
export function dataLostBy(
  survey: Survey,
  workload: string,
  [before, after]: readonly [PodsByWorkload, PodsByWorkload],
): DataLoss | undefined {
  const old = before.get(workload) ?? [];
  const now = (after.get(workload) ?? []).filter((pod) => !isBeingDeleted(pod));
  const gone = old.find(({ metadata }) => !now.some((pod) => pod.metadata.uid === metadata.uid));
  if (gone === undefined) return undefined;
  const storage = survey.storage.find((one) => one.workload === workload);
  if (!isFragile(storage)) return undefined;
  if (storage.place === 'emptyDir' || storage.place === 'container') return storage;
  const to = now.find(({ spec }) => spec.nodeName && !old.some((pod) => pod.spec.nodeName === spec.nodeName));
  return to && { ...storage, from: gone.spec.nodeName, to: to.spec.nodeName };
}
