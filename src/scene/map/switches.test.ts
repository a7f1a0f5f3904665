import { expect, it } from 'vitest';
import { createCluster, perform } from '../../engine/index.ts';
import { sceneOf, watchCluster } from '../../headless/scene.ts';
import { BAD } from '../kit/colours.ts';
import type { Box } from '../kit/scene.ts';
import { illustration } from '../kit/staging.ts';

const watched = watchCluster(createCluster({ workers: 2, seed: 1 }));

async function boxesFor(touch: readonly string[], prefix = 'switch/'): Promise<Box[]> {
  const focus = { staging: illustration(touch) };
  const { boxes } = await sceneOf(watched, { view: 'machines', focus });
  return boxes.filter(({ id }) => id.startsWith(prefix));
}

it('has only the switches that a lesson names', async () => {
  expect(await boxesFor(['*'])).toEqual([]);
  expect(await boxesFor(['*', 'switch/etcd'])).toMatchObject([{ id: 'switch/etcd' }]);
});

it.each(['scheduler', 'kubelet@kind-worker', 'containerd@kind-worker', 'kube-proxy@kind-worker'])(
  'the switch of %s keeps it down, and red, until it is pressed again',
  async (id) => {
    const { cluster, state } = watched;
    const [component = '', host = 'kind-control-plane'] = id.split('@');
    for (const runs of [false, true]) {
      const action = (await boxesFor([`switch/${id}`]))[0]?.action;
      if (action?.do === 'acts') for (const act of action.acts) perform(cluster, act);
      cluster.advanceTo(cluster.now + 20_000);
      cluster.publish();
      expect(state.machine(host)?.running.includes(component)).toBe(runs);
      expect(JSON.stringify(await boxesFor([], id)).includes(BAD)).toBe(!runs);
      expect(await boxesFor([], 'fault/')).toEqual([]);
    }
  },
);
