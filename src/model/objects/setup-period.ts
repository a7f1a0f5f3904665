import type { KubernetesObject } from '../api/object.ts';

/** A cluster gets its own objects in its first seconds, and is handed to its user a minute or more later. */
const SETUP_MS = 30_000;

export const createdAt = (object: KubernetesObject | undefined): number =>
  Date.parse(object?.metadata.creationTimestamp ?? '');

/** When a cluster created its own objects, judging by its Namespace `kube-system`. Compare with `createdAt`. */
export function setupPeriodOf(kubeSystem: KubernetesObject | undefined): { from: number; until: number } {
  const startedAt = createdAt(kubeSystem);
  return { from: startedAt - SETUP_MS, until: startedAt + SETUP_MS };
}
