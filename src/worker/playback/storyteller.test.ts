// @module-tag slow

import { expect, it } from 'vitest';
import web from '../../examples/web.yaml?raw';
import type { Beat } from '../../model/protocol/story.ts';
import { readRun } from '../../runs/file/run-file.ts';
import { TestHost } from '../test-host.ts';

const apply = { act: 'apply', text: web } as const;

it('looks ahead after an act, and waits for the reader', () => {
  const host = new TestHost();
  const { now } = host;
  host.input(apply);
  host.pass();
  expect(host.beats.map(({ fact }) => fact.say)).toEqual([
    'copies-wanted',
    'set-made',
    'pods-made',
    'pods-placed',
    'services-wanted',
    'images-fetched',
    'containers-started',
    'pods-ready',
    'endpoints-listed',
    'rules-written',
  ]);
  expect([host.now, host.told]).toMatchObject([now, { beat: -1, isShown: true }]);
  // Nothing is left to do until somebody asks.
  expect(host.pass()).toBe(0);
});

it('turns to a new act at once, although the one before it was done at the same moment', () => {
  const host = new TestHost();
  for (const [id, target] of ['kind-worker', 'kind-worker2'].entries()) {
    host.send({ type: 'input', id, input: { act: 'inject', fault: { kind: 'kube-proxy-stop', target } }, still: true });
    host.pass();
    expect(host.beats[host.told?.beat ?? -1]?.fact).toMatchObject({ fault: { target } });
  }
});

it('takes the cluster from beat to beat, each in a time that can be followed', () => {
  const host = new TestHost();
  host.input(apply);
  host.pass();
  host.beats.forEach((beat, i) => {
    host.send({ type: 'beat', to: 'next' });
    const realMs = host.pass();
    expect(realMs).toBeGreaterThan(800);
    expect(realMs).toBeLessThan(4_000);
    expect(host.now).toBeGreaterThanOrEqual(beat.to);
    expect(host.told).toMatchObject({ beat: i, isShown: true });
  });
  expect(host.frame.frame.settled).toBe(true);
});

it('stands still in the middle of a beat while it is paused, and goes on from there', () => {
  const host = new TestHost();
  host.input(apply);
  host.pass();
  host.send({ type: 'beat', to: 4, still: true });
  host.pass();
  host.send({ type: 'beat', to: 'next' });
  host.pass(200);
  host.send({ type: 'pause' });
  const { now } = host;
  host.pass();
  expect([host.now, host.told]).toMatchObject([now, { beat: 5, isShown: false }]);
  host.send({ type: 'beat', to: 5 });
  expect(host.pass()).toBeGreaterThan(400);
  expect([host.now, host.told]).toMatchObject([host.beats[5]?.to, { beat: 5, isShown: true }]);
});

it('goes back to the moment of a beat, and on from there', () => {
  const host = new TestHost();
  host.input(apply);
  host.pass();
  host.send({ type: 'beat', to: 4, still: true });
  host.pass();
  const { beats } = host;
  expect([host.told?.beat, host.now]).toEqual([4, beats[4]?.to]);
  host.send({ type: 'beat', to: 'previous' });
  host.pass();
  expect([host.told?.beat, host.now]).toEqual([3, beats[3]?.to]);
  host.send({ type: 'beat', to: 1 });
  host.pass();
  expect([host.told?.beat, host.now]).toEqual([1, beats[1]?.to]);
  host.send({ type: 'beat', to: 'next' });
  host.pass();
  expect([host.told?.beat, host.now]).toEqual([2, beats[2]?.to]);
});

it('withdraws a step after a jump to a moment at which more has happened', () => {
  const host = new TestHost();
  host.input(apply);
  host.send({ type: 'runUntilIdle' });
  host.pass();
  const [pull, start] = host.beats.slice(4) as [Beat, Beat];
  const isOutdatedAt = (at: number): unknown => {
    host.send({ type: 'seek', at });
    host.pass();
    return host.told?.isOutdated;
  };
  expect(isOutdatedAt(pull.to + 500)).toBeUndefined();
  // Some of the containers have started by then.
  expect([isOutdatedAt(start.to - 1), host.told?.beat]).toEqual([true, 4]);
  expect(isOutdatedAt(Number.MAX_VALUE)).toBeUndefined();
});

it('ends what still moves when the next beat is asked for', () => {
  const host = new TestHost();
  host.input(apply);
  host.pass();
  host.send({ type: 'beat', to: 'next' });
  host.pass(100);
  expect(host.told).toMatchObject({ beat: 0, isShown: false });
  host.send({ type: 'beat', to: 'next' });
  host.pass(100);
  expect(host.told).toMatchObject({ beat: 1, isShown: false });
});

