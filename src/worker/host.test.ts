import { afterEach, describe, expect, it, vi } from 'vitest';
import type { WatchEvents } from '../engine/api/client/messages.ts';
import { definitions } from '../engine/components.ts';
import type { ComponentDefinition } from '../engine/kernel/types.ts';
import type { FromWorker, ToWorker } from '../model/channel/messages.ts';
import type { Run } from '../model/runs/run.ts';
import { Host } from './host.ts';
import { TestHost } from './test-host.ts';

afterEach(() => vi.restoreAllMocks());

type OfFrame = Extract<FromWorker, { type: 'frame' }>;

/** A host of a small cluster in which nothing has happened yet, its newest frame, and all that it has said. */
function quiet(more: { outlives?: boolean } = {}): {
  receive(message: ToWorker): void;
  frame(): OfFrame;
  readonly said: readonly FromWorker[];
} {
  const said: FromWorker[] = [];
  const host = new Host((message) => said.push(message), { now: () => 0, after: () => {} }, more);
  host.receive({ type: 'create', options: { seed: 5, workers: 1 }, playing: false, speed: 'story' });
  const frame = (): OfFrame => said.findLast((message) => message.type === 'frame') as OfFrame;
  return { receive: (message) => host.receive(message), frame, said };
}

it('lets nobody wait for an outcome in a cluster that is gone', () => {
  const { receive, said } = quiet();
  receive({ type: 'input', id: 7, input: { act: 'cordon', node: 'kind-worker', unschedulable: true } });
  expect(said.some(({ type }) => type === 'inputDone')).toBe(false);
  receive({ type: 'create', options: { seed: 6, workers: 1 }, playing: false, speed: 'story' });
  // After the new cluster was told of: what follows from the outcome is not done to that one.
  expect(said.slice(-2)).toMatchObject([{ type: 'history' }, { type: 'inputDone', id: 7 }]);
});

it('pauses and advances by exactly the time that is asked for, also from the past', () => {
  const host = new TestHost({ seed: 5, workers: 1 }, { speed: 5 });
  const start = host.now;
  const advance = (ms: number): void => {
    host.send({ type: 'advance', ms });
    host.pass();
  };
  advance(30_000);
  expect(host.now).toBe(start + 30_000);
  expect(host.frame.playback.playing).toBe(false);
  host.send({ type: 'seek', at: start + 20_000 });
  advance(25_000);
  expect(host.now).toBe(start + 45_000);
});

describe('a component that fails', () => {
  const cordon: ToWorker = { type: 'input', id: 7, input: { act: 'cordon', node: 'kind-worker', unschedulable: true } };

  it('is told of once, also when it happens again in a replay', () => {
    failAtCordon();
    const { receive, frame, said } = quiet({ outlives: true });
    receive(cordon);
    for (let i = 0; i < 60; i++) receive({ type: 'step' });
    const { now } = frame().frame;
    receive({ type: 'seek', at: 0 });
    receive({ type: 'seek', at: now });
    expect(frame().frame.now).toBe(now);
    expect(said.filter(({ type }) => type === 'crashed')).toEqual([
      {
        type: 'crashed',
        fact: { say: 'model-failed', who: 'scheduler@kind-control-plane' },
        error: expect.any(String),
      },
    ]);
    expect(said.some(({ type }) => type === 'stopped')).toBe(false);
  });

  it('stops the engine where nobody wants it to go on', () => {
    failAtCordon();
    const { receive, said } = quiet();
    receive(cordon);
    for (let i = 0; i < 60; i++) receive({ type: 'step' });
    const stopped = said.find(({ type }) => type === 'stopped');
    expect(stopped).toMatchObject({ run: { inputs: [{ input: { act: 'cordon' } }] } });
  });
});

/** The scheduler fails at the first news of a node that is closed. */
function failAtCordon(): void {
  const scheduler = definitions.scheduler as ComponentDefinition;
  const { step } = scheduler;
  vi.spyOn(scheduler, 'step').mockImplementation((state, message, env) => {
    const { type, events } = message.body as Partial<WatchEvents>;
    if (type === 'watchEvents' && JSON.stringify(events).includes('"unschedulable":true')) throw new Error('no');
    return step(state, message, env);
  });
}

describe('a step', () => {
  it('goes to the next heartbeat at rest, and says how long it was', () => {
    const { receive, frame } = quiet();
    const from = frame().frame.now;
    receive({ type: 'step' });
    const to = frame().frame.now;
    expect(to - from).toBeGreaterThan(20);
    expect(to - from).toBeLessThan(10_000);
    expect(frame().playback).toMatchObject({ playing: false, skipped: { from, to } });
    // From hop to hop of a story nothing is skipped.
    receive({ type: 'input', id: 1, input: { act: 'cordon', node: 'kind-worker', unschedulable: true } });
    receive({ type: 'step' });
    expect(frame().frame.now - to).toBeLessThan(20);
    expect(frame().playback.skipped).toBeUndefined();
  });

  it.each(['etcd', 'etcd@kind-control-plane'])('goes to the next message from or to %s', (component) => {
    const { receive, frame } = quiet();
    receive({ type: 'input', id: 1, input: { act: 'cordon', node: 'kind-worker', unschedulable: true } });
    receive({ type: 'step', component });
    const { now, happened } = frame().frame;
    const arrived = happened.filter(({ dueAt }) => dueAt === now);
    expect(now).toBeLessThan(100);
    expect(arrived.some(({ from, to }) => `${from} ${to}`.includes('etcd@kind-control-plane'))).toBe(true);
  });
});

it('goes back in a run that was opened to the same cluster as in the run that was played', () => {
  const played = new TestHost({ seed: 5, workers: 1 }, { speed: 5 });
  for (const unschedulable of [true, false]) {
    played.input({ act: 'cordon', node: 'kind-worker', unschedulable });
    played.send({ type: 'advance', ms: 10_000 });
    played.pass();
  }
  const opened = new TestHost({ seed: 6, workers: 1 });
  opened.send({ type: 'load', run: played.ask({ ask: 'run' }) as Run });
  opened.pass();
  expect(opened.said.find(({ type }) => type === 'loaded')).toEqual({ type: 'loaded', name: 'main' });
  for (const at of [5_000, 10_000, 15_000]) {
    for (const host of [played, opened]) host.send({ type: 'seek', at });
    expect(opened.now).toBe(at);
    expect(opened.frame.frame.objects.length).toBeGreaterThan(0);
    expect(opened.frame.frame.objects).toEqual(played.frame.frame.objects);
  }
});
