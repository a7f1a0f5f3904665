// @module-tag slow

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Figure } from '../../model/figures/figure.ts';
import type { Step } from '../../model/steps/steps.ts';
import type { LiveMoment, Move, Tick } from '../../scene/figure/live.ts';
import { checkFigure, loadFigures, readFigure, record } from '../index.ts';
import { LiveRun } from './run.ts';

await loadFigures();

const FILES = { './shop.yaml': readFileSync('src/figures/gallery/shop.yaml', 'utf8') };
const read = (text: string) => readFigure(`manifest: ./shop.yaml\n${text}`, FILES);

function figureOf(text: string): Figure {
  const result = read(text);
  if ('mistakes' in result) throw new Error(JSON.stringify(result.mistakes));
  return result.figure;
}

const runOf = (text: string, from?: LiveMoment): LiveRun => new LiveRun(figureOf(text), {}, from);

/** Makes a move, and watches for so many seconds of the reader's time. */
function play(run: LiveRun, move: Move | undefined, seconds: number): Tick {
  let tick = run.tick(move);
  for (let ms = tick.shownMs; ms < seconds * 1_000; ms += tick.shownMs) tick = run.tick();
  return tick;
}

const podsOf = ({ cluster }: LiveRun): string[] => cluster.list('Pod', 'default').map(({ metadata }) => metadata.name);

const SCHEDULER = `show: [pods]
switch:
  label: Scheduler
  on: { heal: all }
  off: { break: { kind: component-crash, target: scheduler, stay: true } }
slider: { label: Replicas, from: 1, to: 6, start: 2, run: kubectl scale deploy/shop --replicas=$value }
captions: { start: Two run., pod pending: Some of $value wait., 5 pods ready: Five run. }`;

it('settings act on one cluster, and a caption lasts only while it is true', () => {
  const run = runOf(SCHEDULER);
  expect(play(run, undefined, 5).frame.caption).toBe('Two run.');
  expect(podsOf(run)).toHaveLength(2);
  expect(play(run, { setting: 0, value: 0 }, 1).frame.caption).toMatch(/No scheduler/);
  expect(play(run, { setting: 1, value: 5 }, 5).frame.caption).toBe('Some of 5 wait.');
  expect(play(run, { setting: 0, value: 1 }, 15).frame.caption).toBe('Five run.');
  expect(play(run, { setting: 1, value: 1 }, 5).frame.caption).toMatch(/is healthy/);
});

it('settings follow what other moves do to the cluster', () => {
  const run = runOf(SCHEDULER);
  expect(play(run, { setting: 0, value: 0 }, 1).moment.values).toEqual([0, 2]);
  expect(run.tick({ step: { heal: 'all' } })).toMatchObject({ hasOverruled: true, moment: { values: [1, 2] } });
  expect(play(run, { step: 'kubectl scale deploy/shop --replicas=4' }, 2).moment.values).toEqual([1, 4]);
});

it('says what a command waits for, and that the API server is down', () => {
  const run = runOf('show: [pods]\nprepare: kubectl create pdb shop --selector=app=shop --min-available=3');
  const after = (step: Step): string => play(run, { step }, 5).frame.caption;
  expect(after('kubectl wait deploy/shop --for=delete')).toMatch(/^Still waiting.*kubectl wait/);
  expect(after('kubectl drain $node --ignore-daemonsets')).toMatch(/budget has refused to let shop-/);
  after({ break: { kind: 'component-crash', target: 'apiserver', stay: true } });
  expect(after('kubectl get pods')).toBe('The command did not work: the API server cannot be reached.');
});

it('a lone first caption describes the whole figure', () => {
  const figure = figureOf(`show: [pods]
button: { label: Delete, run: kubectl delete pod $pod }
captions: { start: Pods are replaced. }`);
  const { frames } = record(figure, { moves: [true] }).film;
  expect([...new Set(frames.map(({ caption }) => caption))]).toEqual(['Pods are replaced.']);
});

const OUTAGE = `show: [users, service/shop, pods]
users: 5/s
button:
  - { label: Unplug, run: { break: { kind: node-power-off, target: $node } } }
  - { label: Delete, run: kubectl delete pod $pod }
  - { label: Wait, run: [sleep 300, kubectl scale deploy/shop --replicas=1] }
  - { label: Create, run: kubectl create configmap once }
captions: { request lost: Requests fail. }`;

