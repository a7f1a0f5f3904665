// @module-tag slow

import { describe, expect, test } from 'vitest';
import { bySuite } from '../engine/testing/effort.ts';
import { demosFor, TEXT } from '../lessons/course/architecture.ts';
import { COURSE } from '../lessons/course/course.ts';
import { ARCHITECTURE_PARTS, type ArchitecturePart, CHAPTERS } from '../model/architecture.ts';
import { plainText } from '../model/figures/figure.ts';
import { ARCHITECTURE, type FigureLayout, forSlide, sizeOf } from '../model/figures/size.ts';
import type { Drawing } from '../scene/figure/drawing.ts';
import type { Touchable } from '../scene/figure/film.ts';
import { PROGRAMS } from '../scene/map/architecture/text.ts';
import { flawsOf, textOf } from '../testing/scenes/flaws.ts';
import { checkFigure, loadFigures, readFigure, record, stillOf } from './index.ts';

await loadFigures();

function figureOf(text: string) {
  const read = readFigure(text);
  if ('mistakes' in read) throw new Error(JSON.stringify(read.mistakes));
  return read.figure;
}

const wordsIn = ({ groups }: Drawing): string =>
  groups
    .flatMap(([, , , shapes]) => shapes.flatMap(([, , text]) => text ?? []))
    .join(' ')
    .replaceAll('- ', '-');

const choicesIn = ({ touches }: Touchable): Set<unknown> =>
  new Set(touches?.map(({ act }) => act.do === 'choose' && act.value));

const MACHINES = '[{ name: boss, role: control-plane }, { name: a, role: worker }, { name: b, role: worker }]';
const CLUSTERS = [
  '',
  'cluster: { workers: 1 }',
  'cluster: { profile: kind, etcdMembers: 2 }',
  'cluster: { profile: cloud, workers: 4, etcdMembers: 5 }',
  `cluster: { machines: ${MACHINES}, version: "1.37" }`,
];

const DEMOS: (readonly [string, ArchitecturePart, FigureLayout])[] = bySuite({
  ci: [
    ['', 'scheduler', 'wide'],
    ['cluster: { workers: 1 }', 'etcd', 'narrow'],
  ],
  long: CLUSTERS.flatMap((own, i) =>
    demosFor(figureOf(`view: architecture\n${own}`).cluster).parts.map(
      (part, j) => [own, part, (i + j) % 2 ? 'narrow' : 'wide'] as const,
    ),
  ),
});

