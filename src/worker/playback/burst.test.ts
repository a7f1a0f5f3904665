import { expect, it, vi } from 'vitest';
import { Forecaster } from '../forecaster.ts';
import '../../engine/index.ts';
import web from '../../examples/web.yaml?raw';
import type { Act } from '../../model/protocol/act.ts';
import { TestHost } from '../test-host.ts';
import { BURST_MS, WRITE_MS } from './burst.ts';

const APPLY: Act = { act: 'apply', text: web };
const PLUG: Act = { act: 'inject', fault: { kind: 'node-power-off', target: 'kind-worker' } };
/** A step ends with a tick, which may come late. */
const TICKS_MS = 400;

class Reader extends TestHost {
  constructor({ playing = true, isBrisk = true } = {}) {
    super({ seed: 1, workers: 2 }, { playing });
    this.send({ type: 'freePlay', isOn: true, isBrisk });
    this.send({ type: 'oneByOne', isOn: true });
  }

  act(input: Act, still = false): void {
    this.send({ type: 'input', id: 0, input, still });
  }

  /** The step at which the story stops to be read. */
  stop(): string | undefined {
    this.pass();
    return this.beats[this.told?.beat ?? -1]?.fact.say;
  }

  readOn(): string | undefined {
    this.send({ type: 'beat', to: 'onward' });
    this.pass(100);
    if (this.frame.playback.countdown) this.send({ type: 'beat', to: 'skip' });
    return this.stop();
  }
}

it.each([false, true])('a manifest is written at once, and plays through as one burst; reduced motion: %s', (still) => {
  const reader = new Reader();
  reader.act(APPLY, still);
  reader.pass(WRITE_MS + 20);
  expect(reader.now).toBeGreaterThanOrEqual(reader.beats.find(({ fact }) => fact.say === 'services-wanted')!.from);
  const leftMs = reader.pass();
  expect(leftMs).toBeGreaterThan(1_000);
  expect(leftMs).toBeLessThan(BURST_MS - WRITE_MS + TICKS_MS);
  expect(reader.told).toMatchObject({ beat: reader.beats.length - 1, isShown: true, burstFrom: 0 });
  const shown = reader.said.flatMap((one) =>
    one.type === 'frame' && one.playback.told?.isShown ? one.playback.told : [],
  );
  expect(new Set(shown.map(({ beat }) => beat).filter((beat) => beat >= 0))).toEqual(new Set([reader.told?.beat]));
});

it('a lost node stops to be read before and after each wait of the cluster', () => {
  const reader = new Reader();
  reader.act(APPLY);
  reader.pass();
  reader.act(PLUG);
  const stops = [reader.stop(), reader.readOn(), reader.readOn(), reader.readOn(), reader.readOn()];
  expect(stops).toEqual(['broken', 'nodes-silent', 'rules-written', 'pods-given-up', reader.beats.at(-1)?.fact.say]);
});

it('while a slow machine looks for the end of the retries, the forecast waits and the last step is read', () => {
  const reader = new Reader();
  reader.act(APPLY);
  reader.pass();
  let realMs = reader.realMs;
  Object.defineProperty(reader, 'realMs', { get: () => (realMs += 25), set: (to: number) => (realMs = to) });
  reader.act({ act: 'type', terminal: '1', text: 'kubectl set image deployment/web *=nginx:1.288\n' });
  let waits = 0;
  const forecasts = vi.spyOn(Forecaster.prototype, 'work').mockImplementation(function (this: Forecaster) {
    this.receive({ round: 1, isWanted: false });
  });
  for (let i = 0; i < 500 && !(reader.told?.isShown && reader.told.beat > 0); i++) {
    forecasts.mockClear();
    reader.send({ type: 'forecast', round: 1, isWanted: true });
    reader.pass(100);
    if (forecasts.mock.calls.length === 0) waits++;
  }
  forecasts.mockRestore();
  expect(waits).toBeGreaterThan(0);
  expect(reader.told?.isShown).toBe(true);
  expect(reader.beats[reader.told?.beat ?? -1]?.fact.say).toBe('image-missing');
  expect(reader.said.findLast((one) => one.type === 'story')?.isWhole).toBe(false);
});

it.each([{ playing: false }, { isBrisk: false }])('a story goes step by step with %o', (how) => {
  const reader = new Reader(how);
  reader.act(APPLY);
  reader.pass();
  reader.readOn();
  expect(reader.told).toEqual({ story: expect.any(Number), beat: 1, isShown: true });
});

it('a pause ends a burst at its step, and playing begins another', () => {
  const reader = new Reader();
  reader.act(APPLY);
  reader.pass(1_000);
  reader.send({ type: 'pause' });
  const { now } = reader;
  reader.pass();
  expect([reader.now, reader.told?.burstFrom]).toEqual([now, undefined]);
  reader.send({ type: 'play' });
  reader.pass();
  expect(reader.told?.beat).toBeLessThan(reader.beats.length - 1);
  reader.readOn();
  expect(reader.told?.beat).toBe(reader.beats.length - 1);
});

it.each(['next', 'previous', 1] as const)(
  'after asking for step %s, the rest of that story goes step by step',
  (to) => {
    const reader = new Reader();
    reader.act(APPLY);
    reader.pass(600);
    reader.send({ type: 'beat', to });
    reader.pass();
    const beat = reader.told?.beat as number;
    reader.readOn();
    expect(reader.told).toMatchObject({ beat: beat + 1, isShown: true });
    expect(beat + 1).toBeLessThan(reader.beats.length - 1);

    reader.act({ act: 'apply', text: web.replace('replicas: 3', 'replicas: 5') });
    reader.pass();
    expect(reader.told).toMatchObject({ beat: reader.beats.length - 1, burstFrom: 0 });
  },
);

it('a restarted component regains its Lease and catches up in one burst', () => {
  const reader = new Reader();
  reader.act({ act: 'inject', fault: { kind: 'component-crash', target: 'scheduler', stay: true } });
  reader.pass();
  reader.act(APPLY);
  reader.pass();
  reader.act({ act: 'heal', id: 'fault-1' });
  expect(reader.pass()).toBeLessThan(BURST_MS + TICKS_MS);
  expect(reader.beats.map(({ fact }) => fact.say)).toEqual(expect.arrayContaining(['leaders-chosen', 'pods-ready']));
  expect(reader.told).toMatchObject({ beat: reader.beats.length - 1, isShown: true, burstFrom: 0 });
});
