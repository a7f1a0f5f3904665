import { expect, it } from 'vitest';
import { spendWork, WorkLimitError, withCost, withinLimit, workDone } from './work.ts';

function forever(): never {
  for (;;) spendWork('message');
}

it('a job ends at its limit, reports its progress, and leaves no limit behind', () => {
  const shares: number[] = [];
  const before = workDone();
  expect(() => withinLimit({ limit: 1e6, onProgress: (share) => shares.push(share) }, forever)).toThrow(
    'more than 1 million units of work',
  );
  expect((workDone() - before) / 1e6).toBeCloseTo(1, 3);
  expect(shares.at(-1)).toBeGreaterThan(0.9);
  expect(() => spendWork('message', 1e6)).not.toThrow();
});

it('a job cannot hide that it has passed its limit', () => {
  const swallowing = (): string => {
    expect(forever).toThrow(WorkLimitError);
    return 'a result that is incomplete';
  };
  expect(() => withinLimit({ limit: 1000 }, swallowing)).toThrow(WorkLimitError);
});

it('of two jobs inside each other, the one with less left ends first', () => {
  const nested = (outer: number, inner: number) => () =>
    withinLimit({ limit: outer }, () => withinLimit({ limit: inner }, forever));
  expect(nested(2e6, 1e6)).toThrow('more than 1 million');
  expect(nested(2e6, 3e6)).toThrow('more than 2 million');
});

it('a cached result counts as much as a new one', () => {
  const start = workDone();
  const cached = withCost(() => spendWork('message', 10));
  const cost = workDone() - start;
  cached.countAgain();
  expect([cost > 0, workDone() - start]).toEqual([true, 2 * cost]);
});
