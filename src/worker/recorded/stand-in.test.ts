import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { lessonAt } from '../../../scripts/lesson-files.ts';
import type { Stop } from '../../model/lessons/lesson.ts';
import { Host } from '../host.ts';
import type { FromWorker, ToWorker } from '../protocol.ts';
import { record } from './record.ts';
import { RECORDED } from './recording.ts';
import { StandIn } from './stand-in.ts';

const lesson = lessonAt('src/lessons/first-visit.yaml');
const recording = JSON.parse(JSON.stringify(record(lesson)));
const stopData = { stop: lesson.stops[1] as Stop, files: lesson.files ?? {}, names: {} };
const CREATE: ToWorker = { type: 'create', options: RECORDED, playing: true, speed: 'story' };
const ACT: ToWorker = {
  type: 'query',
  id: 7,
  query: { ask: 'lesson', call: 'act', with: { stopData, isStill: false } },
};

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('recording', recording);
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** A page that has asked for the default cluster, and whose engine gets nothing before `arrive`. */
async function visit() {
  const heard: FromWorker[] = [];
  const waiting: ToWorker[] = [];
  let host: Host | undefined;
  const standIn = new StandIn(
    (message) => void (host === undefined ? waiting.push(message) : setTimeout(() => host?.receive(message))),
    (message) => heard.push(message),
  );
  const pass = (ms = 5_000): Promise<unknown> => vi.advanceTimersByTimeAsync(ms);
  standIn.post(CREATE);
  await pass();
  const frames = () => heard.filter((one) => one.type === 'frame');
  return {
    heard,
    pass,
    post: (message: ToWorker) => standIn.post(message),
    told: () => frames().at(-1)?.playback.told,
    arrive() {
      const after = (ms: number, call: () => void): void => void setTimeout(call, ms);
      host = new Host((message) => standIn.hear(message), { now: () => performance.now(), after });
      for (const message of waiting) host.receive(message);
    },
    /** What a page knows of the cluster and its past. */
    state() {
      const all = frames().map(({ frame }) => frame);
      const since = all.slice(all.findLastIndex(({ full }) => full));
      const state = {
        now: all.at(-1)?.now,
        objects: Object.fromEntries(since.flatMap(({ objects }) => objects)),
        machines: Object.fromEntries(since.flatMap(({ machines }) => machines.map((one) => [one.name, one]))),
        components: Object.fromEntries(since.flatMap(({ components }) => components.map((one) => [one.address, one]))),
        happened: all.flatMap(({ happened }) => happened),
        marks: all.flatMap(({ marks }) => marks),
      };
      return JSON.parse(JSON.stringify(state));
    },
  };
}

it.each([200, 5_000])(
  'ends in the same state as a page whose engine was there, if that comes after %i ms',
  async (ms) => {
    const [quick, slow] = [await visit(), await visit()];
    quick.arrive();
    for (const page of [quick, slow]) page.post(ACT);
    slow.post({ type: 'beat', to: 'next' });
    await slow.pass(ms);
    expect(slow.told()).toEqual({ story: 1, beat: 0, isShown: ms > 1_000 });
    slow.arrive();
    await quick.pass();
    quick.post({ type: 'beat', to: 'next' });
    await quick.pass();
    expect(slow.told()).toEqual({ story: 1, beat: 1, isShown: true });
    expect(slow.state()).toEqual(quick.state());
    expect(slow.heard.filter(({ type }) => type === 'answer')).toEqual([
      { type: 'answer', id: 7, answer: { result: null } },
    ]);
  },
);

it.each<ToWorker>([
  { type: 'tell', telling: 'parts' },
  { type: 'speed', speed: 1 },
  { type: 'input', id: 1, input: { act: 'inject', fault: { kind: 'node-power-off', target: 'kind-worker' } } },
  { ...CREATE, options: { seed: 2 } },
])('plays nothing after a $type that the recording does not have', async (message) => {
  const page = await visit();
  page.post(message);
  page.post(ACT);
  await page.pass();
  expect(page.heard.map(({ type }) => type)).toEqual(['frame']);
});
