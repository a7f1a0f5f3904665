import type { Pod } from '../../../../model/api/generated/types.ts';
import { controllerOf } from '../../../../model/api/object.ts';
import { defineTable, type Table } from '../../../kernel/table.ts';
import { type Claims, newClaims } from '../claims.ts';
import { type Expectations, newExpectations } from '../expectations.ts';

/** Failures since the last success, and when the last of them was. */
export interface Failures {
  readonly count: number;
  readonly lastAt: number;
}

export interface JobState {
  /** Pods of Jobs that still run or are still to be counted: a sync does not look at all that ever ran. */
  readonly open: Table<Pod>;
  /** Uids of pods whose finalizer is gone, though the cache does not show it yet. */
  readonly released: Table<true>;
  /** By the uid of the Job. */
  readonly failures: Table<Failures>;
  /** Jobs that will be looked at within the second. */
  readonly batched: Table<true>;
  readonly expectations: Expectations;
  readonly claims: Claims;
}

const newOpen = defineTable<Pod>('job/open', { job: (pod) => controllerOf(pod)?.uid });
const newFlags = defineTable<true>('job/flags');
const newFailures = defineTable<Failures>('job/failures');

export function createState(): JobState {
  return {
    open: newOpen(),
    released: newFlags(),
    failures: newFailures(),
    batched: newFlags(),
    expectations: newExpectations(),
    claims: newClaims('Job'),
  };
}