it('an outage leaves time to react, and neither a hanging nor a failing command stops the figure', {
  tags: 'long',
}, () => {
  const run = runOf(OUTAGE);
  const outage = play(run, { button: 0 }, 8);
  expect(outage.elapsedMs).toBeLessThan(40_000);
  expect(outage.frame.caption).toBe('Requests fail.');
  play(run, { button: 1 }, 1);
  play(run, { button: 3 }, 1);
  expect(play(run, { button: 3 }, 1).frame.caption).toMatch(/^“Create” did not work: .*already exists\.$/);
  const later = play(run, { button: 2 }, 3);
  expect(later.elapsedMs).toBeGreaterThan(300_000);
  expect(later.frame.caption).not.toMatch(/Requests fail|did not work/);
  expect(later.requests).toHaveLength(1);
});

it('a run that is rebuilt from its moment has the same pods, and finishes its actions', { tags: 'long' }, () => {
  const run = runOf(OUTAGE);
  const first = podsOf(run);
  play(run, { button: 1 }, 1);
  play(run, { button: 1 }, 1);
  const { moment } = play(run, { button: 2 }, 1);
  expect(run.failures).toEqual([]);
  const rebuilt = runOf(OUTAGE, structuredClone(moment));
  expect(podsOf(rebuilt)).toEqual(podsOf(run));
  expect(podsOf(rebuilt)).not.toEqual(first);
  play(rebuilt, undefined, 15);
  expect(podsOf(rebuilt)).toHaveLength(1);
});

it('a slider sets the rate of requests', () => {
  const run = runOf('users: 5/s\nslider: { label: Load, from: 0, to: 20, start: 2, run: { users: $value/s } }');
  expect(run.cluster.users()).toMatchObject([{ spec: { perSecond: 2 } }]);
  run.tick({ setting: 0, value: 0 });
  expect(run.cluster.users().some(({ isAsking }) => isAsking)).toBe(false);
});

it('each of several sliders that restart a figure has its own variable', { tags: 'long' }, () => {
  const figure = figureOf(`prepare: kubectl create configmap c-$value-$size
slider: [{ label: A, name: size, from: 1, to: 3 }, { label: B, from: 4, to: 6 }]`);
  expect(record(figure, { value: [2, 6] }).cluster.get('ConfigMap', 'default', 'c-6-2')).toBeDefined();
});

it('in a script, the first caption ends with the first action, and another with its condition', {
  tags: 'long',
}, () => {
  const { frames } = record(
    figureOf(`show: [pods]
run: [kubectl delete pod $pod, sleep 5, kubectl cordon $node, sleep 5, kubectl uncordon $node, sleep 5]
captions: { start: Nothing has happened., node cordoned: It is cordoned. }`),
  ).film;
  const cordoned = frames.findIndex(({ caption }) => caption === 'It is cordoned.');
  expect(frames[cordoned - 1]?.caption).toMatch(/is healthy/);
  expect(frames.at(-1)?.caption).toMatch(/is healthy/);
});

it('the check tells a button that needs another from one that never works', { tags: 'long' }, () => {
  const { mistakes, remarks } = checkFigure(
    figureOf(`button:
  - { label: Remove, run: kubectl delete configmap a }
  - { label: Create, run: kubectl create configmap a }
  - { label: Typo, run: kubectl scale deploy/shoop --replicas=1 }`),
  );
  expect(remarks).toMatchObject([{ line: 3, level: 'note' }]);
  expect(mistakes).toMatchObject([{ line: 5, what: expect.stringContaining('every order') }]);
});

it.each([
  ['button:\n  - { label: A, run: ls }\n  - { lable: B, run: ls }', 4, /label/],
  ['button:\n  label: A\n  rum: ls', 4, /run/],
  ['switch: { label: A, on: ls }', 2, /both "on" and "off"/],
  ['interactive: true\ncaptions: { end: Over. }', 3, /has no end/],
  ['run: echo $value\nslider:\n  - { label: A, from: 1, to: 2 }\n  - { label: B, from: 1, to: 2 }', 5, /"name"/],
])('%j is refused', (text, line, what) => {
  expect(read(text)).toEqual({ mistakes: [{ line, what: expect.stringMatching(what) }] });
});
