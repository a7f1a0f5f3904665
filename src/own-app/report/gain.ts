/** Whether a change has helped, by the same failures before and after it. */

import { LEAST_GAIN } from '../../model/drill/protocol.ts';
import { type DrillRow, lostIn } from '../../model/drill/rows.ts';
import type { Survey } from '../../model/drill/survey.ts';

/** An outage that a change does not touch loses a few more or fewer requests in each run. */
const NOISE = { share: 0.1, requests: 5 };

export interface Trial {
  readonly before: readonly DrillRow[];
  readonly after: readonly DrillRow[];
  /** The workloads that were changed. */
  readonly changed: readonly string[];
}

export const unfinishedIn = (rows: readonly DrillRow[]): number => rows.filter((row) => row.unfinished).length;

const blockedIn = (rows: readonly DrillRow[]): number => rows.filter((row) => row.unfinished === 'blocked').length;

/** What has fallen. Downtime counts only where no request could show a gain. */
export function gainOf(
  { before, after, changed }: Trial,
  { unreached, standings }: Pick<Survey, 'unreached' | 'standings'>,
): 'stuck' | 'requests' | 'downtime' | undefined {
  const was = lostIn(before);
  const is = lostIn(after);
  // The requests that a stand-in loses are a guess, which must not hide a gain.
  const downAfter = after.flatMap(({ down }) => down).filter(({ workload }) => !unreached.includes(workload));
  const isMasked = downAfter.length > 0 && downAfter.every(({ workload }) => standings[workload]?.isStandIn);
  if (unfinishedIn(after) > unfinishedIn(before) || (!isMasked && is > (1 + NOISE.share) * was)) return undefined;
  // Pods that stay up only because the drain never ends are no gain.
  if (blockedIn(after) > blockedIn(before)) return undefined;
  if (unfinishedIn(after) < unfinishedIn(before)) return 'stuck';
  if (is < (1 - LEAST_GAIN) * was && (is === 0 || was - is >= NOISE.requests)) return 'requests';
  if (was > 0 && !isMasked && changed.some((key) => !unreached.includes(key))) return undefined;
  const downIn = (rows: readonly DrillRow[]): number =>
    rows.flatMap(({ down }) => down).reduce((sum, one) => sum + (changed.includes(one.workload) ? one.seconds : 0), 0);
  return downIn(after) < (1 - LEAST_GAIN) * downIn(before) ? 'downtime' : undefined;
}
