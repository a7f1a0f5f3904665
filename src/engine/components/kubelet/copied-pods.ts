/** How a kubelet takes over the pods of a real cluster, which have been admitted and started there already. */

import type { Container } from '../../../model/api/generated/types.ts';
import { type Observation, observationOf } from '../../../model/dump/cluster-copy.ts';
import { isRestoring, type Kubelet } from './kubelet.ts';
import { canRestartAll } from './restart-all.ts';
import type { PodWorker } from './state.ts';

const STARTING_MS = 15_000;

/** Nobody sees a copy's pods start, so the steps on the way need not be published. */
export const holdsStatus = (k: Kubelet, { isStatic }: PodWorker): boolean =>
  isRestoring(k) && !isStatic && k.env.now < k.state.startedAt + STARTING_MS;

/** The number of a container's next run. A copy, and a pod that restarts as a whole, go on counting from the status. */
export function nextAttempt(k: Kubelet, { pod, runs, status }: PodWorker, name: string): number {
  const run = runs[name];
  if (run) return run.attempt + 1;
  if (!isRestoring(k) && !canRestartAll(pod)) return 0;
  const statuses = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
  return statuses.find((one) => one.name === name)?.restartCount ?? 0;
}

export const observed = ({ state }: Kubelet, { pod }: PodWorker, container: Container): Observation | undefined =>
  state.config.copied && observationOf(pod, container);
