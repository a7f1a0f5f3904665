// @module-tag slow

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { sampleInCi } from '../engine/testing/effort.ts';
import { type FigureLayout, WIDE_FROM } from '../model/figures/size.ts';
import { centre, distanceTo, type Point } from '../scene/kit/geometry.ts';
import type { Box } from '../scene/kit/scene.ts';
import { flawsOf, textOf } from '../testing/scenes/flaws.ts';
import { type Film, frameAt, loadFigures, readFigure, record, sceneAt } from './index.ts';

await loadFigures();

const FILES = Object.fromEntries(
  ['shop.yaml', 'deny-all.yaml'].map((name) => [`./${name}`, readFileSync(`src/figures/gallery/${name}`, 'utf8')]),
);
const CLIENT = `prepare: kubectl run client --image=busybox:1.36 -- sleep infinity
traffic: { from: Pod/default/client, perSecond: 3, patienceMs: 1000 }
run: { apply: ./deny-all.yaml }`;

function filmOf(text: string, layout: FigureLayout = 'wide'): Film {
  const read = readFigure(`manifest: ./shop.yaml\n${text}`, FILES);
  if ('mistakes' in read) throw new Error(JSON.stringify(read.mistakes));
  return record(read.figure, { layout }).film;
}

const beadsAt = (film: Film, ms: number): Point[] =>
  (sceneAt(film, ms).boxes.find(({ id }) => id === 'requests')?.marks ?? []).flatMap((mark) =>
    mark.type === 'rect' ? centre(mark) : [],
  );

it.each(
  sampleInCi(
    [
      ['show: [users, service/shop, pods/shop]', CLIENT, /denied by policy/],
      ['view: idea/reach', CLIENT, /deny-all/],
      [
        'view: idea/cluster\nshow: [workers, users]',
        'traffic: 6/s\nrun: kubectl scale deploy/shop --replicas=5',
        /worker3/,
      ],
    ],
    1,
  ),
)('beads run smoothly through the pipes of %j', (shown, rest, ending) => {
  const film = filmOf(`${shown}\n${rest}`);
  expect(textOf(frameAt(film, film.durationMs).scene.boxes)).toMatch(ending);
  const times = Array.from({ length: Math.floor(film.durationMs / 16) }, (_, i) => 16 * i);
  const moves = times.flatMap((ms) =>
    beadsAt(film, ms).map((bead) => {
      const ways = Object.values(frameAt(film, ms).ways ?? {});
      expect(Math.min(...ways.map((way) => distanceTo(way?.points ?? [], bead)))).toBeLessThan(0.1);
      return Math.min(...beadsAt(film, ms + 16).map(({ x, y }) => Math.hypot(x - bead.x, y - bead.y)));
    }),
  );
  expect(moves.length).toBeGreaterThan(times.length);
  // The others have arrived, or their pipe has moved.
  expect(moves.filter((pixels) => pixels > 1 && pixels < 4).length / moves.length).toBeGreaterThan(0.9);
});

it('numbers stand on the map only in a figure that points at one', () => {
  const numbersIn = (more: string): Box[] =>
    filmOf(`view: idea/cluster\nrun: kubectl scale deploy/shop --replicas=4\n${more}`)
      .frames.flatMap(({ scene }) => scene.boxes)
      .filter(({ id }) => id.startsWith('number/'));
  expect(numbersIn('')).toEqual([]);
  expect(numbersIn('look: [number/1]')).not.toEqual([]);
});

it.each(['wide', 'narrow'] as const)('the part steps tells the loss of a node, %s', (layout) => {
  const { frames } = filmOf('show: [steps]\ntraffic: 6/s\nrun: [{ unplug: $node }]', layout);
  const labelsOf = ({ scene }: Film['frames'][number]): string => scene.boxes.map(({ label }) => label).join('\n');
  expect(frames.map(labelsOf).find((labels) => labels.includes('grace-period'))).not.toContain('NotReady');
  expect(labelsOf(frames.at(-1)!)).toMatch(
    /grace-period=50s\nNode controller marks kind-worker\d? NotReady.*tolerationSeconds: 300.*Scheduler picks.*fails?\nAll are served again/s,
  );
  expect(flawsOf(frames.at(-1)!.scene)).toEqual([]);
});

