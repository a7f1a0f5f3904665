import { componentName } from '../../../scene/kit/components.ts';
import { replicasOf } from '../../../scene/kit/status.ts';
import type { Session } from '../../session/session.ts';
import { type Choice, choiceOf } from './choice.ts';
import { TEXT } from './text.ts';

export const CONTROL_PLANE = ['apiserver', 'etcd', 'scheduler', 'controller-manager', 'cloud-controller-manager'];

/** Ways to keep a component of the control plane down: all of its replicas, or so many that etcd has no majority. */
export function waysToStop(session: Session, component: string): Choice[] {
  const all = replicasOf(session.mirror, component);
  const running = all.filter((one) => one.running);
  const leftRunning = new Set([component === 'etcd' ? Math.floor(all.length / 2) : 0, 0]);
  return [...leftRunning]
    .filter((left) => left < running.length)
    .map((left) =>
      choiceOf(session, {
        id: `stop ${component} ${left}`,
        label: TEXT.stop(componentName(component), all.length - left, all.length),
        effect: '',
        line: '',
        acts: running
          .slice(left)
          .map(({ address }) => ({ act: 'inject', fault: { kind: 'component-crash', target: address, stay: true } })),
      }),
    );
}
