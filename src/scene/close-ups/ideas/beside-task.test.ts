// @module-tag slow

import { expect, it } from 'vitest';
import { besideTask } from '../../../lessons/format/stop-picture.ts';
import { pictureFlaws } from '../../../testing/pictures/flaws.ts';
import { DESK, Reader } from '../../../testing/pictures/reader.ts';
import { BAD } from '../../kit/colours.ts';
import type { Size } from '../../kit/geometry.ts';
import { patch, scale } from '../../kit/sheet/acts.ts';
import { SLOW_MS } from '../../kit/sheet/load-chart.ts';

const staging = besideTask();
const HALF_A_PHONE: Size = { width: 390, height: 400 };

function wordsOf(reader: Reader, size: Size, only?: string[]): string {
  const scene = reader.scene(size, { staging, only, hasControls: false });
  expect(pictureFlaws(scene)).toEqual([]);
  return JSON.stringify(scene.boxes).replaceAll('\u00a0', ' ');
}

it('draws the Service at which requests end, and lets the customers speak', async () => {
  const reader = (await Reader.of('cluster')).example('nodes').act(scale('Deployment/default/shop', 0)).wait(8_000);
  const only = ['workers', 'users', 'services'];
  expect(wordsOf(reader, DESK, only)).toContain('Anybody there?');
  expect(wordsOf(reader, HALF_A_PHONE, only)).toContain('Service shop');
});

it('shows customers who get the wrong page as unhappy', async () => {
  const reader = (await Reader.of('cluster')).example('nodes').wait(8_000);
  const verdictOn = (wrongPage: string): string | undefined => {
    const scene = reader.scene(DESK, { staging: { ...staging, wrongPage }, hasControls: false });
    expect(pictureFlaws(scene)).toEqual([]);
    return scene.boxes.find(({ id }) => id === 'users')?.label;
  };
  expect(verdictOn('version 1.0')).toBe('All customers get wrong pages');
  expect(verdictOn('Soup')).toBe('All customers are served');
});

it('lets a crowd frown only about requests that are not served, however slow the others are', async () => {
  const reader = (await Reader.of('load')).example('queue');
  const crowds = () =>
    [{}, { staging }].map((focus) => reader.scene(DESK, focus).boxes.find(({ id }) => id === 'users')?.marks);
  const frowns = () => crowds().map((marks) => marks?.some((mark) => 'fill' in mark && mark.fill === BAD));
  const users = () => reader.cluster.users()[0];
  reader.set('rate', '36');
  for (let i = 0; i < 40 && (users()?.seconds.at(-5)?.meanMs ?? 0) <= SLOW_MS; i++) reader.wait(1_000);
  expect(users()?.seconds.at(-5)?.meanMs).toBeGreaterThan(SLOW_MS);
  expect(users()?.served?.percent).toBe(100);
  expect(frowns()).toEqual([false, false]);
  reader.until(/[1-9]\d% failing/);
  expect(frowns()).toEqual([true, true]);
});

it('does not let a customer at the proxy smile at the wrong page', async () => {
  const reader = (await Reader.of('routes')).example().until(/200 OK/);
  const faceAt = (wrongPage?: string) =>
    reader.scene(DESK, { staging: { ...staging, wrongPage } }).boxes.find(({ id }) => id === 'user');
  expect(faceAt('teapots')).not.toEqual(faceAt());
  expect(faceAt('Soup')).toEqual(faceAt());
});

it('fits a setting and its copy into half a phone', async () => {
  const reader = (await Reader.of('config')).example('missing').until(/cannot start/);
  expect(wordsOf(reader, HALF_A_PHONE)).toContain('cannot start');
  expect(wordsOf(reader.press('add').until(/up to date/), HALF_A_PHONE)).toContain('up to date');
});

it.each([
  ['a square room', { width: 740, height: 660 }],
  ['an upright room', { width: 540, height: 620 }],
  ['the room above a phone’s editor', { width: 390, height: 245 }],
])('fills %s with the shop, open or closed', async (_name, size) => {
  const reader = (await Reader.of('cluster')).example('nodes');
  for (const replicas of [3, 0]) {
    reader.act(scale('Deployment/default/shop', replicas)).wait(8_000);
    const scene = reader.scene(size, { staging, hasControls: false });
    expect(pictureFlaws(scene)).toEqual([]);
    expect(Math.max(...scene.boxes.map(({ y, height }) => y + height))).toBeGreaterThan(0.88 * size.height);
  }
});

