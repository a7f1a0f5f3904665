import { expect, it } from 'vitest';
import { mainMessages } from '../../../model/protocol/main-messages.ts';
import { pictureFlaws } from '../../close-ups/ideas/testing/flaws.ts';
import { DESK, PHONE, Reader } from '../../close-ups/ideas/testing/reader.ts';
import { BAD } from '../../kit/colours.ts';
import type { Scene } from '../../kit/scene.ts';
import { scale } from '../../kit/sheet/acts.ts';
import { apply, service, workload } from '../../kit/sheet/examples.ts';
import { textOf } from '../../testing/flaws.ts';
import { ONE_POD } from './examples.ts';
import { picture } from './picture.ts';

const cardsOf = ({ boxes }: Scene): string[] =>
  boxes.filter(({ id }) => id.startsWith('card/')).map(({ label = '' }) => label.replaceAll('\u00a0', ' '));

/** The picture at the moment when each message of the story leaves, and at its end. */
function* scenesOf(reader: Reader): Generator<Scene> {
  for (const step of reader.beats) {
    for (const { sentAt } of mainMessages(step)) yield reader.goTo(step, sentAt).scene();
    yield reader.goTo(step, step.to).scene();
  }
}

it('brings in one part at a time, and keeps what each has written', () => {
  const scenes = [...scenesOf(new Reader(picture).example('one').story(ONE_POD))];
  const parts = scenes.map(
    ({ boxes }) =>
      boxes.flatMap(({ id }) => /^(controller|scheduler|kubelet(?=@kind-worker$))/.exec(id)?.[1] ?? []).length,
  );
  expect([...new Set(parts)]).toEqual([0, 1, 2, 3]);
  expect([...new Set(scenes.map((scene) => cardsOf(scene).length))]).toEqual([0, 1, 2, 3, 4]);
  expect(cardsOf(scenes.at(-1)!)).toEqual([
    '1. You: Wanted: 1 pod',
    '2. Controller: New pod',
    '3. Scheduler: Assigned to kind-worker',
    '4. kubelet: It is running',
  ]);
});

it('says what each part sees, until it has written its own card', () => {
  const scenes = [...scenesOf(new Reader(picture).example('one').story(ONE_POD))];
  const labels = scenes.map(({ boxes }) => textOf(boxes.filter(({ id }) => id.startsWith('saw/'))).trim());
  expect([...new Set(labels)]).toEqual(['', 'sees the change', 'sees a new pod', 'sees its pod']);
  expect(labels.at(-1)).toBe('');
  expect(scenes.flatMap(pictureFlaws)).toEqual([]);
});

it('never shows a pod on a node before the card that put it there, also for a file of many objects', () => {
  const file = apply(service('db'), ...['db', 'a', 'b', 'c'].map((name) => workload(name)));
  const scenes = [...scenesOf(new Reader(picture).start({ workers: 3 }).story(file))];
  const isOnNode = ({ id, x }: Scene['boxes'][number]): boolean => id.startsWith('Pod/') && x < DESK.width / 2;
  const withPods = scenes.filter(({ boxes }) => boxes.some(isOnNode));
  expect(withPods.length).toBeGreaterThan(5);
  for (const scene of withPods) expect(cardsOf(scene).join()).toMatch(/Scheduler/);
  expect(cardsOf(scenes.at(-1)!)[0]).toBe('1. You: Wanted: 4 pods');
});

it('begins a new trail with each change', () => {
  const reader = new Reader(picture).example('app').wait(20_000).act(scale('Deployment/default/shop', 1)).wait(5_000);
  expect(cardsOf(reader.scene())).toEqual([
    '1. You: Wanted: 1 pod',
    '2. Controller: 2 pods removed',
    '3. Controller: Traffic to 1 pod',
  ]);
  reader.press('plug/kind-worker2').wait(1_000);
  expect(cardsOf(reader.scene())).toEqual([]);
});

it('keeps the cards of a lesson’s stop, and has none for its preparation', () => {
  const reader = new Reader(picture).example('app').wait(20_000);
  reader.focus = { choices: { cards: 'own' }, commandsFrom: reader.cluster.now };
  expect(cardsOf(reader.scene())).toEqual([]);
  expect(cardsOf(reader.act(scale('Deployment/default/shop', 4)).wait(30_000).scene())).toEqual([
    '1. You: Wanted: 4 pods',
    '2. Controller: New pod',
    expect.stringMatching(/^3. Scheduler: Assigned to kind-worker/),
    '4. kubelet: It is running',
    '5. Controller: Traffic to 4 pods',
  ]);
});

it('does not blame the Lease for a scheduler that keeps crashing', () => {
  const ends = [100, 400, 800, 5_000].flatMap((ms) => {
    const reader = new Reader(picture).example('one');
    reader.cluster.inject({ kind: 'component-crash', target: 'scheduler', stay: true });
    const { beats } = reader.wait(ms).story(ONE_POD);
    return beats.flatMap(({ fact }) => (fact.say === 'parts-ended' ? fact.hasLostLease : []));
  });
  expect(new Set(ends)).toEqual(new Set([false]));
});

it('draws all pods in one size, and says either of all or of none that they are pods', () => {
  const reader = new Reader(picture).example('nodes').act(scale('Deployment/default/shop', 4)).wait(10_000);
  for (const size of [DESK, PHONE]) {
    const { boxes } = reader.scene(size);
    const of = (prefix: string) => boxes.filter(({ id }) => id.startsWith(prefix));
    expect(of('word/')).toHaveLength(4);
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

it('keeps the shop and its pipes beside the control plane, also on a phone', () => {
  const reader = new Reader(picture).example('nodes').choose('parts', 'workers users kubelet kube-proxy');
  for (const size of [DESK, PHONE]) {
    const scene = reader.choose('arrows', 'none').scene(size);
    expect(pictureFlaws(scene)).toEqual([]);
    expect(scene.boxes.filter(({ id }) => /^(shop$|pipe\/)/.test(id))).toHaveLength(4);
  }
});

it('keeps the clock running in free play while it shows only pods and customers', () => {
  const reader = new Reader(picture).example('nodes');
  const speed = () => reader.scene(undefined, { isLive: true }).live?.speed;
  expect(speed()).toBe(5);
  reader.choose('parts', 'workers users scheduler');
  expect(speed()).toBe('story');
});

it('a slide shows the card that a stopped scheduler does not write', () => {
  const guided = { touch: [], hasNote: false, isSilent: false, isPresented: true };
  const { boxes } = new Reader(picture).example('scheduler').wait(3_000).scene(DESK, { guided });
  expect(textOf(boxes)).toMatch(/New pod.*No node/);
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
