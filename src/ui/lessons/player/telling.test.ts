import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { ClusterSource } from '../../../model/channel/source.ts';
import type { Beat } from '../../../model/protocol/story.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import type { Session } from '../../session/session.ts';
import type { KnownStory } from '../../session/told-stories.ts';
import { lessonStore } from './store.ts';
import { Telling } from './telling.ts';

vi.stubGlobal('matchMedia', () => ({ matches: true }));
beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const beatOf = (actor: string, to: number) => ({ fact: {}, actors: [`${actor}@node`], to }) as unknown as Beat;
const BEATS = [beatOf('kubelet', 0), beatOf('etcd', 2_000), beatOf('kubelet', 350_000)];
const STOP_RUN = { since: 0, end: 351_000, lastStepAt: 350_000, printed: [], happened: [] };

/** A stop that is presented step by step, with an engine that has looked ahead as far as the test says. */
function presented(from = -1) {
  const told: unknown[] = [];
  const beat: ClusterSource['beat'] = (place) => {
    told.push(place);
    session.story.setState({ told: { story: 1, beat: Number(place), isShown: true } });
  };
  const session = {
    source: { beat },
    story: createImmerStore({ told: { story: 1, beat: from }, standsMs: 0 }),
    playback: createImmerStore({ speed: 'story', frameNow: 0 }),
    view: createImmerStore({ presenting: true }),
  } as unknown as Session;
  const stops = [{ name: 'A node dies', stepwise: true }];
  lessonStore(session).setState({ lesson: { lesson: 2, title: 'Lecture', stops }, index: 0, phase: 'playing' });
  const know = (count: number): void =>
    session.story.setState({ story: { since: 0, beats: BEATS.slice(0, count) } as unknown as KnownStory });
  return { session, told, know, telling: new Telling(session, STOP_RUN, ['kubelet']) };
}

it('waits for the last step of a stop, however long the engine takes to find it', async () => {
  const { told, know, telling } = presented();
  know(1);
  void telling.run();
  await vi.advanceTimersByTimeAsync(1_000);
  telling.hurry('next');
  await vi.advanceTimersByTimeAsync(600_000);
  know(3);
  await vi.advanceTimersByTimeAsync(0);
  expect(told).toEqual([0, 2]);
});

it('goes back to the last step that was shown, and stays there', async () => {
  const { told, know, telling } = presented();
  know(3);
  void telling.run({ step: 2 });
  await vi.advanceTimersByTimeAsync(60_000);
  expect([told, telling.earlierPlace]).toEqual([[2], 0]);
});

it('goes on by itself once a step has been read', async () => {
  const { told, know, telling, session } = presented();
  session.view.setState({ presenting: false });
  session.story.setState({ standsMs: 3_000 });
  know(3);
  void telling.run();
  await vi.advanceTimersByTimeAsync(2_900);
  expect(told).toEqual([0]);
  await vi.advanceTimersByTimeAsync(200);
  expect(told).toEqual([0, 2]);
});

it('a stop that is played again begins with its first step, even if that takes no time', async () => {
  const { told, know, telling } = presented(0);
  know(3);
  void telling.run();
  await vi.advanceTimersByTimeAsync(0);
  expect(told).toEqual([0]);
});
