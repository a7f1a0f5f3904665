/** Whether a workload is in trouble, for the Apps view and for the pictures alike. */
import type { App } from './apps.ts';
import { FAINT } from './colours.ts';
import { statusOf } from './machines/pods.ts';
import type { Summary } from './summaries.ts';

/** The word for the first pod that is in trouble. */
export function troubleOf(context: Parameters<typeof statusOf>[0], { sample }: App): string | undefined {
  return sample.map((pod) => statusOf(context, pod)).find(({ colour }) => colour !== FAINT)?.said;
}

/** It has failed, or it has a pod in trouble and none that is ready. */
export const isDown = (summary: Summary | undefined, trouble: string | undefined): boolean =>
  summary?.isBad === true || (trouble !== undefined && summary?.counts?.actual === 0);
