import { afterEach, expect, it, vi } from 'vitest';
import { createTestSession } from '../testing/session.ts';
import { sayWhile } from './said.ts';

afterEach(() => vi.useRealTimers());

it('long work is named until it ends, also if it fails', async () => {
  vi.useFakeTimers();
  const session = createTestSession();
  const work = new Promise((_, reject) => setTimeout(() => reject(new Error('failed')), 60_000));
  const ended = sayWhile(session, 'Working…', work).catch(({ message }) => message);
  expect(session.said.getState().underWay).toBeUndefined();
  await vi.advanceTimersByTimeAsync(59_000);
  expect(session.said.getState().underWay).toBe('Working…');
  await vi.advanceTimersByTimeAsync(1_000);
  expect([await ended, session.said.getState().underWay]).toEqual(['failed', undefined]);
});