it('shows no page from a node that has just lost power', async () => {
  const reader = (await Reader.of('cluster')).example('nodes').wait(8_000);
  const [page = '', node] = /from (kind-worker\d?)"/.exec(wordsOf(reader, DESK)) ?? [];
  expect(wordsOf(reader.press(`plug/${node}`), DESK)).not.toContain(page);
});

it('shows a crashed container as dead before the API server knows, and then beside its successor', async () => {
  const reader = (await Reader.of('pod')).start({ workers: 1 });
  reader.act({ act: 'type', terminal: '1', text: 'kubectl run shop --image=orrery/shop:1.0\n' }).wait(10_000);
  expect(wordsOf(reader.press('crash/shop').wait(100), DESK)).toContain('its program has crashed');
  expect(wordsOf(reader.until(/restarted once/), HALF_A_PHONE)).toContain('the old container');
});

it('keeps the old pods in their row while Recreate stops them', async () => {
  const reader = (await Reader.of('rollout')).example('recreate');
  const isOldAbove = (): boolean => {
    const [old, next] = ['row/0', 'row/1'].map((row) => reader.scene().boxes.find(({ id }) => id === row)!.y);
    return old! < next!;
  };
  const before = isOldAbove();
  reader.press('version/1.1');
  for (const ms of [200, 1_000, 10_000]) {
    reader.wait(ms);
    expect(isOldAbove()).toBe(before);
  }
});

it.each([
  ['no room', { containers: [{ name: 'shop', resources: { requests: { cpu: '999' } } }] }],
  ['no node', { nodeSelector: { disk: 'none' } }],
])('says that a new pod has %s, on a phone too', async (words, spec) => {
  const reader = (await Reader.of('rollout')).example('careful');
  reader.act(patch('Deployment/default/shop', { spec: { template: { spec } } }, 'strategic')).wait(3_000);
  for (const size of [DESK, HALF_A_PHONE]) expect(wordsOf(reader, size)).toContain(words);
});

it('does not praise a rollout whose customers get the wrong page', async () => {
  const reader = (await Reader.of('rollout'))
    .example('careful')
    .press('version/1.1')
    .until(/All pods run/);
  const praiseAt = (wrongPage: string) =>
    reader.scene(DESK, { staging: { ...staging, wrongPage } }).boxes.filter(({ id }) => id === 'requests');
  expect(praiseAt('Soup')).toHaveLength(1);
  expect(praiseAt('version 1.1')).toEqual([]);
});

it('fits one container into half a phone, and blames a changed image that does not exist', async () => {
  const reader = (await Reader.of('pod')).start({ workers: 1 });
  const type = (line: string): Reader => reader.act({ act: 'type', terminal: '1', text: `${line}\n` });
  type('kubectl run shop --image=orrery/shop:1.0').wait(10_000);
  expect(wordsOf(reader, HALF_A_PHONE)).toContain('is running');
  type('kubectl set image pod/shop shop=orrery/shop:11').until(/CrashLoopBackOff/, { stepMs: 2_000 });
  expect(wordsOf(reader, HALF_A_PHONE)).toContain('its image cannot be downloaded');
});

it('does not offer the room of a cordoned node', async () => {
  const reader = (await Reader.of('cluster')).start({ workers: 1 });
  expect(wordsOf(reader, DESK, ['workers'])).toContain('room for pods');
  reader.act({ act: 'type', terminal: '1', text: 'kubectl cordon kind-worker\n' }).wait(2_000);
  expect(wordsOf(reader, DESK, ['workers'])).not.toContain('room for pods');
});

it('has somebody wait for each completion of a Job', async () => {
  const reader = (await Reader.of('jobs')).example('tasks');
  expect(wordsOf(reader, { width: 740, height: 660 }).match(/"waiting\/\d"/g)).toHaveLength(4);
});
