// @module-tag slow

import { describe, expect, test } from 'vitest';
import { type ClusterOptions, createCluster } from '../../../engine/index.ts';
import { sampleInCi } from '../../../engine/testing/effort.ts';
import { answered } from '../../../headless/scene.ts';
import { ARCHITECTURE_PARTS, CHOSEN_PART } from '../../../model/architecture.ts';
import type { Fault } from '../../../model/cluster.ts';
import { type AppSpec, manifestsOf, type Watched, watch } from '../../../testing/scenes/clusters.ts';
import { flawsOf, textOf } from '../../../testing/scenes/flaws.ts';
import { inEachLanguage } from '../../../testing/scenes/languages.ts';
import { BAD, BRAND, WARN } from '../../kit/colours.ts';
import type { Focus } from '../../kit/focus.ts';
import { bottom, overlaps, right, type Size } from '../../kit/geometry.ts';
import type { Box, Scene, TextMark } from '../../kit/scene.ts';
import { architectureView } from './index.ts';
import { PROGRAMS } from './text.ts';

/** What the page has for the picture at 1280 × 720. */
const PAGE = { width: 1240, height: 545 };
const PHONE = { width: 374, height: 560 };
const ROOMS = [
  PAGE,
  PHONE,
  { width: 320, height: 500 },
  { width: 680, height: 595 },
  { width: 980, height: 600 },
  { width: 1880, height: 900 },
];
const CLOUD: ClusterOptions = { profile: 'cloud', workers: 2, zones: ['a'], etcdMembers: 3 };
const WEB: AppSpec = { name: 'web', replicas: 2 };
const SWITCHES: Focus = { choices: { switches: 'on' } };

function running(options: ClusterOptions = CLOUD, apps: readonly AppSpec[] = [WEB]): Watched {
  const watched = watch(createCluster({ seed: 1, ...options }));
  watched.cluster.apply(apps.flatMap(manifestsOf));
  watched.cluster.advance(40_000);
  if (apps.length > 0) watched.cluster.ask({ to: 'Service/default/web', perSecond: 2 });
  watched.cluster.advance(3_000);
  return watched;
}

function drawn(watched: Watched, focus: Focus = {}, room: Size = PAGE, view = architectureView): Scene {
  watched.cluster.publish();
  return answered(view, watched, focus, room);
}

const boxIn = ({ boxes }: Scene, id: string): Box => boxes.find((one) => one.id === id) as Box;
const textsOf = (boxes: readonly Box[]): TextMark[] =>
  boxes.flatMap(({ marks }) => marks.filter((mark) => mark.type === 'text'));
const cardsIn = ({ boxes }: Scene): Box[] => boxes.filter(({ action }) => action?.do === 'choose');
const crash = (target: string): Fault => ({ kind: 'component-crash', target, stay: true });

const FAULTS: readonly Fault[] = [
  crash('scheduler'),
  { kind: 'kube-proxy-stop', target: 'kind-worker' },
  { kind: 'runtime-stop', target: 'kind-worker' },
  { kind: 'node-power-off', target: 'kind-worker' },
  crash('apiserver'),
];

