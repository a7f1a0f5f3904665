import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { FromWorker } from '../../model/channel/messages.ts';
import type { Frame } from '../../model/state/frame.ts';
import { TestHost } from '../test-host.ts';
import { withFewerFrames } from './fewer-frames.ts';

const framesIn = (said: readonly FromWorker[]): Frame[] =>
  said.flatMap((one) => (one.type === 'frame' ? one.frame : []));

/** What is left of messages that come at equal intervals. */
function thinned(said: readonly FromWorker[], everyMs: number): FromWorker[] {
  const kept: FromWorker[] = [];
  let now = 0;
  const say = withFewerFrames(
    (message) => kept.push(message),
    () => now,
  );
  for (const message of said) {
    now += everyMs;
    say(message);
  }
  return kept;
}

it('leaves out most frames of a step, and nothing that happened in it', () => {
  const host = new TestHost();
  host.input({ act: 'cordon', node: 'kind-worker', unschedulable: true });
  host.send({ type: 'beat', to: 'next' });
  host.pass();
  const [all, few] = [host.said, thinned(host.said, 16)].map(framesIn);
  expect(few?.length).toBeLessThan((all?.length ?? 0) / 2);
  expect(few?.at(-1)).toBe(all?.at(-1));
  for (const field of ['objects', 'machines', 'components', 'happened', 'captions', 'marks'] as const)
    expect(few?.flatMap((frame): readonly unknown[] => frame[field])).toEqual(
      all?.flatMap((frame): readonly unknown[] => frame[field]),
    );
});

describe('while users send requests', () => {
  const host = new TestHost();
  host.input({ act: 'apply', text: readFileSync('src/examples/web.yaml', 'utf8') });
  host.send({ type: 'speed', speed: 10 });
  host.pass(2_000);
  host.send({ type: 'speed', speed: 2 });
  host.input({ act: 'ask', users: { to: 'Service/default/web', perSecond: 100 } });
  host.said.length = 0;
  host.pass(1_000);
  host.send({ type: 'pause' });
  const endedIn = (frames: readonly Frame[]): number[] =>
    frames.flatMap(({ users = [] }) => users.flatMap(({ ended }) => ended.map(({ id }) => id)));

  it('passes on the requests of a frame that it leaves out', () => {
    const all = framesIn(host.said);
    const few = framesIn(thinned(host.said, 16));
    expect(few.length).toBeLessThan(all.length * 0.75);
    expect(endedIn(all).length).toBeGreaterThan(150);
    expect(endedIn(few)).toEqual(endedIn(all));
  });

  it('leaves out nothing if the next frame would come too late for the page', () => {
    expect(thinned(host.said, 48)).toHaveLength(host.said.length);
  });
});
