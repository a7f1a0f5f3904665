import type { Job, Pod } from '../../../../model/api/generated/types.ts';
import { isBeingDeleted } from '../../../../model/api/object.ts';
import { hasEnded } from '../../../../model/pods/pod-status.ts';
import { countIndexes, hasIndex, type Indexes, parseIndexes, trueCondition, withIndexes } from '../../../api/jobs.ts';
import { timeOf } from '../../../api/time.ts';
import { isActive } from '../pod-control.ts';
import {
  failuresOfIndex,
  finishedAt,
  hasFailed,
  hasSucceeded,
  indexOf,
  isIgnored,
  isTracked,
  ruleFor,
  uidOf,
} from './pods.ts';
import type { Failures, JobState } from './state.ts';

/** What a Job's status and its pods come to together. */
export interface Tally {
  readonly active: readonly Pod[];
  readonly terminating: readonly Pod[];
  /** Pods that have the finalizer, and those of them that count and that the status does not know of yet. */
  readonly tracked: readonly Pod[];
  readonly unrecorded: readonly Pod[];
  readonly succeeded: number;
  readonly failed: number;
  readonly succeededIndexes: Indexes;
  readonly failedIndexes: Indexes;
  /** With a limit per index: the failed pod that keeps the count of its index until there is a next one. */
  readonly keepers: ReadonlyMap<number, Pod>;
  readonly failures: Failures;
}

/** How a Job will end, once its pods have. */
export interface Verdict {
  readonly type: string;
  readonly reason?: string;
  readonly message?: string;
}

export const isIndexed = ({ spec }: Job): boolean => spec.completionMode === 'Indexed';

/** Counts. Source: pkg/controller/job/job_controller.go (syncJob) */
export function tallyOf(state: JobState, job: Job): Tally {
  const {
    status = {},
    spec: { completions = 0, backoffLimitPerIndex: limit },
  } = job;
  const pods = state.open.by('job', uidOf(job));
  const active = pods.filter(isActive);
  const tracked = pods.filter((pod) => isTracked(pod) && !state.released.has(uidOf(pod)));
  const { succeeded = [], failed = [] } = status.uncountedTerminatedPods ?? {};
  const recorded = new Set([...succeeded, ...failed]);
  const unrecorded = tracked.filter(
    (pod) => !recorded.has(uidOf(pod)) && (!isIndexed(job) || indexOf(pod) < completions),
  );
  const good = unrecorded.filter(hasSucceeded);
  const bad = unrecorded.filter((pod) => hasFailed(job, pod));
  const succeededIndexes = isIndexed(job)
    ? withIndexes(parseIndexes(status.completedIndexes, completions), good.map(indexOf))
    : [];
  const perIndex = limit === undefined ? [] : bad.filter((pod) => !hasIndex(succeededIndexes, indexOf(pod)));
  const spent = perIndex.filter(
    (pod) => ruleFor(job, pod)?.action === 'FailIndex' || failuresOfIndex(job, pod).counted > (limit ?? 0),
  );
  const failedIndexes = withIndexes(parseIndexes(status.failedIndexes, completions), spent.map(indexOf));
  const keepers = new Map(
    perIndex
      .filter((pod) => !hasIndex(failedIndexes, indexOf(pod)))
      .sort((a, b) => finishedAt(a) - finishedAt(b))
      .map((pod) => [indexOf(pod), pod]),
  );
  if (keepers.size > 0) for (const pod of active) keepers.delete(indexOf(pod));
  return {
    active,
    tracked,
    unrecorded,
    succeededIndexes,
    failedIndexes,
    keepers,
    terminating: pods.filter((pod) => isBeingDeleted(pod) && !hasEnded(pod)),
    succeeded: isIndexed(job)
      ? countIndexes(succeededIndexes)
      : (status.succeeded ?? 0) + succeeded.length + good.length,
    failed: (status.failed ?? 0) + failed.length + bad.filter((pod) => !isIgnored(job, pod)).length,
    failures: failuresAfter(state.failures.get(uidOf(job)), good, bad),
  };
}