it('the picture of the cluster shows who acts, step by step', () => {
  const { frames } = filmOf('view: idea/cluster\nrun: kubectl scale deploy/shop --replicas=4');
  expect(frames.map(({ caption }) => caption).join('\n')).toMatch(/scheduler.*worker/i);
  const chain = frames.at(-1)?.scene.boxes.filter(({ id }) => id.startsWith('chain/')) ?? [];
  expect(textOf(chain)).toMatch(/Scheduler.*kubelet/);
  expect(frames.at(-1)?.scene.boxes.filter(({ id }) => id.startsWith('Pod/default/'))).toHaveLength(4);
});

it.each(
  sampleInCi(
    [
      ['users, service/shop, nodes', /worker3.*(\d%|\d.8).*Service shop.*served/],
      ['deployment/shop, replicasets, pods, output', /Deployment.*8 of 8.*ReplicaSet.*scaled/],
      ['pod, probes, containers, logs', /Running.*No probes.*Container/],
      ['nodes, pods, apiserver, etcd, clock, events', /worker3(?=.*API server)(?=.*etcd).*shop.*Time.*Started/],
    ],
    1,
  ),
)('the parts %s can be read in both layouts', (parts, wanted) => {
  for (const layout of ['wide', 'narrow'] as const) {
    const scenes = filmOf(
      `show: [${parts}]\ntraffic: 2/s\nrun: kubectl scale deploy/shop --replicas=8`,
      layout,
    ).frames.map(({ scene }) => scene);
    expect(scenes.flatMap(flawsOf)).toEqual([]);
    const { boxes = [], width = 0 } = scenes.at(-1) ?? {};
    expect(textOf(boxes)).toMatch(wanted);
    const sizes = boxes.flatMap(({ marks }) => marks.flatMap((mark) => (mark.type === 'text' ? mark.size : [])));
    expect(Math.min(...sizes) * Math.min(1, (WIDE_FROM - 2) / width)).toBeGreaterThanOrEqual(14);
  }
});

it('the address of a picture names its subject', () => {
  const [first] = filmOf('view: idea/reach/Pod/default/db').frames;
  expect(textOf(first?.scene.boxes ?? [])).toContain('There is no Pod named db');
});

const TIERS = `prepare: kubectl create deploy front --image=nginx:1.27; kubectl create deploy db --image=nginx:1.27; kubectl expose deploy db --port=80
users: front -> shop -> db
run: kubectl scale deploy/db --replicas=0
until: { requests: unanswered, count: 4.. }`;

it.each(sampleInCi(['pods/front, pods/shop, pods/db', 'pods/front, service/shop, pods/shop, service/db'], 1))(
  'a chain of calls joins %s, and only the call that fails is dashed',
  (parts) => {
    const scenes = filmOf(`show: [${parts}]\n${TIERS}`).frames.map(({ scene }) => scene);
    const calls = (at: number) => scenes.at(at)?.boxes.filter(({ id }) => id.startsWith('call/')) ?? [];
    const pairsOf = (some: readonly Box[]) => [...new Set(some.map(({ id }) => id.replace(/\S*\/| pool/g, '')))];
    expect(pairsOf(calls(0)).sort()).toEqual(['front shop', 'shop db']);
    expect(pairsOf(calls(-1).filter(({ marks }) => JSON.stringify(marks).includes('"isDashed":true')))).toEqual([
      'shop db',
    ]);
    expect(textOf(scenes[0]?.boxes ?? [])).not.toContain('%');
    expect(scenes.flatMap(flawsOf)).toEqual([]);
  },
);

it('an app without pods stays in the picture of who may talk to whom', { tags: 'long' }, () => {
  const { frames } = filmOf(`view: idea/reach\n${TIERS}`);
  expect(textOf(frames.at(-1)?.scene.boxes ?? [])).toMatch(/front.*shop.*db.*gets in.*no pods/);
});

it('pods that are not admitted are drawn with who refuses them', { tags: 'long' }, () => {
  const { frames } = filmOf(`prepare: kubectl label ns default pod-security.kubernetes.io/enforce=restricted
show: [deployment/old, pods/old]
run: kubectl create deploy old --image=nginx:1.27 --replicas=2`);
  expect(frames.at(-1)?.scene.boxes.map(({ label }) => label)).toContainEqual(
    expect.stringContaining('2 refused by Pod Security'),
  );
});
