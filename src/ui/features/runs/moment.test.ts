import { afterEach, expect, it, vi } from 'vitest';
import { SHARE, sharing } from '../../session/sharing.ts';
import { EMPTY_FRAME } from '../../testing/fixture.ts';
import { createTestSession } from '../../testing/session.ts';
import { followMoment, openMoment } from './moment.ts';

afterEach(() => void vi.useRealTimers());

it('takes the moment at once after an act, so that a reload cannot lose it, and later when only time has passed', async () => {
  vi.useFakeTimers();
  const session = createTestSession({ query: async () => ({ inputs: [] }) as never });
  const show = (now: number, marks: object[] = []) =>
    session.source.emit({
      type: 'frame',
      epoch: 1,
      frame: { ...EMPTY_FRAME, full: now === 0, now, marks } as never,
      playback: { playing: true, speed: 1, rate: 1 },
      place: { run: 1, branch: 1, newest: now, fresh: true },
    });
  show(0);
  const take = vi.fn();
  const stop = followMoment(session, take);
  await vi.advanceTimersByTimeAsync(1_000);
  take.mockClear();

  show(100);
  await vi.advanceTimersByTimeAsync(1);
  expect(take).not.toHaveBeenCalled();
  show(200, [{ at: 200, kind: 'fault', fact: { say: 'fault-began' } }]);
  await vi.advanceTimersByTimeAsync(1);
  expect(take).toHaveBeenCalledTimes(1);
  stop();
});

it('asks before it opens the copy of a real cluster in front of a class', async () => {
  const session = createTestSession();
  sharing(session).isLive = true;
  vi.stubGlobal('confirm', () => false);
  const until = { at: 0, after: 0 };
  const run = { format: 'orrery-run', version: 2, options: { seed: 1, copy: '[]' }, inputs: [], until };
  await expect(openMoment(session, JSON.stringify(run))).rejects.toThrow(SHARE.keptPrivate);
  vi.unstubAllGlobals();
});
