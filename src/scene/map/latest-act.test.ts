import { expect, it } from 'vitest';
import { createCluster } from '../../engine/index.ts';
import { perform } from '../../engine/inputs/acts/acts.ts';
import type { Act } from '../../model/protocol/act.ts';
import { answered, watchCluster } from '../../server/headless/scene.ts';
import type { Focus } from '../kit/focus.ts';
import { remove } from '../kit/sheet/acts.ts';
import { textOf } from '../testing/flaws.ts';
import { mapAt } from './index.ts';
import { trailOf } from './test-claims.ts';

const base = createCluster({ seed: 1 });
base.run('kubectl create deployment db --image=redis:7');
base.run('kubectl expose deployment db --port=6379');
base.advance(5_000);
base.run('kubectl create deployment web --image=nginx:1.27 --replicas=3');
base.advance(15_000);
const pod = base.list('Pod', 'default').find(({ metadata }) => metadata.name.startsWith('web'))!.metadata.name;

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

it('has a trail of the last command while nothing else has been done', () => {
  expect(trailOf(after([], 1, STORY))[0]).toBe('1. You asked for 3 pods of web');
});

it.each([
  ['a command that has not written anything yet', remove(`Pod/default/${pod}`)],
  ['a fault that is over at once', breaking('container-oom', `default/${pod}`)],
  ['a fault that lasts', breaking('kubelet-stop', 'kind-worker')],
])('drops that trail at %s', (_, act) => {
  expect(trailOf(after([act], 2, STORY)).join()).not.toMatch(/asked for|created/);
});

it('names the image of a release, and the pods that replace evicted ones', () => {
  expect(trailOf(after(['kubectl set image deployment/web nginx=nginx:1.28'], 1))[0]).toBe(
    '1. You set the image to nginx:1.28',
  );
  expect(trailOf(after([breaking('node-power-off', 'kind-worker')], 360_000)).join()).toMatch(
    /replaced .* evicted pod/,
  );
});

it('has no trail of what has prepared a slide or a detour', () => {
  const guided = { touch: [], hasNote: false, isSilent: false, isPresented: true };
  expect(trailOf(after([], 1, { ...STORY, guided, commandsFrom: base.now }))).toEqual([]);
});

it('tells of two pulled plugs together', () => {
  const plugs = ['kind-worker', 'kind-worker2'].map((node) => breaking('node-power-off', node));
  const scene = after(plugs, 20_000);
  expect(trailOf(scene)[0]).toBe('1. You unplugged 2 nodes');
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
