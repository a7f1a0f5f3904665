import type { Mirror } from '../../mirror/mirror.ts';
import { type PodSurroundings, podSurroundingsIn } from '../../model/pods/why-pod-waits.ts';

/** What has to be known to say why a workload lacks pods. */
export interface Surroundings extends PodSurroundings {
  readonly hasControllers: boolean;
}

export const surroundingsIn = (mirror: Mirror): Surroundings => ({
  ...podSurroundingsIn(mirror),
  hasControllers: !mirror.health.some(({ id, state }) => id === 'controllers' && state === 'stopped'),
});
