import type { Act } from '../../../model/protocol/act.ts';
import { ANY_NODE, WITH_CALLS } from '../../../model/views/users.ts';
import { apply, service, workload } from '../../../scene/kit/sheet/examples.ts';
import { readyAfter } from '../../../scene/kit/sheet/workloads.ts';
import type { StartOptions } from '../../kit/start.ts';
import { call } from '../../session/calls.ts';
import { attempt } from '../../session/cluster.ts';
import type { Session } from '../../session/session.ts';
import { tellSince } from '../../session/story.ts';
import { setChoice } from '../../session/view.ts';
import { untilRunning } from '../runs/reload.ts';

/** It can be updated without a gap, and needs so little CPU that only a small request lets a crowd exceed it. */
const CONTAINER = {
  ...readyAfter(2),
  ports: [{ containerPort: 8080 }],
  lifecycle: { preStop: { sleep: { seconds: 2 } } },
  resources: { requests: { cpu: '12m' } },
};

export const SHOP_SETUP: readonly (readonly [Act, thenMs: number])[] = [
  [apply(workload('shop', { replicas: 3, container: CONTAINER }), service('shop', { type: 'NodePort' })), 40_000],
  [{ act: 'ask', users: { to: 'Service/default/shop', via: ANY_NODE, perSecond: 6, ...WITH_CALLS } }, 3_000],
];

/** Fills the new cluster with a shop and its customers. How they came there is not told. */
export async function openShop(session: Session, { speed, playing }: StartOptions): Promise<void> {
  const { source, mirror } = session;
  setChoice(session, 'preparing', 'yes');
  await untilRunning(session);
  source.speed(1);
  source.play();
  for (const [act, thenMs] of SHOP_SETUP) {
    await attempt(session, act);
    await call(session, 'run', 'pass', mirror.now + thenMs);
  }
  tellSince(session, mirror.now);
  source.speed(speed);
  if (!playing) source.pause();
  setChoice(session, 'preparing', undefined);
}