function expectSound(scene: Scene, room: Size): void {
  const where = `${room.width} × ${room.height}`;
  expect(flawsOf(scene), where).toEqual([]);
  expect(scene.width, where).toBe(room.width);
  const texts = textsOf(scene.boxes);
  expect(Math.min(...texts.map(({ size }) => size)), where).toBeGreaterThanOrEqual(room.width < 760 ? 14 : 15);
  expect(
    texts.flatMap(({ whole, wholeName }) => whole ?? wholeName ?? []),
    where,
  ).toEqual([]);
  const solid = scene.boxes.filter(({ id, action }) => action?.do === 'choose' || /^(Pod|rules|node)\//.test(id));
  const pairs = solid.flatMap((one, i) =>
    solid.slice(i + 1).flatMap((other) => (overlaps(one, other) ? `${one.id} ${other.id}` : [])),
  );
  expect(pairs, where).toEqual([]);
}

describe('the architecture', () => {
  const clusters: [string, ClusterOptions, AppSpec[]][] = [
    ['the page’s cluster', CLOUD, [WEB]],
    ['one worker with many pods', { workers: 1 }, [{ ...WEB, replicas: 14 }]],
    [
      'three workers and two workloads',
      { workers: 3 },
      [
        { ...WEB, replicas: 6 },
        { name: 'db', replicas: 2 },
      ],
    ],
    [
      'four workers, five members and a load balancer',
      { ...CLOUD, workers: 4, etcdMembers: 5 },
      [{ ...WEB, service: 'LoadBalancer' }],
    ],
    ['three control planes and no app', { profile: 'ha', workers: 2 }, []],
  ];

  test.each(sampleInCi(clusters, 2))(
    'is sound in every room, and keeps its places through faults: %s',
    (_, options, apps) => {
      const watched = running(options, apps);
      const placesIn = (scene: Scene): unknown[] =>
        cardsIn(scene).map(({ id, x, y, width, height }) => [id, x, y, width, height]);
      const before = ROOMS.map((room) => placesIn(drawn(watched, {}, room)));
      for (const fault of [undefined, ...FAULTS]) {
        if (fault) watched.cluster.inject(fault);
        watched.cluster.advance(fault ? 25_000 : 0);
        for (const [i, room] of ROOMS.entries()) {
          const scene = drawn(watched, SWITCHES, room);
          expectSound(scene, room);
          expect(placesIn(scene)).toEqual(before[i]);
        }
      }
    },
  );

  test('is sound in every language', { tags: 'long' }, async () => {
    const [healthy, broken] = [running(CLOUD, [{ ...WEB, service: 'LoadBalancer' }]), running()];
    for (const fault of FAULTS) broken.cluster.inject(fault);
    for (const [code, { architectureView: view }] of await inEachLanguage(() => import('./index.ts')))
      for (const room of ROOMS) {
        const scene = drawn(healthy, SWITCHES, room, view);
        expectSound(scene, room);
        expect(textOf([boxIn(scene, 'cloud-controller-manager')])).toMatch(/op[tc]ional|可选/);
        expect(textOf([boxIn(scene, 'containerd@kind-worker')])).toMatch(/runtime|运行时/i);
        expect(textOf([boxIn(scene, 'kubelet@kind-worker')]), `${code} ${room.width}`).toMatch(/pod/i);
        expectSound(drawn(broken, SWITCHES, room, view), room);
      }
  });

  test('has every program’s name in 24 px at 1280 × 720, and fits', () => {
    const scene = drawn(running());
    expect(scene).toMatchObject(PAGE);
    const names = cardsIn(scene).map((card) =>
      textsOf([card])
        .filter(({ size }) => size >= 24)
        .map(({ text }) => text)
        .join(''),
    );
    expect(new Set(names)).toEqual(new Set(Object.values(PROGRAMS)));
  });

  test('has a node’s agents in a row on a phone', () => {
    const scene = drawn(running(), {}, PHONE);
    const [proxy, kubelet, runtime] = ['kube-proxy', 'kubelet', 'containerd'].map((one) =>
      boxIn(scene, `${one}@kind-worker`),
    ) as [Box, Box, Box];
    expect([kubelet.y, runtime.y]).toEqual([proxy.y, proxy.y]);
    expect(right(proxy)).toBeLessThan(kubelet.x);
    expect(right(kubelet)).toBeLessThan(runtime.x);
  });

  test('keeps each plug on its plate in a picture that scrolls', () => {
    const scene = drawn(running(), SWITCHES, PHONE);
    expect(scene.height).toBeGreaterThan(PHONE.height);
    expect(scene.boxes.filter(({ isPinned }) => isPinned)).toEqual([]);
    for (const node of ['kind-worker', 'kind-worker2'])
      expect(overlaps(boxIn(scene, `plug/${node}`), boxIn(scene, `node/${node}`))).toBe(true);
  });

  test('marks an agent as chosen on every node', () => {
    const scene = drawn(running(), { choices: { [CHOSEN_PART]: 'kubelet' } });
    const chosen = cardsIn(scene).filter(({ label }) => label?.endsWith('selected'));
    expect(chosen.map(({ id }) => id)).toEqual(['kubelet@kind-worker', 'kubelet@kind-worker2']);
  });

  test('draws a load balancer that nobody orders as pending, until it is ordered', () => {
    const watched = running();
    const balancerIn = ({ boxes }: Scene): Box[] => boxes.filter(({ id }) => id.startsWith('cloud@'));
    expect(balancerIn(drawn(watched))).toEqual([]);
    watched.cluster.inject(crash('cloud-controller-manager'));
    watched.cluster.apply(manifestsOf({ ...WEB, service: 'LoadBalancer' }));
    watched.cluster.advance(60_000);
    for (const room of ROOMS) {
      const scene = drawn(watched, SWITCHES, room);
      expectSound(scene, room);
      expect(balancerIn(scene)[0]?.marks[0]).toMatchObject({ stroke: WARN, isDashed: true });
    }
    for (const room of [PAGE, PHONE]) expect(textOf(balancerIn(drawn(watched, {}, room)))).toMatch(/pending$/);
    for (const { id } of watched.state.faults) watched.cluster.heal(id);
    watched.cluster.advance(180_000);
    expect(textOf(balancerIn(drawn(watched)))).toMatch(/\d$/);
  });

  test('lets everybody call the API server, and only that talk to etcd', () => {
    const { wires } = drawn(running());
    expect(wires.filter(({ id }) => id.includes('etcd')).map(({ id }) => id)).toEqual(['etcd apiserver']);
    const calls = wires.filter(({ from, to }) => to === 'apiserver' && from !== 'etcd');
    expect(calls.map(({ end }) => end)).toEqual(Array(8).fill('arrow'));
  });

  test('sends every request through a node’s rules, and none through kube-proxy', () => {
    const scene = drawn(running(), { isLive: true });
    const passed = (scene.beads ?? [])
      .filter(({ isPulse }) => !isPulse)
      .map(({ points }) =>
        points
          .flatMap(({ x, y }) =>
            scene.boxes.flatMap((box) => {
              const isInside = x > box.x && x < right(box) && y > box.y && y < bottom(box);
              return (isInside && /^(rules|Pod|kube-proxy)/.exec(box.id)?.[0]) || [];
            }),
          )
          .join(),
      );
    expect(new Set(passed)).toEqual(new Set(['rules,Pod']));
  });

  test('tells a stopped component from one that waits, and a lost majority in red', () => {
    const watched = running();
    const majority = (): TextMark | undefined =>
      textsOf([boxIn(drawn(watched), 'etcd')]).find(({ text }) => /up/.test(text));
    watched.cluster.inject(crash('etcd@kind-etcd'));
    watched.cluster.inject(crash('scheduler'));
    watched.cluster.advance(5_000);
    expect(majority()).toMatchObject({ text: '2 of 3 up,', colour: expect.not.stringContaining(BAD) });
    expect(drawn(watched).wires.find(({ from }) => from === 'scheduler')).toMatchObject({
      colour: BAD,
      isDashed: true,
    });
    watched.cluster.inject(crash('etcd@kind-etcd2'));
    watched.cluster.advance(2_000);
    expect(majority()).toMatchObject({ text: '1 of 3 up,', colour: BAD });
    const scene = drawn(watched);
    expect(textOf([boxIn(scene, 'scheduler')])).toContain('stopped');
    expect(scene.wires.filter(({ to, isDashed }) => to === 'apiserver' && !isDashed)).toEqual([]);
    expect(textOf([boxIn(scene, 'controller-manager')])).toContain('waits for the API server');
    const statuses = Object.fromEntries(scene.table?.rows.map(({ id, cells }) => [id, cells[1]]) ?? []);
    expect(statuses).toMatchObject({ scheduler: 'stopped', apiserver: 'running, but cannot work' });
  });

  test('leaves its pods in place when a third one comes', () => {
    const watched = running();
    const podsIn = (): unknown[] =>
      drawn(watched).boxes.flatMap(({ id, x, y, width }) => (id.startsWith('Pod/') ? { id, x, y, width } : []));
    const before = podsIn();
    watched.cluster.apply(manifestsOf({ ...WEB, replicas: 3 }));
    watched.cluster.advance(10_000);
    expect(podsIn()).toHaveLength(3);
    expect(podsIn()).toEqual(expect.arrayContaining(before));
  });

  test('lights the chip of the controller that acts', () => {
    const watched = running();
    const actors = watched.state.addresses().filter((one) => one.startsWith('controller-manager@'));
    const litBy = (controller: string): string[] => {
      const step = { actors, parts: [], objects: [], messages: [], controllers: [controller] };
      const { marks } = boxIn(drawn(watched, { step }), 'controller-manager');
      return marks.flatMap((mark, i) => {
        const ground = marks[i - 1];
        return mark.type === 'text' && ground?.type === 'rect' && ground.fill === BRAND ? mark.text : [];
      });
    };
    expect(litBy('node-controller')).toEqual(['Node']);
    expect(litBy('job-controller')).toEqual(['Job controller']);
  });

  test('has switches and plugs only when asked, and each switch stops and starts its component', () => {
    const watched = running();
    const controlsIn = (scene: Scene): Box[] => scene.boxes.filter(({ action }) => action && action.do !== 'choose');
    expect(controlsIn(drawn(watched, { hasControls: true }))).toEqual([]);
    const controls = controlsIn(drawn(watched, SWITCHES, PHONE));
    expect(controls.filter(({ id }) => id.startsWith('plug/')).map(({ id }) => id)).toEqual([
      'plug/kind-worker',
      'plug/kind-worker2',
    ]);
    expect(controls).toHaveLength(2 + 4 + 3 + 6);
    expect(Math.min(...controls.flatMap(({ width, height }) => [width, height]))).toBeGreaterThanOrEqual(24);
    for (const id of ['scheduler', 'kubelet@kind-worker'])
      for (const status of [/stopped/, /running/]) {
        const { action } = boxIn(drawn(watched, SWITCHES), `switch/${id}`);
        for (const act of action?.do === 'acts' ? action.acts : []) {
          if (act.act === 'inject') watched.cluster.inject(act.fault);
          if (act.act === 'heal') watched.cluster.heal(act.id);
        }
        watched.cluster.advance(30_000);
        expect(boxIn(drawn(watched), id).label).toMatch(status);
      }
  });

  test('leaves out what the cluster lacks, and what a lesson does not show', () => {
    const watched = running({ workers: 2 });
    const partsIn = (focus: Focus): Set<string> =>
      new Set(cardsIn(drawn(watched, focus)).map(({ id }) => id.replace(/@.*/, '')));
    const all = new Set(ARCHITECTURE_PARTS.filter((part) => part !== 'cloud-controller-manager'));
    expect(partsIn({})).toEqual(all);
    expect(textOf([boxIn(drawn(watched), 'etcd')])).toBe('etcd stores all state');
    expect(partsIn({ only: ['scheduler'] })).toEqual(all);
    const only = ['workers', 'scheduler', 'kubelet'];
    expect(partsIn({ only })).toEqual(new Set(['apiserver', 'scheduler', 'kubelet']));
    for (const room of ROOMS) expectSound(drawn(watched, { only }, room), room);
  });
});
