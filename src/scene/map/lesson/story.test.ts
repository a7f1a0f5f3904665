// @module-tag slow

import { expect, it } from 'vitest';
import { chainOn } from '../../../testing/map/claims.ts';
import { pictureFlaws } from '../../../testing/pictures/flaws.ts';
import { DESK, PHONE, Reader } from '../../../testing/pictures/reader.ts';
import { textOf } from '../../../testing/scenes/flaws.ts';
import { onWall } from '../../../ui/lessons/guide/on-wall.ts';
import { linksOf } from '../../kit/chain.ts';
import { BAD } from '../../kit/colours.ts';
import type { Scene } from '../../kit/scene.ts';
import { scale } from '../../kit/sheet/acts.ts';
import { ONE_POD } from './examples.ts';
import { picture } from './picture.ts';

/** The picture at the moment when each message of the story leaves, and at its end. */
function* scenesOf(reader: Reader): Generator<Scene> {
  for (const step of reader.beats) {
    for (const { from } of step.hops ?? []) yield reader.goTo(step, from).scene();
    yield reader.goTo(step, step.to).scene();
  }
}

it('brings in one part at a time, and ends on the chain of what each has done', () => {
  const reader = new Reader(picture).example('one').story(ONE_POD);
  const scenes = [...scenesOf(reader)];
  const parts = scenes.map(
    ({ boxes }) =>
      boxes.flatMap(({ id }) => /^(controller|scheduler|kubelet(?=@kind-worker$))/.exec(id)?.[1] ?? []).length,
  );
  expect([...new Set(parts)]).toEqual([0, 1, 2, 3]);
  expect(scenes.flatMap(chainOn)).toEqual([]);
  const last = reader.scene(DESK, { chain: { links: linksOf(reader.beats) } });
  expect(chainOn(last)).toEqual([
    '1. You: Desired state is stored',
    '2. Deployment controller: A ReplicaSet is created',
    '3. ReplicaSet controller: A pod is created',
    '4. Scheduler: The pod is scheduled',
    // The corner has no room for the kubelet's two further steps.
    '5. kubelet: The kubelet asks for the image',
  ]);
  expect([...scenes, last].flatMap((scene) => pictureFlaws(scene))).toEqual([]);
});

it('has no step for the exits of a scheduler that keeps crashing', () => {
  const told = [100, 400, 800, 5_000].flatMap((ms) => {
    const reader = new Reader(picture).example('one');
    reader.cluster.inject({ kind: 'component-crash', target: 'scheduler', stay: true });
    const { beats } = reader.wait(ms).story(ONE_POD);
    return beats.map(({ fact }) => fact.say);
  });
  expect(told).toContain('pods-made');
  expect(told).not.toContain('parts-ended');
});

it('draws all pods in one size, and says either of all or of none that they are pods', () => {
  const reader = new Reader(picture).example('nodes').act(scale('Deployment/default/shop', 4)).wait(10_000);
  for (const size of [DESK, PHONE]) {
    const { boxes } = reader.scene(size);
    const of = (prefix: string) => boxes.filter(({ id }) => id.startsWith(prefix));
    expect(of('Pod/')).toHaveLength(4);
    expect(new Set(of('Pod/').map(({ width }) => width)).size).toBe(1);
    expect(new Set(of('word/').map((word) => textOf([word]).startsWith('Pod'))).size).toBe(1);
  }
});

it('says how many pods a Deployment wants only on request', () => {
  const reader = new Reader(picture).example('nodes');
  expect(reader.words).not.toContain('Deployment');
  expect(reader.choose('parts', 'workers users workloads').words).toMatch(/Deployment.shop.wants.3.pods/);
  for (const size of [DESK, PHONE]) expect(pictureFlaws(reader.scene({ ...size, height: 700 }))).toEqual([]);
});

it('keeps the users and their pipe beside the control plane, also on a phone', () => {
  const reader = new Reader(picture).example('nodes').choose('parts', 'workers users kubelet kube-proxy');
  for (const size of [DESK, PHONE]) {
    const scene = reader.choose('arrows', 'none').scene(size);
    expect(pictureFlaws(scene)).toEqual([]);
    expect(scene.boxes.filter(({ id }) => /^(users$|drop\/)/.test(id))).toHaveLength(4);
  }
});

it('keeps the clock running in free play while it shows only pods and customers', () => {
  const reader = new Reader(picture).example('nodes');
  const speed = () => reader.scene(undefined, { isLive: true }).live?.speed;
  expect(speed()).toBe(5);
  reader.choose('parts', 'workers users scheduler');
  expect(speed()).toBe('story');
});

it('the wall shows that a stopped scheduler leaves pods without a node', () => {
  const staging = onWall();
  const { boxes } = new Reader(picture).example('scheduler').wait(3_000).scene(DESK, { staging });
  expect(textOf(boxes)).toMatch(/no node/i);
});

it('marks the static pod whose file is gone', () => {
  const reader = Object.assign(new Reader(picture).start({ workers: 1 }), { subject: 'Node/kind-control-plane' });
  const text = 'ssh kind-control-plane mv /etc/kubernetes/manifests/kube-scheduler.yaml /root\n';
  const { boxes } = reader.act({ act: 'type', terminal: '1', text }).wait(25_000).scene();
  const red = boxes.filter(({ id, marks }) => id.startsWith('file/') && JSON.stringify(marks).includes(BAD));
  expect(red.map(({ id }) => id)).toEqual(['file/scheduler']);
});

it('draws the cloud controller manager’s file too, apart from the controller manager’s', () => {
  const reader = new Reader(picture).start({ workers: 1, profile: 'cloud' });
  Object.assign(reader, { subject: 'Node/kind-control-plane' });
  const text = 'ssh kind-control-plane mv /etc/kubernetes/manifests/kube-controller-manager.yaml /root\n';
  const { boxes } = reader.act({ act: 'type', terminal: '1', text }).wait(25_000).scene();
  const files = boxes.filter(({ id }) => id.startsWith('file/'));
  expect(files).toHaveLength(5);
  const red = files.filter(({ marks }) => JSON.stringify(marks).includes(BAD));
  expect(red.map(({ id }) => id)).toEqual(['file/controller-manager']);
});

it('is drawn even while its stage has no height', () => {
  expect(pictureFlaws(new Reader(picture).scene({ width: 800, height: 0 }))).toEqual([]);
});