/** A success makes up for all failures before it. Source: pkg/controller/job/backoff_utils.go (newBackoffRecord) */
function failuresAfter(before: Failures | undefined, good: readonly Pod[], bad: readonly Pod[]): Failures {
  const lastSuccess = Math.max(...good.map(finishedAt));
  const since = bad.map(finishedAt).filter((at) => at > lastSuccess);
  const { count = 0, lastAt = 0 } = (good.length === 0 && before) || {};
  return { count: count + since.length, lastAt: since.length > 0 ? Math.max(...since) : lastAt };
}

/** When its time is up; undefined if it has no deadline, or its clock does not run. */
export function deadlineOf(job: Job, now: number): number | undefined {
  const { activeDeadlineSeconds, suspend } = job.spec;
  if (activeDeadlineSeconds === undefined || suspend) return undefined;
  // In v1.35 a Job that is resumed is judged by its old start once more, before it gets a new one.
  const start = timeOf(job.status?.startTime) ?? now;
  return start + activeDeadlineSeconds * 1000;
}

const failure = (reason: string, message: string): Verdict => ({ type: 'FailureTarget', reason, message });
const success = (reason: string, message: string): Verdict => ({ type: 'SuccessCriteriaMet', reason, message });

/** Whether the Job is over, and why; the first reason in upstream's order counts. */
export function verdictOn(job: Job, tally: Tally, now: number): Verdict | undefined {
  const { backoffLimit = 0, maxFailedIndexes = Number.POSITIVE_INFINITY, completions = 1 } = job.spec;
  const known = trueCondition(job, 'SuccessCriteriaMet') ?? trueCondition(job, 'FailureTarget');
  if (known !== undefined) return known;
  const fatal = tally.tracked
    .filter((pod) => hasFailed(job, pod))
    .map((pod) => ruleFor(job, pod))
    .find((rule) => rule?.action === 'FailJob');
  if (fatal !== undefined) return failure('PodFailurePolicy', fatal.message);
  if (tally.failed > backoffLimit || restartsOf(job, tally) >= Math.max(1, backoffLimit))
    return failure('BackoffLimitExceeded', 'Job has reached the specified backoff limit');
  if ((deadlineOf(job, now) ?? Number.POSITIVE_INFINITY) <= now)
    return failure('DeadlineExceeded', 'Job was active longer than specified deadline');
  const lost = countIndexes(tally.failedIndexes);
  if (lost > maxFailedIndexes)
    return failure('MaxFailedIndexesExceeded', 'Job has exceeded the specified maximal number of failed indexes');
  if (lost > 0 && lost + tally.succeeded >= completions) return failure('FailedIndexes', 'Job has failed indexes');
  const rule = successRuleMet(job, tally.succeededIndexes);
  if (rule >= 0) return success('SuccessPolicy', `Matched rules at index ${rule}`);
  const isDone = tally.succeeded >= completions && tally.active.length === 0;
  return isDone ? success('CompletionsReached', 'Reached expected number of succeeded pods') : undefined;
}

/** Where the kubelet tries again, no pod fails: its restarts count instead. */
function restartsOf({ spec }: Job, { active, terminating }: Tally): number {
  if (spec.template.spec?.restartPolicy !== 'OnFailure') return 0;
  const containers = [...active, ...terminating].flatMap(({ status }) => [
    ...(status?.initContainerStatuses ?? []),
    ...(status?.containerStatuses ?? []),
  ]);
  return containers.reduce((sum, { restartCount }) => sum + restartCount, 0);
}

/** Source: pkg/controller/job/success_policy.go */
function successRuleMet({ spec: { successPolicy, completions = 0 } }: Job, done: Indexes): number {
  if (successPolicy === undefined || done.length === 0) return -1;
  return successPolicy.rules.findIndex(({ succeededIndexes = `0-${completions}`, succeededCount }) => {
    const wanted = parseIndexes(succeededIndexes, completions);
    let common = 0;
    for (const [a, b] of wanted) for (const [c, d] of done) common += Math.max(0, Math.min(b, d) - Math.max(a, c) + 1);
    return wanted.length > 0 && common >= (succeededCount ?? countIndexes(wanted));
  });
}