describe('view: architecture', () => {
  test('passes its check, and has every component under its whole name in both layouts', () => {
    const figure = figureOf('view: architecture\nlinks:\n  scheduler: "#the-scheduler"');
    const { mistakes, remarks, fit } = checkFigure(figure);
    expect([...mistakes, ...remarks]).toEqual([]);
    const still = stillOf(figure, fit);
    for (const layout of ['wide', 'narrow'] as const) {
      const drawing = still[layout];
      for (const name of [...Object.values(PROGRAMS), '3 of 3 up, 2 needed', 'served'])
        expect(wordsIn(drawing)).toContain(name);
      expect(choicesIn(drawing)).toEqual(new Set(ARCHITECTURE_PARTS));
      // Without a build, a page keeps this much room until the figure has been drawn.
      expect(drawing.height / ARCHITECTURE[layout].height).toBeCloseTo(1, 1);
    }
    const links = still.controls.parts?.map(({ id, link, chapter }) => [id, link ?? chapter]);
    expect(Object.fromEntries(links ?? [])).toEqual({ ...CHAPTERS, scheduler: '#the-scheduler' });
    expect(COURSE.chapters).toEqual(expect.arrayContaining(Object.values(CHAPTERS)));
  });

  test.each(DEMOS)(
    'with "%s", %s is played at work and stopped, and all that is said comes true (%s)',
    (own, part, layout) => {
      const figure = figureOf(`view: architecture\n${own}`);
      const { atWork, stopped } = demosFor(figure.cluster);
      const { work, stop } = figure.parts?.find(({ id }) => id === part) ?? {};
      for (const [value, demo] of [
        [work, atWork[part]],
        [stop, stopped[part]],
      ] as const) {
        const { frames, requests } = record(figure, { value, layout }).film;
        const said = [...new Set(frames.map(({ caption }) => caption))].filter(Boolean);
        expect(said).toEqual([TEXT.does[part], ...demo.steps.map(({ say }) => say)]);
        expect(frames.at(-1)?.caption).toBe(said.at(-1));
        expect(Math.max(...said.map((one) => plainText(one).length))).toBeLessThanOrEqual(ARCHITECTURE.letters);
        expect(requests.length).toBeGreaterThan(0);
        const scenes = frames.map(({ scene }) => scene);
        const [first, last] = [scenes[0]!, scenes.at(-1)!];
        for (const scene of scenes)
          expect(scene).toMatchObject({ width: ARCHITECTURE[layout].width, height: first.height });
        expect(flawsOf(last)).toEqual([]);
        expect(JSON.stringify(last.boxes), textOf(last.boxes)).not.toBe(JSON.stringify(first.boxes));
      }
    },
  );

  test('a cluster means what it does in any other figure, and an absent component is not offered', () => {
    const text = 'cluster: { profile: kind }';
    const figure = figureOf(`view: architecture\n${text}`);
    expect(figure.cluster).toEqual(figureOf(`run: kubectl get pods\n${text}`).cluster);
    const { wide, controls } = stillOf(figure);
    const present = ARCHITECTURE_PARTS.filter((part) => part !== 'cloud-controller-manager');
    expect(controls.parts?.map(({ id }) => id)).toEqual(present);
    expect(choicesIn(wide)).toEqual(new Set(present));
    expect(wide.touches?.filter(({ id }) => id.startsWith('kubelet@'))).toHaveLength(3);
    expect(wordsIn(wide)).not.toMatch(/cloud|needed/);
    expect(sizeOf(figure.text, 'wide', { wide, narrow: wide }).height).toBe(wide.height);
  });

  test('what is hidden is neither drawn, nor offered, nor told', () => {
    const figure = figureOf('view: architecture\nhide: [Scheduler, cloud, container runtime, users, rules]');
    const { frames, requests } = record(figure).film;
    const shown = ['apiserver', 'etcd', 'controller-manager', 'kubelet', 'kube-proxy'];
    expect(figure.parts?.map(({ id }) => id)).toEqual(shown);
    expect(choicesIn(frames[0]!.scene)).toEqual(new Set(shown));
    expect(requests).toEqual([]);
    for (const { scene, caption } of frames)
      expect(`${textOf(scene.boxes)} ${caption}`).not.toMatch(/scheduler|cloud|containerd|served|iptables/i);
    expect(frames.at(-1)?.caption).toBe(TEXT.worked['kube-proxy']);
  });

  test('the author’s words are in the picture, on the buttons and in the sentences', { tags: 'long' }, () => {
    const words = '{ kubelet: agent, kind-worker2: node-b, "What if it stops?": Break it }';
    const figure = figureOf(`view: architecture\nwords: ${words}`);
    const { says, stop } = figure.parts?.find(({ id }) => id === 'kubelet') ?? {};
    expect(says).toContain('**agent**');
    expect(figure.partLabels).toMatchObject({ work: 'Watch it work', stop: 'Break it' });
    const { frames } = record(figure, { value: stop }).film;
    expect(frames.map(({ caption }) => caption)).toContainEqual(expect.stringMatching(/^The agent on node-b has/));
    for (const { scene, caption } of frames) {
      const spoken = scene.touches?.map(({ label }) => label);
      expect(`${textOf(scene.boxes)} ${spoken} ${caption}`).not.toMatch(/kubelet|worker2/);
    }
  });

  test('on a slide it is wide and low', () => {
    const { wide } = stillOf(figureOf(forSlide('view: architecture\ncluster: { workers: 3 }')));
    expect(wide.width / wide.height).toBeGreaterThan(16 / 9);
  });

  test('its check finds a cluster in which the demos do not come true', { tags: 'long' }, () => {
    const { mistakes } = checkFigure(figureOf('view: architecture\ncluster:\n  nodeResources: { pods: "1" }'));
    expect(mistakes).toEqual([{ line: 2, what: expect.stringMatching(/demos do not come true in this cluster/) }]);
  });

  test('its check warns only of names that nothing has', { tags: 'long' }, () => {
    const text = 'hide: [shed, kube-proxy, rules]\nwords: { barn: x, heartbeats: pulses, Watch it work: Show }';
    const { mistakes, remarks } = checkFigure(figureOf(`view: architecture\n${text}`));
    expect(mistakes).toEqual([]);
    expect(remarks.map(({ line, what }) => [line, /shed|barn/.exec(what)?.[0]])).toEqual([
      [2, 'shed'],
      [3, 'barn'],
    ]);
  });

  test.each([
    ['view: architecture\nrun: kubectl get pods', 2, /its own app and actions, so it takes no "run"/],
    ['view: architecture\nlinks:\n  etcd: "#etcd"\n  shed: "#x"', 4, /no part "shed". Its parts are apiserver, etcd/],
    ['view: architecture\nlinks:\n  etcd: #etcd', 3, /a heading in quotes/],
    ['view: architecture\nlinks:\n  etcd: "javascript:alert(1)"', 3, /begins with https/],
    ['view: architecture\ncluster:\n  seed: 2\n  workers: 5', 4, /draws 1 to 4 workers, and this cluster has 5/],
    ['view: architecture\ncluster: { workers: 0 }', 2, /this cluster has 0/],
    ['view: architecture\ncluster:\n  controlPlanes: 3', 3, /one control-plane node, and this cluster has 3/],
    ['view: architecture\ncluster:\n  profile: cloud\n  controlPlanes: 0', 4, /this cluster has 0/],
    ['view: architecture\ncluster:\n  machines: [{ name: a, role: worker }]', 3, /one control-plane node/],
    ['view: architecture\ncluster:\n  profile: ha', 3, /write "etcdMembers: 3"/],
    ['view: architecture\ncluster:\n  etcdMembers: 7', 3, /at most 5 members/],
    ['view: architecture\ncluster:\n  kubeProxy: false', 3, /With "kubeProxy: false".*use "hide"/],
    ['view: architecture\ncluster:\n  profile: cloud\n  nodeAutoscaler: {}', 4, /Remove "nodeAutoscaler"/],
    ['view: architecture\ncluster:\n  proxyConfig: { mode: nftables }', 3, /the mode "nftables"/],
    ['view: architecture\ncluster:\n  worker: 2', 3, /workers/],
    ['view: architecture\nhide:\n  - users\n  - kube-apiserver', 4, /cannot be hidden/],
    ['run: kubectl get pods\nlinks:\n  etcd: "#etcd"', 2, /Only "view: architecture"/],
  ])('says what is wrong with %j', (text, line, what) => {
    expect(readFigure(text)).toEqual({ mistakes: [{ line, what: expect.stringMatching(what) }] });
  });
});
