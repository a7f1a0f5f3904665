/** How memory and disk space are held against their thresholds. Source: pkg/kubelet/eviction/eviction_manager.go */
import { bytes } from '../../../model/api/quantity.ts';
import type { Kubelet } from './kubelet.ts';
import { settingsOf, type Thresholds } from './settings.ts';
import { EVICTED, type PodWorker } from './state.ts';

/** Below this the node reports pressure, even while the grace period of a soft threshold lasts. */
export const pressureBytes = ({ hard, soft }: Thresholds): number => Math.max(bytes(hard), bytes(soft));

/** A threshold that calls for an eviction now. */
export interface MetThreshold {
  readonly quantity: string;
  readonly isSoft: boolean;
}

/** Notes since when a soft threshold has been met, so it has to be called for every measurement. */
export function metThreshold(
  { state, env }: Kubelet,
  since: 'memoryLowSince' | 'diskLowSince',
  { hard, soft, softGraceMs = 0 }: Thresholds,
  availableBytes: number,
): MetThreshold | undefined {
  const { node, pods } = state;
  if (availableBytes < bytes(soft)) node[since] ??= env.now;
  else if (node[since] !== undefined) delete node[since];
  if (availableBytes < bytes(hard)) return { quantity: hard, isSoft: false };
  if (soft === undefined || node[since] === undefined || env.now - node[since] < softGraceMs) return undefined;
  const isEvicting = [...pods.values()].some(
    ({ stage, verdict }) => stage === 'terminating' && verdict?.reason === EVICTED,
  );
  return isEvicting ? undefined : { quantity: soft, isSoft: true };
}

export function evictionGraceSeconds({ state }: Kubelet, { pod }: PodWorker, { isSoft }: MetThreshold): number {
  const most = settingsOf(state.config).maxEvictionGraceSeconds;
  return isSoft ? Math.min(most, pod.spec.terminationGracePeriodSeconds ?? most) : 1;
}
