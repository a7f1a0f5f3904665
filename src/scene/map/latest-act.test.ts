import { expect, it } from 'vitest';
import { createCluster } from '../../engine/index.ts';
import { perform } from '../../engine/inputs/acts/acts.ts';
import { answered, watchCluster } from '../../headless/scene.ts';
import type { Act } from '../../model/protocol/act.ts';
import { textOf } from '../../testing/scenes/flaws.ts';
import type { Focus } from '../kit/focus.ts';
import { mapAt } from './index.ts';

const base = createCluster({ seed: 1 });
base.run('kubectl create deployment db --image=redis:7');
base.run('kubectl expose deployment db --port=6379');
base.advance(5_000);
base.run('kubectl create deployment web --image=nginx:1.27 --replicas=3');
base.advance(15_000);

function after(acts: readonly (Act | string)[], ms: number, focus: Focus = {}) {
  const cluster = base.fork();
  const watched = watchCluster(cluster);
  for (const act of acts) {
    if (typeof act === 'string') cluster.run(act);
    else perform(cluster, act);
  }
  cluster.advance(ms);
  cluster.publish();
  const choices = { layers: 'traffic,components' };
  return answered(mapAt('map'), watched, { choices, ...focus }, { width: 1440, height: 750 });
}

const breaking = (kind: string, target: string): Act => ({ act: 'inject', fault: { kind, target } });
const STORY = { step: { actors: [], parts: [], objects: [], messages: [] } };

it('tells of two pulled plugs together', () => {
  const plugs = ['kind-worker', 'kind-worker2'].map((node) => breaking('node-power-off', node));
  const scene = after(plugs, 20_000);
  expect(textOf(scene.boxes).replaceAll('\u00a0', ' ')).toMatch(/2 nodes silent/);
});

it('draws the pods of a stopped kubelet as running, because they are', () => {
  const words = textOf(after([breaking('kubelet-stop', 'kind-worker')], 70_000).boxes);
  expect(words).toContain('NotReady');
  expect(words).not.toContain('unreachable');
});

it('draws a call only from the pods whose revision has its address', () => {
  const calls = (ms: number): number =>
    after(['kubectl set env deployment/web DB_URL=redis://db:6379'], ms).boxes.filter(({ id }) =>
      id.startsWith('call/'),
    ).length;
  expect([calls(60), calls(60_000)]).toEqual([0, 3]);
});

it('lights only the kubelet that acts, although another one sends messages in the same step', () => {
  const parts = ['kubelet@kind-worker', 'kubelet@kind-worker2'];
  const step = { ...STORY.step, actors: ['kubelet@kind-worker2'], parts };
  const lit = after([], 1, { step, numbered: ['kubelet'] }).boxes.filter(({ isActive }) => isActive);
  expect(lit.map(({ id }) => id)).toEqual(step.actors);
});
