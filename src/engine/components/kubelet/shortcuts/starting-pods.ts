/** What a kubelet leaves out while pods start in a busy cluster that nobody looks at (docs/decisions/0007). */
import type { ContainerStatus } from '../../../../model/api/generated/types.ts';
import { after, type Kubelet } from '../kubelet.ts';
import type { PodWorker } from '../state.ts';

const HELD_MS = 5_000;

/** Holds back the status of a new pod until it is ready or in trouble, so that one write replaces up to five. */
export function holdsStatus(k: Kubelet, { uid, stage, status, base, observedAt }: PodWorker): boolean {
  const { env, state } = k;
  const leftMs = observedAt + HELD_MS - env.now;
  if (leftMs <= 0 || base?.startTime !== undefined || stage !== 'sync' || !env.backlog?.holdsStatuses) return false;
  const { phase, containerStatuses = [], initContainerStatuses = [] } = status;
  if (phase !== 'Pending' && (phase !== 'Running' || containerStatuses.every(({ ready }) => ready))) return false;
  if (containerStatuses.some(hasEnded) || initContainerStatuses.some((one) => hasEnded(one) && !one.ready))
    return false;
  if (state.unpublished.size === 0) after(k, 'status-batch', leftMs);
  state.unpublished.set(uid, true);
  return true;
}

const hasEnded = ({ state, lastState }: ContainerStatus): boolean =>
  Boolean(state?.terminated ?? lastState?.terminated);

/** A pod that waits for a ConfigMap or a Secret has no files yet, so they need not be written again when it comes. */
export const skipsRefresh = ({ env }: Kubelet, { sandbox, task }: PodWorker): boolean =>
  sandbox === null && task?.at === 'objects' && env.backlog?.isBusy === true;
