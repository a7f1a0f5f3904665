import { describe, expect, it } from 'vitest';
import { storageKeyOf } from '../../../engine/api/kinds/index.ts';
import { createCluster } from '../../../engine/index.ts';
import { svgOf } from '../../../export/svg.ts';
import { objectsOf } from '../../../model/cluster-state.ts';
import { BAD } from '../../kit/colours.ts';
import type { Focus } from '../../kit/focus.ts';
import { manifestsOf, type Watched, watch } from '../../testing/clusters.ts';
import { textOf } from '../../testing/flaws.ts';
import { etcdKeyOf } from './etcd.ts';
import { machinesView } from './index.ts';

const WORKERS = ['kind-worker', 'kind-worker2', 'kind-worker3'];
const WEB = { name: 'web', replicas: 3 };

function look({ state }: Watched, focus: Focus = {}) {
  const scene = machinesView(state, { hasControls: true, ...focus }, { width: 1440, height: 728 });
  const box = (id: string) => scene.boxes.find((one) => one.id === id);
  const text = (id: string) => textOf(scene.boxes.filter((one) => one.id === id));
  return { ...scene, box, text, lanes: scene.wires.filter(({ carries }) => carries === 'requests') };
}

function running(): Watched {
  const watched = watch(createCluster({ seed: 1 }));
  watched.cluster.apply(manifestsOf(WEB));
  watched.cluster.advance(10_000);
  return watched;
}

const podsOf = ({ cluster }: Watched) =>
  cluster.list('Pod', 'default').map(({ metadata }) => `Pod/default/${metadata.name}`);
const addressesIn = (text: string) => text.match(/10\.244\.\d+\.\d+/g) ?? [];

describe('the architecture', () => {
  const watched = running();
  const { wires, box } = look(watched);

  it('has every wire between machines end at the API server, each at a place of its own but for the trunk', () => {
    const between = wires.filter(({ from }) => !from.startsWith('kubelet@'));
    expect(new Set(between.map(({ to }) => to))).toEqual(new Set(['apiserver']));
    const levels = between
      .filter(({ from }) => !from.startsWith('node/'))
      .map(({ points }) => points.at(-1)!.y)
      .sort((a, b) => a - b);
    expect(levels).toHaveLength(5);
    for (const [i, y] of levels.slice(1).entries()) expect(y - levels[i]!).toBeGreaterThanOrEqual(12);
    expect(
      new Set(between.filter(({ from }) => from.startsWith('node/')).map(({ points }) => JSON.stringify(points.at(-1))))
        .size,
    ).toBe(1);
  });

  it('keeps its places whatever is told, selected or broken', () => {
    const [pod] = podsOf(watched);
    watched.cluster.inject({ kind: 'node-power-off', target: 'kind-worker' });
    watched.cluster.advance(60_000);
    const step = { actors: ['scheduler@kind-control-plane'], parts: [], objects: [pod!], messages: [] };
    const after = look(watched, { step, numbered: ['scheduler'], selection: { type: 'object', key: pod! } });
    for (const id of [
      'apiserver',
      'etcd',
      'scheduler',
      'controller-manager',
      'users',
      pod!,
      ...WORKERS.map((name) => `node/${name}`),
    ]) {
      const { x, y, width, height } = box(id)!;
      expect(after.box(id), id).toMatchObject({ x, y, width, height });
    }
  });

  it('names the keys that etcd really has', () => {
    const { state } = watched;
    for (const object of objectsOf(
      state,
      state.kinds().flatMap((kind) => state.keysOfKind(kind)),
    ))
      expect(`/registry/${etcdKeyOf(state, object)}`).toBe(storageKeyOf(object));
  });
});

it('a pod waits with the scheduler, and then comes to its node through the API server', () => {
  const watched = watch(createCluster({ seed: 1 }));
  watched.cluster.apply(manifestsOf({ name: 'web', replicas: 1, service: 'none' }));
  while (podsOf(watched).length === 0) watched.cluster.step();
  watched.cluster.advance(0);
  const [pod = ''] = podsOf(watched);
  const waiting = look(watched);
  expect(waiting.text('scheduler')).toContain('1 pod in its queue');
  expect(waiting.box(pod)?.arrival?.place).toBe('scheduler');
  watched.cluster.advance(500);
  const { place, via } = look(watched).box(pod)!.arrival!;
  expect(place).toMatch(/^node\/kind-worker/);
  expect(via[0]).toEqual(waiting.box(pod)?.arrival?.via[0]);
});

