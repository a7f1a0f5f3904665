/** Whether a workload is in trouble, for the Apps view and for the pictures alike. */
import type { Deployment, Pod } from '../../model/api/generated/types.ts';
import { virtualTime } from './api-time.ts';
import type { App } from './apps.ts';
import { statusOf } from './cards/pods.ts';
import { FAINT } from './colours.ts';
import type { Summary } from './summaries.ts';

/** The word for the first pod that is in trouble. */
export function troubleOf(context: Parameters<typeof statusOf>[0], { sample }: App): string | undefined {
  return sample.map((pod) => statusOf(context, pod)).find(({ colour }) => colour !== FAINT)?.said;
}

/** A first start that takes longer is no longer excused. */
const LONGEST_START_MS = 120_000;

/** It is new, nothing has gone wrong, and none of its pods has been ready yet. */
export function isStarting(context: Parameters<typeof statusOf>[0], app: App | undefined): boolean {
  if (app === undefined || (app.object as Deployment).spec?.replicas === 0) return false;
  const createdAt = virtualTime(app.object.metadata.creationTimestamp) ?? -Infinity;
  // The API's times are whole seconds. A pod that came much later than its workload replaces another.
  const isFirst = ({ metadata, status }: Pod): boolean => {
    const ready = status?.conditions?.find(({ type }) => type === 'Ready');
    const hasBeenReady =
      ready?.status === 'True' ||
      (virtualTime(ready?.lastTransitionTime) ?? 0) > (virtualTime(status?.startTime) ?? 0) + 1_000;
    return !hasBeenReady && (virtualTime(metadata.creationTimestamp) ?? 0) <= createdAt + 10_000;
  };
  const isNew = context.state.now < createdAt + LONGEST_START_MS;
  return isNew && app.sample.every(isFirst) && troubleOf(context, app) === undefined;
}

/** It has failed, or it has a pod in trouble and none that is ready. */
export const isDown = (summary: Summary | undefined, trouble: string | undefined): boolean =>
  summary?.isBad === true || (trouble !== undefined && summary?.counts?.actual === 0);
