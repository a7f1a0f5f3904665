import { expect, it } from 'vitest';
import type { DrillRow } from '../../model/drill/rows.ts';
import type { Standing } from '../../model/drill/survey.ts';
import { gainOf } from './gain.ts';

const row = (lost: number, seconds: number): DrillRow =>
  ({ lost, down: seconds > 0 ? [{ workload: 'web', seconds }] : [] }) as unknown as DrillRow;

it.each([
  ['most requests are saved', [8000, 360], [900, 0], [], 'requests'],
  ['the last few requests are saved', [3, 0], [0, 0], [], 'requests'],
  ['a few requests fewer are lost by chance', [4, 0], [2, 0], [], undefined],
  ['the workload stays up, but users lose as much', [8000, 360], [7900, 0], [], undefined],
  ['a workload that no request reaches stays up', [8000, 360], [7900, 0], ['web'], 'downtime'],
  ['it stays up, but users lose more', [100, 360], [900, 0], ['web'], undefined],
] as const)('judges a change after which %s', (_, [lost, down], [lostAfter, downAfter], unreached, gain) => {
  const trial = { before: [row(lost, down)], after: [row(lostAfter, downAfter)], changed: ['web'] };
  expect(gainOf(trial, { unreached, standings: {} })).toBe(gain);
});

it.each([
  [true, 'downtime'],
  [false, undefined],
])('lets a database that goes down hide a gain, unless it is a stand-in (%s)', (isStandIn, gain) => {
  const after = { lost: 7900, down: [{ workload: 'db', seconds: 420 }] } as unknown as DrillRow;
  const survey = { unreached: [], standings: { db: { isStandIn } as Standing } };
  expect(gainOf({ before: [row(8000, 360)], after: [after], changed: ['web'] }, survey)).toBe(gain);
});

it('sees no gain in a budget that keeps pods up by blocking the drain', () => {
  const before = [{ ...row(0, 420), unfinished: 'stuck' } as const];
  const after = [{ ...row(0, 0), unfinished: 'blocked' } as const];
  expect(gainOf({ before, after, changed: ['web'] }, { unreached: ['web'], standings: {} })).toBeUndefined();
});
