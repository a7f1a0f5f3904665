// @module-tag slow

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type ClusterOptions, createCluster } from '../../../engine/index.ts';
import { sceneOf } from '../../../headless/scene.ts';
import { pictureFlaws } from '../../../testing/pictures/flaws.ts';
import { anyFocus, anySize, manifestsOf, type Watched, watch } from '../../../testing/scenes/clusters.ts';
import { textOf, wireFlawsOf } from '../../../testing/scenes/flaws.ts';
import { overlaps, rect } from '../../kit/geometry.ts';
import type { Scene, Tiles } from '../../kit/scene.ts';
import { sceneToSvg } from '../../kit/svg.ts';
import { fleetView } from './index.ts';

const SIZE = { width: 1440, height: 728 };

function withWeb(options: ClusterOptions, replicas: number): Watched {
  const watched = watch(createCluster({ seed: 1, ...options }));
  watched.cluster.apply(manifestsOf({ name: 'web', replicas }));
  watched.cluster.advance(30_000);
  return watched;
}

const boxOf = ({ boxes }: Scene, id: string) => boxes.filter((box) => box.id === id);
const looksOf = ({ boxes }: Scene) => boxes.flatMap(({ tiles }) => tiles?.looks ?? []);

function expectNoFlaws({ state }: Watched): void {
  const workers = state.machineNames().filter((name) => state.machine(name)?.role === 'worker');
  const cases = fc.sample(fc.tuple(anyFocus(state), anySize, fc.constantFrom(...workers)), { seed: 1, numRuns: 40 });
  const flawed = cases.flatMap(([focus, size, lens]) => {
    const scene = fleetView(state, { ...focus, lens }, size);
    const zones = scene.boxes.filter(({ tiles }) => tiles);
    const tiled = zones.flatMap(({ tiles }) => tiles?.nodes ?? []);
    expect(tiled.toSorted()).toEqual(workers.toSorted());
    const cramped = zones.filter(
      ({ tiles: { x = 0, y = 0, pitch = 0, columns = 1, nodes = [] } = {}, width, height }) =>
        x < 0 || y < 0 || x + columns * pitch > width || y + Math.ceil(nodes.length / columns) * pitch > height,
    );
    const covering = zones.flatMap(({ x, y, tiles: { x: left = 0, y: top = 0, ...tiles } = {} as Tiles }) => {
      const { pitch, columns, nodes } = tiles;
      const area = rect(x + left, y + top, columns * pitch, Math.ceil(nodes.length / columns) * pitch);
      return scene.boxes.filter((box) => box.layer === 'item' && overlaps(box, area));
    });
    return [
      ...pictureFlaws(scene).filter((flaw) => !flaw.includes('no sentence')),
      ...wireFlawsOf(scene),
      ...cramped.map(({ id }) => `Tiles stick out of ${id}.`),
      ...covering.map(({ id }) => `${id} covers tiles.`),
    ]
      .slice(0, 2)
      .map((flaw) => `${size.width}x${size.height} ${focus.only ?? ''}: ${flaw}`);
  });
  expect(flawed).toEqual([]);
}

describe('a cluster of 54 workers in three zones', () => {
  const watched = withWeb({ controlPlanes: 0, workers: 54, zones: ['a', 'b', 'c'], addons: false }, 108);
  const { cluster, state } = watched;

  it.each(['map', 'machines'])('is what the view %s shows, also as SVG', async (view) => {
    const scene = await sceneOf(watched, { view, size: SIZE });
    expect(textOf(boxOf(scene, 'plate/zone/b'))).toBe('b 18 nodes');
    expect(boxOf(scene, 'zone/b')[0]?.label).toBe('b, 18 nodes, All Ready, 36 pods');
    const palette = { colour: (colour: string) => colour, font: '', mono: '' };
    const svg = sceneToSvg(scene, { title: '', palette });
    expect(svg.match(/<rect [^>]*--app-iris\) 86%/g)?.length).toBe(54 + 1);
  });

  it('has the node under the pointer in its lens, and changes only the two tiles whose ring moves', () => {
    const [before, after] = [{}, { lens: 'kind-worker9' }].map((focus) =>
      fleetView(state, { ...focus, hasControls: true }, SIZE),
    ) as [Scene, Scene];
    expect(looksOf(after).filter((look, i) => look !== looksOf(before)[i])).toHaveLength(2);
    expect(boxOf(after, 'lens/inside')[0]?.action).toEqual({ do: 'open', view: 'node/kind-worker9' });
    const pods = after.boxes.flatMap(({ selects }) =>
      selects?.type === 'object' && selects.key.startsWith('Pod/') ? selects.key : [],
    );
    expect(pods.sort()).toEqual(state.podsOnNode('kind-worker9'));
  });

  it('counts every pod once in its zone and in its record, whichever node is open', () => {
    for (const lens of ['kind-worker', 'kind-worker9']) {
      const { boxes } = fleetView(state, { lens }, SIZE);
      const named = (prefix: string): string => textOf(boxes.filter(({ id }) => id.startsWith(prefix)));
      expect(named('pods/Deployment/default/web/')).toBe('36 36 36');
      expect(named('records/Deployment/default/web/')).toBe('108 ready');
    }
  });

  it('opens a node on a phone only while it is selected', () => {
    const phone = { width: 390, height: 600 };
    const selection = { type: 'object', key: 'Node//kind-worker9' } as const;
    expect(boxOf(fleetView(state, {}, phone), 'lens')).toEqual([]);
    expect(boxOf(fleetView(state, { selection }, phone), 'node/kind-worker9')).toHaveLength(1);
  });

  it('counts the versions of a rollout', () => {
    cluster.apply(manifestsOf({ name: 'web', replicas: 108, image: 'nginx:no-such-tag' }));
    cluster.advance(20_000);
    const legend = textOf(boxOf(fleetView(state, {}, SIZE), 'fleet/legend'));
    expect(legend).toContain('filled with the pods of web, up to 4');
    expect(legend).toContain('54 pods of no-such-tag (new) 81 pods of 1.27 (old) pods that fail');
    expect(fleetView(state, {}, SIZE).situation).toEqual({
      lead: 'web is being rolled out to version no-such-tag.',
      rest: 'It has 54 new pods and 81 old ones.',
    });
    expectNoFlaws(watched);
  });

  it('says what the API believes of a zone without power, and how fast it is tainted', () => {
    const zone = (): string | undefined => boxOf(fleetView(state, {}, SIZE), 'zone/b')[0]?.label;
    cluster.inject({ kind: 'zone-outage', target: 'b' });
    cluster.advance(10_000);
    expect(zone()).toMatch(/^b, 18 nodes, No power, API: 18 Ready, [1-9]\d of \d+ pods ready$/);
    cluster.advance(90_000);
    expect(zone()).toMatch(
      /No power, API: 0 Ready, 0 of \d+ pods ready, FullDisruption: [4-6] tainted, one every 10 s, next eviction in 4:[0-2]\d$/,
    );
    expectNoFlaws(watched);
  });
});