it('begins to tell at once when it is asked to, and goes on as before when nothing was done', () => {
  const host = new TestHost();
  host.send({ type: 'input', id: 1, input: apply, still: true });
  host.pass();
  expect(host.told).toMatchObject({ beat: 0, isShown: true });
  const { told, now } = host;
  host.send({ type: 'input', id: 2, input: { act: 'apply', text: 'kind: [' }, still: true });
  host.pass();
  expect([host.told, host.now]).toEqual([told, now]);
});

it('looks again when something else is done, and tells both stories when they are replayed', () => {
  const host = new TestHost();
  host.input(apply);
  host.pass();
  host.send({ type: 'beat', to: 2, still: true });
  host.pass();
  const { told, now } = host;
  host.input({ act: 'inject', fault: { kind: 'node-power-off', target: 'kind-worker' } });
  host.pass();
  expect(host.told).toMatchObject({ beat: -1 });
  expect(host.told?.story).not.toBe(told?.story);
  host.send({ type: 'beat', to: 'next' });
  host.pass();
  expect(host.beats[0]?.fact.say).toBe('broken');
  // Back in the first story, and on into the second.
  host.send({ type: 'seek', at: now - 1 });
  host.pass();
  expect(host.told?.story).toBe(told?.story);
  host.send({ type: 'beat', to: 'next' });
  host.pass();
  host.send({ type: 'beat', to: 'next' });
  host.pass();
  expect(host.told?.story).not.toBe(told?.story);
  expect(host.beats[0]?.fact.say).toBe('broken');
});

it('runs until nothing new is to come, also when something is tried for ever', () => {
  const host = new TestHost();
  host.input({ act: 'apply', text: web.replace('nginx:1.27', 'nginx:1.161') });
  host.send({ type: 'runUntilIdle' });
  const before = host.said.length;
  host.pass();
  // Nobody could read what is said on the way.
  const told = host.said.slice(before).flatMap((one) => (one.type === 'frame' ? [one.playback.told?.beat] : []));
  expect([...new Set(told)]).toEqual([-1, host.beats.length - 1]);
  expect(host.beats.at(-1)?.fact.say).toBe('app-stuck');
  expect(host.told).toMatchObject({ beat: host.beats.length - 1, isShown: true });
  expect(host.pass()).toBe(0);
});

it('tells more or less of the same story when it is asked to', () => {
  const host = new TestHost();
  host.input(apply);
  host.pass();
  const gist = host.beats;
  host.send({ type: 'beat', to: 4, still: true });
  host.pass();
  host.send({ type: 'tell', telling: 'parts' });
  host.pass();
  expect(host.beats.length).toBeGreaterThan(gist.length);
  expect(host.beats[host.told?.beat ?? 0]?.to).toBeLessThanOrEqual(host.now);
  expect(host.beats[(host.told?.beat ?? 0) + 1]?.to).toBeGreaterThan(host.now);
});

it('does not look ahead at a fixed speed, and finds the story when it is to be told again', () => {
  const host = new TestHost({ seed: 1 }, { speed: 1 });
  host.input(apply);
  host.pass(500);
  expect(host.now).toBeGreaterThan(300);
  expect(host.told).toBeUndefined();
  host.send({ type: 'speed', speed: 'story' });
  host.pass();
  expect(host.beats.map(({ fact }) => fact.say)).toContain('copies-wanted');
  expect(host.beats[host.told?.beat ?? -1]?.to).toBeLessThanOrEqual(host.now);
  expect(host.beats[(host.told?.beat ?? -1) + 1]?.to).toBeGreaterThan(host.now);
  expect(host.pass()).toBe(0);
});

it('opens a run at the moment that was shown, in the middle of its story', () => {
  const host = new TestHost();
  host.input(apply);
  host.pass();
  host.send({ type: 'runUntilIdle' });
  host.pass();
  host.send({ type: 'beat', to: 2 });
  host.pass();
  const { now } = host;
  host.send({ type: 'query', id: 9, query: { ask: 'run' } });
  const saved = host.said.find((message) => message.type === 'answer');
  const run = readRun(JSON.stringify(saved?.type === 'answer' && saved.answer));
  const other = new TestHost();
  other.send({ type: 'load', run });
  other.pass();
  expect(other.now).toBe(now);
  expect(other.told).toMatchObject({ beat: 2, isShown: true });
  expect(other.beats).toHaveLength(host.beats.length);
});

it('a story that was skipped before it had been looked at has all its steps when the reader returns', () => {
  const host = new TestHost({ seed: 1 }, { playing: false });
  const { now } = host;
  host.input(apply);
  host.ask({ ask: 'call', service: 'run', name: 'pass', given: now + 20_000 });
  host.input(apply);
  host.send({ type: 'seek', at: now + 1 });
  host.pass();
  expect(host.beats.map(({ fact }) => fact.say)).toContain('pods-ready');
});
