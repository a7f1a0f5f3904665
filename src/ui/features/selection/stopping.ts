import type { Mirror } from '../../../replay/mirror/mirror.ts';
import { componentName } from '../../../scene/kit/components.ts';
import { replicasOf } from '../../../scene/kit/status.ts';
import { TEXT } from '../../kit/free-play-text.ts';
import type { Offer } from './choice.ts';

export const CONTROL_PLANE = ['apiserver', 'etcd', 'scheduler', 'controller-manager', 'cloud-controller-manager'];

/** Ways to keep a component of the control plane down: all of its replicas, or so many that etcd has no majority. */
export function waysToStop(mirror: Mirror, component: string): Offer[] {
  const all = replicasOf(mirror, component);
  const running = all.filter((one) => one.running);
  const leftRunning = new Set([component === 'etcd' ? Math.floor(all.length / 2) : 0, 0]);
  return [...leftRunning]
    .filter((left) => left < running.length)
    .map((left) => ({
      id: `stop ${component} ${left}`,
      label: TEXT.stop(componentName(component), all.length - left, all.length),
      acts: running
        .slice(left)
        .map(({ address }) => ({ act: 'inject', fault: { kind: 'component-crash', target: address, stay: true } })),
    }));
}
