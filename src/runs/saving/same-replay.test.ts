import { expect, it } from 'vitest';
import type { Act } from '../../model/protocol/act.ts';
import { open, Player } from './test-runs.ts';

const ask = (name: string): Act => ({ act: 'ask', users: { name, to: 'Service/default/web', perSecond: 2 } });

function withWeb(): Player {
  const player = new Player({ seed: 1, workers: 1 });
  player.type('kubectl run web --image=nginx && kubectl expose pod web --port=80 --type=NodePort', 20_000);
  return player;
}

it('several acts at one instant replay with the same digest', () => {
  const player = withWeb();
  for (const name of ['one', 'two']) player.history.input(ask(name), () => {});
  player.act({ act: 'inject', fault: { kind: 'node-power-off', target: 'kind-worker' } }, 2_000);
  expect(open(player.save()).player.cluster.digest()).toBe(player.cluster.digest());
});

it('after a node is added, users come in by the same node as in a copy of the cluster', () => {
  const player = withWeb();
  player.act(ask('one'), 1_000);
  player.act({ act: 'machine', command: { do: 'add' } }, 60_000);
  const copy = player.cluster.fork();
  for (const cluster of [player.cluster, copy]) cluster.advanceTo(cluster.now + 2_000);
  expect(copy.digest()).toBe(player.cluster.digest());
});
