import { expect, it } from 'vitest';
import type { Beat } from '../../../../model/protocol/story.ts';
import type { UsersView } from '../../../../model/views/users.ts';
import { isAheadOfUsers, isStillAhead, statesResult } from './ahead.ts';

it('a step that comes five minutes later is not told while those minutes are skipped', () => {
  const eviction = { from: 45_000, laterMs: 300_000 };
  expect([45_000, 200_000, 345_000].map((now) => isStillAhead(eviction, now))).toEqual([true, true, false]);
  expect(isStillAhead({ from: 45_000 }, 45_000)).toBe(false);
});

it('failing requests are not told while all customers are drawn as served', () => {
  const beat = { fact: { say: 'requests-fail' }, to: 7_000 } as Beat;
  const isAhead = (now: number, lost: number): boolean => {
    const served = { percent: lost > 0 ? 67 : 100 };
    return isAheadOfUsers(beat, { now, users: [{ isAsking: true, spec: {}, served } as unknown as UsersView] });
  };
  expect([isAhead(1_000, 0), isAhead(2_000, 1), isAhead(7_000, 0)]).toEqual([true, false, false]);
});

it('a result waits for its picture, and an action does not', () => {
  const steps = ['pods-ready', 'nodes-silent', 'rollout-done', 'pods-placed'] as const;
  expect(steps.map((say) => statesResult({ say }))).toEqual([true, true, true, false]);
});
