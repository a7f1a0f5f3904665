import type { FilterStatus } from '../../scheduling/framework.ts';

/** Why no node would do. */
export interface Diagnosis {
  readonly total: number;
  /** A plugin refused the pod before any node was looked at. */
  readonly preFilterStatus: FilterStatus | undefined;
  readonly refusedSlots: readonly number[];
  readonly refusals: readonly FilterStatus[];
  /** Holds for every node that was not looked at. */
  readonly absentStatus: FilterStatus | undefined;
}

export const NO_NODES = 'no nodes available to schedule pods';

/**
 * The text of a FailedScheduling event and of the PodScheduled condition.
 * Source: pkg/scheduler/framework/types.go (FitError)
 */
export function fitErrorMessage(diagnosis: Diagnosis, postFilter: string): string {
  const { total, preFilterStatus } = diagnosis;
  let text = `0/${total} nodes are available:`;
  if (preFilterStatus) {
    text += ` ${preFilterStatus.reasons.join(', ')}.`;
  } else {
    const histogram = histogramOf(reasonCounts(diagnosis));
    if (histogram !== '') text += ` ${histogram}.`;
  }
  return postFilter === '' ? text : `${text} ${postFilter}`;
}

function reasonCounts({ total, refusals, absentStatus }: Diagnosis): Map<string, number> {
  const counts = new Map<string, number>();
  const add = (reason: string, count: number) => counts.set(reason, (counts.get(reason) ?? 0) + count);
  for (const { reasons } of refusals) for (const reason of reasons) add(reason, 1);
  const absent = total - refusals.length;
  if (absentStatus && absent > 0) for (const reason of absentStatus.reasons) add(reason, absent);
  return counts;
}

/** Sorted as strings, so that `10 Insufficient cpu` comes before `2 Too many pods`. */
function histogramOf(counts: ReadonlyMap<string, number>): string {
  return [...counts]
    .map(([reason, count]) => `${count} ${reason}`)
    .sort()
    .join(', ');
}
