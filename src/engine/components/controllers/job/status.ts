import type { Job, JobStatus, Pod } from '../../../../model/api/generated/types.ts';
import { isBeingDeleted } from '../../../../model/api/object.ts';
import { indexesText, trueCondition } from '../../../api/jobs.ts';
import { toRFC3339 } from '../../../api/time.ts';
import { stored } from '../object-calls.ts';
import { isReady } from '../pod-control.ts';
import { hasFailed, hasSucceeded, indexOf, isIgnored, uidOf } from './pods.ts';
import { isIndexed, type Tally, type Verdict } from './tally.ts';

/** The most UIDs that a status lists at a time (MaxUncountedPods). */
export const MAX_UNCOUNTED = 500;

/**
 * The first of three steps by which each pod counts once, wherever the controller stops: its uid goes into the status. Then
 * its finalizer goes, and then the uid becomes a number. Source: pkg/controller/job/job_controller.go
 */
export function record(
  job: Job,
  tally: Tally,
  verdict: Verdict | undefined,
  now: number,
): { status: JobStatus; release: Pod[] } {
  const isOver = (pod: Pod): boolean =>
    hasSucceeded(pod) || (hasFailed(job, pod) && tally.keepers.get(indexOf(pod)) !== pod);
  const release = tally.tracked
    .filter((pod) => verdict !== undefined || isBeingDeleted(job) || isOver(pod))
    .slice(0, MAX_UNCOUNTED);
  const tracked = new Set(tally.tracked.map(uidOf));
  const before = countReleased(job.status ?? {}, (uid) => !tracked.has(uid));
  const going = new Set(release);
  const news = tally.unrecorded.filter((pod) => going.has(pod));
  const good = isIndexed(job) ? [] : news.filter(hasSucceeded);
  const bad = news.filter(
    (pod) => !hasSucceeded(pod) && (hasFailed(job, pod) || verdict?.type === 'FailureTarget') && !isIgnored(job, pod),
  );
  const { succeeded = [], failed = [] } = before.uncountedTerminatedPods ?? {};
  const status: JobStatus = {
    ...before,
    startTime: before.startTime ?? (job.spec.suspend ? undefined : toRFC3339(now)),
    active: tally.active.length,
    ready: tally.active.filter(isReady).length,
    terminating: tally.terminating.length,
    uncountedTerminatedPods: { succeeded: [...succeeded, ...good.map(uidOf)], failed: [...failed, ...bad.map(uidOf)] },
    ...(isIndexed(job) && { succeeded: tally.succeeded, completedIndexes: indexesText(tally.succeededIndexes) }),
    ...(job.spec.backoffLimitPerIndex !== undefined && { failedIndexes: indexesText(tally.failedIndexes) }),
  };
  return {
    status: verdict && !trueCondition(job, verdict.type) ? withCondition(status, verdict, now) : status,
    release,
  };
}

/** The last step: uids of pods that have lost their finalizer become numbers. */
export function countReleased(status: JobStatus, isReleased: (uid: string) => boolean): JobStatus {
  const next = { ...status, uncountedTerminatedPods: { ...status.uncountedTerminatedPods } };
  for (const end of ['succeeded', 'failed'] as const) {
    const uids = status.uncountedTerminatedPods?.[end] ?? [];
    const left = uids.filter((uid) => !isReleased(uid));
    next.uncountedTerminatedPods[end] = left;
    next[end] = (status[end] ?? 0) + uids.length - left.length;
  }
  return next;
}

/** The status with a condition, in the place of the one of its type. */
export function withCondition(
  status: JobStatus,
  { type, reason, message }: Verdict,
  now: number,
  isTrue = true,
): JobStatus {
  const time = toRFC3339(now);
  const condition = stored({
    type,
    status: isTrue ? 'True' : 'False',
    lastProbeTime: time,
    lastTransitionTime: time,
    reason,
    message,
  });
  return { ...status, conditions: [...(status.conditions?.filter((one) => one.type !== type) ?? []), condition] };
}

/** The status as the server keeps it. */
export function asStored(status: JobStatus): JobStatus {
  const uncountedTerminatedPods = stored(status.uncountedTerminatedPods ?? {}, 'succeeded', 'failed');
  return stored({ ...status, uncountedTerminatedPods }, 'active', 'succeeded', 'failed', 'completedIndexes');
}
