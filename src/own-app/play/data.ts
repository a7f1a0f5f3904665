/** Data that does not follow its pod, and whether a run has lost it. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { PersistentVolumeClaim } from '../../model/api/generated/types.ts';
import { isBeingDeleted } from '../../model/api/object.ts';
import type { DataLoss, Storage } from '../../model/apps/storage.ts';
import { dataPlaceOf, isFragile } from '../../model/apps/workload-data.ts';
import type { Survey } from '../../model/drill/survey.ts';
import { keyIn } from '../../model/objects/keys.ts';
import { appOf, type PodsByWorkload } from './workloads.ts';

const DEFAULT_CLASS = 'storageclass.kubernetes.io/is-default-class';

/** It needs no run, so it also covers the workloads that have not started. */
export const storageIn = (cluster: SimulatedCluster): Storage[] =>
  appOf(cluster).flatMap((one) => {
    const place = dataPlaceOf(cluster, one);
    return place ? { workload: keyIn(one), ...place } : [];
  });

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
