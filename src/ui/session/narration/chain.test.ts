import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Beat } from '../../../model/protocol/story.ts';
import { createTestSession } from '../../testing/session.ts';
import { keepCausesSecret } from '../diagnosis/store.ts';
import { direct } from '../direction.ts';
import type { Session } from '../session.ts';
import { hearStory } from '../story.ts';
import { chainStore, goToStep, recount, toggleChain } from './chain.ts';

const BEATS: readonly Beat[] = ['kubectl', 'scheduler', 'kubelet'].map((actor, i) => ({
  fact: { say: 'pods-gone', pods: 1 },
  from: 10 + i,
  to: 11 + i,
  actor,
  actors: [`${actor}@a`],
  parts: [],
  objects: [],
  messages: [],
}));
const STOP = { since: 10, isOver: true, isChallenge: false };
let session: Session;

beforeEach(() => {
  session = createTestSession();
});
afterEach(() => session.close());

function tell(id: number, beat: number): void {
  const { run, branch } = session.mirror;
  const story = { id, telling: 'gist', since: 9 + id, first: 0, beats: BEATS, isWhole: true } as const;
  hearStory(session, { type: 'story', run, branch, ...story });
  session.playback.setState({ told: { story: id, beat, isShown: true } });
}

const shown = (): number | undefined => chainStore(session).getState().chain?.links.length;

it('is offered when the story has ended, stays while the reader goes back, and ends with the next action', () => {
  tell(1, 1);
  expect(chainStore(session).getState().isOffered).toBe(false);
  tell(1, 2);
  expect([chainStore(session).getState().isOffered, shown()]).toEqual([true, undefined]);
  toggleChain(session);
  tell(1, 0);
  expect(shown()).toBe(3);
  tell(2, 0);
  expect(shown()).toBeUndefined();
});

it('has only the steps that a stop has told, once it tells no more', () => {
  tell(1, 1);
  direct(session, { stop: { ...STOP, isOver: false } });
  expect(shown()).toBeUndefined();
  direct(session, { stop: STOP });
  expect(shown()).toBe(2);
});

it('gives no number to a step that a stop has passed over', () => {
  tell(1, 2);
  direct(session, { stop: { ...STOP, passesOver: ({ actor }) => actor === 'scheduler' } });
  expect(
    chainStore(session)
      .getState()
      .chain?.links.map(({ place }) => place),
  ).toEqual([0, 2]);
});

it.each<[string, () => void]>([
  ['the cause is for the reader to find', () => keepCausesSecret(session, true)],
  ['the stop is a challenge', () => direct(session, { stop: { ...STOP, isChallenge: true } })],
  ['its story has prepared the stop', () => direct(session, { stop: STOP, commandsFrom: 11 })],
])('is withheld while %s', (_, hide) => {
  tell(1, 2);
  direct(session, { stop: STOP });
  expect(shown()).toBe(3);
  hide();
  expect(chainStore(session).getState()).toMatchObject({ isOffered: false, chain: undefined });
});

it('of steps that no story has told never moves the clock, and ends with them', () => {
  const moves = [vi.spyOn(session.source, 'pause'), vi.spyOn(session.source, 'beat'), vi.spyOn(session.source, 'seek')];
  const state = () => chainStore(session).getState();
  recount(session, BEATS.slice(0, 1));
  expect(state().isOffered).toBe(false);
  recount(session, BEATS.slice(0, 2));
  expect([state().isOffered, shown()]).toEqual([true, undefined]);
  goToStep(session, 1);
  recount(session, BEATS);
  expect([state().recounted?.length, state().chosen]).toEqual([3, 1]);
  goToStep(session, 1);
  expect(state().chosen).toBeUndefined();
  recount(session, undefined);
  expect([state().isOffered, shown()]).toEqual([false, undefined]);
  for (const move of moves) expect(move).not.toHaveBeenCalled();
});