it('large tiles count down to their evictions, which are ten seconds apart and come when they say', () => {
  const { cluster, state } = withWeb({ controlPlanes: 0, workers: 6, zones: ['a', 'b'], addons: false }, 6);
  const countdowns = (): number[] =>
    looksOf(fleetView(state, {}, SIZE))
      .flatMap((marks) => marks.flatMap((mark) => (mark.type === 'text' ? [mark.text.split(':').map(Number)] : [])))
      .map(([minutes = 0, seconds = 0]) => 60 * minutes + seconds)
      .sort((a, b) => a - b);
  const leaving = (): number =>
    state.keysOfKind('Pod').filter((key) => state.object(key)?.metadata.deletionTimestamp).length;
  cluster.inject({ kind: 'zone-outage', target: 'b' });
  cluster.advance(100_500);
  const [first = 0] = countdowns();
  expect(countdowns()).toEqual([first, first + 10, first + 20]);
  cluster.advance((first - 1) * 1_000);
  expect(leaving()).toBe(0);
  cluster.advance(2_000);
  expect([leaving(), countdowns()]).toEqual([1, [9, 19]]);
});

describe('the situation', () => {
  function told(options: ClusterOptions, percent: number, seconds: number) {
    const { cluster, state } = withWeb({ controlPlanes: 0, zones: ['a', 'b'], addons: false, ...options }, 24);
    const said = new Set<string>();
    cluster.inject({ kind: 'zone-outage', target: 'b', percent });
    for (let at = 0; at < seconds; at += 5) {
      cluster.advance(5_000);
      const { lead, rest } = fleetView(state, {}, SIZE).situation ?? {};
      said.add(`${lead} ${rest}`);
    }
    return { cluster, state, said: [...said] };
  }

  it('follows a zone from its outage to its last eviction, and says that it stays empty when the power is back', () => {
    const { cluster, state, said } = told({ workers: 8 }, 100, 420);
    expect(said).toEqual([
      'b has no power. The cluster has not noticed yet, so the nodes still count as Ready.',
      'b has no power. The node controller taints one node every 10 s. The pods stay for now.',
      'b has no power. The nodes are tainted, and their pods stay until their tolerations end.',
      'b has no power. The pods are being evicted, but slowly: one node every 10 s.',
      'b has no power. The pods have been evicted, and stay Terminating until their nodes return.',
    ]);
    const off = state.machineNames().find((name) => state.machine(name)?.zone === 'b');
    const opened = fleetView(state, { lens: off }, SIZE).boxes.filter(({ id }) => id.startsWith('Pod/default/'));
    expect(opened.map(({ label }) => label)).toEqual(Array(3).fill(expect.stringContaining('Terminating')));
    for (const { id } of state.faults) cluster.heal(id);
    cluster.advance(60_000);
    expect(fleetView(state, {}, SIZE).situation?.lead).toBe('4 working nodes in b have none of your pods.');
    cluster.apply(manifestsOf({ name: 'web', replicas: 48 }));
    cluster.advance(10_000);
    expect(fleetView(state, {}, SIZE).situation).toBeUndefined();
  });

  it('says that a small zone with most of its nodes down is not tainted', () => {
    expect(told({ workers: 10 }, 80, 90).said.at(-1)).toBe(
      '4 nodes in b have no power. With so many nodes silent, the node controller stops tainting them.',
    );
  });
});

it.each<ClusterOptions>([
  { workers: 1 },
  { profile: 'ha', workers: 9, zones: [...'abcdefg', 'a-zone-with-a-name-that-is-very-long-indeed-0123456789'] },
  { profile: 'cloud', workers: 5 },
])('%j is drawn without flaws at any size', (options) => {
  const watched = withWeb(options, 24);
  watched.cluster.inject({ kind: 'partition', target: ['kind-worker'] });
  watched.cluster.advance(60_000);
  expectNoFlaws(watched);
});
