import type { APIServiceCondition } from '../../../../model/api/generated/types.ts';
import { toRFC3339 } from '../../../api/time.ts';

type Condition = APIServiceCondition;

/** What is so, in the words of a condition. */
export type Finding = readonly [isTrue: boolean, reason: string, message: string];

/** The conditions with this one in its place; it keeps its time while its status is the same. */
export function withFinding(
  conditions: readonly Condition[] | undefined,
  type: string,
  [isTrue, reason, message]: Finding,
  now: number,
): Condition[] {
  const all = conditions ?? [];
  const status = isTrue ? 'True' : 'False';
  const old = all.find((one) => one.type === type);
  const next = {
    type,
    status,
    lastTransitionTime: (old?.status === status && old.lastTransitionTime) || toRFC3339(now),
    reason,
    message,
  };
  return old ? all.map((one) => (one === old ? next : one)) : [...all, next];
}
