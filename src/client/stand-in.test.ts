import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { withoutRepeats } from '../../scripts/build/without-repeats.ts';
import type { FromWorker, ToWorker } from '../model/channel/messages.ts';
import { DEFAULT_CLUSTER } from '../model/runs/run-start.ts';
import { record } from '../worker/recorded/record.ts';
import { RECORDED_SCRIPT } from '../worker/recorded/recording.ts';
import { StandIn } from './stand-in.ts';

const first: ReturnType<typeof record> = JSON.parse(JSON.stringify(record()));
const CREATE: ToWorker = { type: 'create', options: DEFAULT_CLUSTER, playing: true, speed: 'story' };

beforeEach(() => void vi.stubGlobal('orreryData', { [RECORDED_SCRIPT]: withoutRepeats(JSON.stringify(first)) }));
afterEach(() => void vi.unstubAllGlobals());

async function heardAfter(...messages: readonly (ToWorker | FromWorker)[]): Promise<FromWorker[]> {
  const heard: FromWorker[] = [];
  const standIn = new StandIn(
    () => {},
    (message) => heard.push(message),
  );
  for (const message of messages) message.type === 'frame' ? standIn.hear(message) : standIn.post(message as ToWorker);
  await standIn.isShowing;
  return heard;
}

it('shows the default cluster before the engine has spoken, as no run of its own', async () => {
  expect(await heardAfter(CREATE)).toMatchObject([{ frame: first.frame, place: { run: 0 } }]);
});

it('shows nothing of another cluster, and nothing once the engine has spoken', async () => {
  expect(await heardAfter(CREATE, { ...CREATE, options: { seed: 2 } })).toEqual([]);
  expect(await heardAfter(CREATE, first)).toEqual([first]);
});
