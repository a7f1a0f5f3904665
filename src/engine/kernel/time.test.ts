import fc from 'fast-check';
import { expect, it } from 'vitest';
import { nearestTick, wholeTicks } from './time.ts';

/** A hundred years. */
const MAX_MS = 3.2e12;
const ms = fc.double({ min: 0, max: MAX_MS, noNaN: true });

it('sums and differences of times agree', () => {
  const agree = (since: number, wait: number): boolean => {
    const from = nearestTick(since);
    const forMs = nearestTick(wait);
    return from + forMs - from === forMs && from + forMs - forMs === from;
  };
  fc.assert(fc.property(ms, ms, agree), { seed: 1 });
  // The wait of a DaemonSet that once was over and not over.
  expect(agree(7313.997, 1000)).toBe(true);
});

it('who waits for a time finds it over', () => {
  fc.assert(
    fc.property(ms, fc.double({ min: 1e-9, max: 1e9, noNaN: true }), (since, wait) => {
      const from = nearestTick(since);
      const now = from + wholeTicks(wait);
      return now > from && now - from >= wait && now >= from + wait;
    }),
    { seed: 1 },
  );
});
