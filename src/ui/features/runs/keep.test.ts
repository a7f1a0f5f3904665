import { afterEach, expect, it, vi } from 'vitest';
import { type Guide, guideStore } from '../../session/guide.ts';
import { EMPTY_FRAME } from '../../testing/fixture.ts';
import { createTestSession } from '../../testing/session.ts';
import { TestStorage } from '../../testing/storage.ts';
import { keepWork } from './keep.ts';
import { keyOf } from './kept.ts';

const ADDRESS = 'https://orrery.test/learn/no-answer.html';
const ANSWER_MS = 2_000;

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it('does not keep an attempt as free play when its lesson opens while the engine is slow to answer', async () => {
  vi.useFakeTimers();
  const storage = new TestStorage({ [keyOf(ADDRESS)]: 'the attempt before the reload' });
  vi.stubGlobal('sessionStorage', storage);
  const query = () => new Promise<never>((resolve) => setTimeout(resolve, ANSWER_MS, { inputs: [{ at: 0 }] }));
  const session = createTestSession({ query });
  session.source.emit({
    type: 'frame',
    epoch: 1,
    frame: { ...EMPTY_FRAME, full: true },
    playback: { playing: false, speed: 1, rate: 0 },
    place: { run: 1, branch: 1, newest: 0, fresh: true },
  });
  const stop = keepWork(session, () => (guideStore(session).getState().hasLesson ? ADDRESS : undefined));
  await vi.advanceTimersByTimeAsync(ANSWER_MS / 2);

  const guide: Partial<Guide> = { save: () => ({ lesson: { id: 'no-answer' } }) };
  guideStore(session).setState({ hasLesson: true, guide: guide as Guide });
  await vi.advanceTimersByTimeAsync(2 * ANSWER_MS);
  stop();
  expect([...storage.texts.keys()]).toEqual([keyOf(ADDRESS)]);
  expect(storage.getItem(keyOf(ADDRESS))).toContain('"lesson":{"id":"no-answer"}');
});