it('a stopped scheduler has no queue', () => {
  const watched = watch(createCluster({ seed: 1 }));
  watched.cluster.inject({ kind: 'component-crash', target: 'scheduler', stay: true });
  watched.cluster.advance(1_000);
  expect(look(watched).text('scheduler')).not.toContain('queue');
  watched.cluster.apply(manifestsOf({ name: 'web', replicas: 2, service: 'none' }));
  watched.cluster.advance(1_000);
  expect(look(watched).text('scheduler')).toContain('down, 2 Pending');
});

it('each packet filter shows the rules of its own node, also when they are out of date', () => {
  const watched = running();
  watched.cluster.inject({ kind: 'partition', target: ['kind-worker3'], to: ['kind-control-plane'] });
  watched.cluster.run('kubectl scale deployment web --replicas=2');
  watched.cluster.advance(5_000);
  const { text } = look(watched);
  expect(WORKERS.map((node) => addressesIn(text(`kube-proxy@${node}`)).length)).toEqual([2, 2, 3]);
  for (const node of WORKERS)
    for (const ip of addressesIn(text(`kube-proxy@${node}`)))
      expect(watched.cluster.iptablesSave(node)).toContain(`${ip}:80`);
});

it('requests reach every pod that answers, and the lane to a dead node is red until the rules follow', () => {
  const watched = running();
  const { cluster } = watched;
  cluster.ask({ to: 'Service/default/web', perSecond: 10 });
  cluster.advance(5_000);
  expect(
    look(watched)
      .lanes.map(({ to }) => to)
      .sort(),
  ).toEqual([...podsOf(watched), 'kube-proxy@kind-worker2'].sort());
  cluster.inject({ kind: 'node-power-off', target: 'kind-worker' });
  cluster.advance(5_000);
  const { lanes, text } = look(watched);
  const red = lanes.filter(({ colour }) => colour === BAD);
  expect(red.map(({ to }) => text(to))).toEqual([expect.stringContaining('still listed as ready')]);
  cluster.advance(60_000);
  expect(look(watched).lanes.map(({ colour }) => colour === BAD)).toEqual([false, false, false]);
});

it('a rollout tags its pods with their versions, and has nothing red', () => {
  const watched = running();
  const old = podsOf(watched);
  watched.cluster.apply(manifestsOf({ ...WEB, image: 'nginx:1.28' }));
  watched.cluster.advance(1_000);
  const { text, boxes } = look(watched);
  expect(podsOf(watched)).toHaveLength(4);
  for (const pod of podsOf(watched)) expect(text(pod)).toContain(old.includes(pod) ? '1.27' : '1.28');
  expect(JSON.stringify(boxes)).not.toContain(BAD);
  watched.cluster.advance(60_000);
  expect(textOf(look(watched).boxes.filter(({ id }) => id.startsWith('Pod/')))).not.toContain('1.28');
});

it('the same name in two namespaces is told apart', () => {
  const watched = running();
  watched.cluster.apply(manifestsOf({ ...WEB, namespace: 'shop', replicas: 1 }));
  watched.cluster.advance(10_000);
  const { box, boxes, text } = look(watched);
  expect(box('Deployment/shop/web')?.label).toBe('Deployment web in shop, 1 of 1 ready');
  expect(textOf(boxes)).toContain('Namespace shop');
  expect(text(watched.state.keysOfKind('Pod').find((key) => key.startsWith('Pod/shop/'))!)).toContain('shop');
});

it('as SVG, text from the cluster stays text', () => {
  const watched = running();
  watched.cluster.run('kubectl get pods -l "<b>&"');
  const svg = svgOf(look(watched), { title: 'Machines' });
  expect(svg).toMatch(/<text [^>]*>API server<\/text>/);
  expect(svg).toContain('&#60;b&#62;&#38;');
  expect(svg).not.toContain('<b>');
});
