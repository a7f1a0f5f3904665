import type { Job, JobStatus, Pod } from '../../../../model/api/generated/types.ts';
import { isBeingDeleted } from '../../../../model/api/object.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import { objectKey } from '../../../api/client/informer.ts';
import { type Answer, isSuccess } from '../../../api/client/messages.ts';
import { pathOf } from '../../../api/client/writes.ts';
import { endOf, trueCondition } from '../../../api/jobs.ts';
import { deepEqual } from '../../../api/share.ts';
import { toRFC3339 } from '../../../api/time.ts';
import { beginClaims, type ClaimRound, proceedClaims } from '../claim-round.ts';
import type { OwnerObject } from '../claims.ts';
import { type ControllerContext, DONE, type Outcome } from '../controller.ts';
import { areExpectationsMet, creationObserved, deletionObserved, expectPods } from '../expectations.ts';
import { asking, statusCall } from '../object-calls.ts';
import {
  createPodCall,
  deletePodCall,
  errorOf,
  isReady,
  podCreated,
  podDeleted,
  SLOW_START_BATCH,
} from '../pod-control.ts';
import { manage } from './manage.ts';
import { isTracked, releaseCall, uidOf } from './pods.ts';
import type { Failures, JobState } from './state.ts';
import { asStored, countReleased, MAX_UNCOUNTED, record, withCondition } from './status.ts';
import { deadlineOf, tallyOf, type Verdict, verdictOn } from './tally.ts';

/** The state of a running sync: the Job as it was last read or written, and the planned changes. */
interface Work {
  readonly job: Job;
  readonly status: JobStatus;
  readonly release: readonly Pod[];
  readonly failures: Failures;
  readonly verdict: Verdict | null;
  readonly error: string | null;
}

/** Where a round stands, in the order of its stages. */
export type Round =
  | ClaimRound
  | { readonly stage: 'spare' | 'delete'; readonly work: Work; readonly pods: readonly Pod[] }
  | { readonly stage: 'create'; readonly work: Work; readonly left: readonly object[] }
  | { readonly stage: 'record' | 'release' | 'count'; readonly work: Work };

/** Whether this controller looks after the Job; a queue such as Kueue may have said that it does. */
export const isOurs = ({ spec: { managedBy } }: Job): boolean =>
  managedBy === undefined || managedBy === 'kubernetes.io/job-controller';

/** Syncs a Job: first its pods, then its status. Source: pkg/controller/job/job_controller.go (syncJob) */
export function reconcile(state: JobState, key: string, context: ControllerContext): Outcome {
  const job = context.store<Job>('jobs').get(key);
  if (job === undefined || !isOurs(job) || endOf(job)) return DONE;
  const claims = beginClaims(state.claims, key, job as OwnerObject, pathOf(job), context.store('pods'));
  if (claims) return claims;
  const now = context.wallNow;
  const tally = tallyOf(state, job);
  const isCurrent = areExpectationsMet(state.expectations, key, context.now);
  const verdict = isCurrent ? verdictOn(job, tally, now) : undefined;
  let work: Work = {
    job,
    ...record(job, tally, verdict, now),
    failures: tally.failures,
    verdict: verdict ?? null,
    error: null,
  };
  if (verdict && tally.active.length > 0) return deletePods(state, work, tally.active, context);
  if (!isCurrent) context.setTimer(`wait/${key}`, RECHECK_MS, { periodic: true });
  if (verdict || !isCurrent || isBeingDeleted(job)) return writeRecord(work, context);
  const deadline = deadlineOf(job, now);
  if (deadline !== undefined) context.setTimer(`deadline/${key}`, deadline - now, { periodic: false });
  work = { ...work, status: withSuspension(work, context) };
  const { surplus, create = [], waitMs } = manage(job, tally, now);
  // Without their finalizer they do not count as failures.
  if (surplus) return asking<Round>(surplus.map(releaseCall), { stage: 'spare', work, pods: surplus });
  if (waitMs !== undefined) context.setTimer(`wait/${key}`, waitMs, { periodic: false });
  if (create.length === 0) return writeRecord(work, context);
  expectPods(state.expectations, key, create.length, [], context.now);
  return createBatch(work, create, SLOW_START_BATCH);
}

/** A pod that came and went while the watch was broken is never seen: its expectation runs out instead. */
const RECHECK_MS = 60_000;

/** Goes on with a round when its calls have been answered. */
export function proceed(
  state: JobState,
  key: string,
  round: Round,
  answers: readonly Answer[],
  context: ControllerContext,
): Outcome {
  if (round.stage === 'recheck' || round.stage === 'claim')
    return proceedClaims(state.claims, key, round, answers, context.store('pods'));
  const { work } = round;
  const [answer] = answers as [Answer];
  switch (round.stage) {
    case 'spare': {
      const spared = noteReleased(state, round.pods, answers);
      return spared.length > 0 ? deletePods(state, work, spared, context) : { retry: errorOf(answer) };
    }
    case 'delete':
      return afterDeletion(state, work, round.pods, answers, context);
    case 'create':
      return afterCreation(state, work, round.left, answers, context);
    case 'record':
      if (!isSuccess(answer)) return { retry: errorOf(answer) };
      if (context.store('jobs').has(key)) state.failures.set(uidOf(work.job), work.failures);
      return releasePods({ ...work, job: answer.body as Job }, context);
    case 'release': {
      const released = new Set(noteReleased(state, work.release, answers).map(uidOf));
      const error = released.size < answers.length ? 'a finalizer could not be removed' : work.error;
      return writeCount({ ...work, error, status: countReleased(work.status, (uid) => released.has(uid)) }, context);
    }
    case 'count':
      if (!isSuccess(answer)) return { retry: errorOf(answer) };
      tellEnd(answer.body as Job, context);
      return finish(work);
  }
}

function withSuspension({ job, status }: Work, context: ControllerContext): JobStatus {
  const { suspend = false } = job.spec;
  if (suspend === (trueCondition(job, 'Suspended') !== undefined)) return status;
  const word = suspend ? 'Suspended' : 'Resumed';
  const message = `Job ${word.toLowerCase()}`;
  context.event(job, 'Normal', word, message);
  const next = withCondition(status, { type: 'Suspended', reason: `Job${word}`, message }, context.wallNow, suspend);
  if (!suspend) return { ...next, startTime: toRFC3339(context.wallNow) };
  return hasFeature(context.version, 'MutableSchedulingDirectivesForSuspendedJobs')
    ? { ...next, startTime: undefined }
    : next;
}

function deletePods(state: JobState, work: Work, pods: readonly Pod[], context: ControllerContext): Outcome {
  const unseen = pods.map(objectKey).filter((key) => {
    const pod = context.store('pods').get(key);
    return pod !== undefined && !isBeingDeleted(pod);
  });
  expectPods(state.expectations, objectKey(work.job), 0, unseen, context.now);
  return asking<Round>(
    pods.map(({ metadata }) => deletePodCall(work.job, metadata.name)),
    { stage: 'delete', work, pods },
  );
}

function afterDeletion(
  state: JobState,
  work: Work,
  pods: readonly Pod[],
  answers: readonly Answer[],
  context: ControllerContext,
): Outcome {
  const errors = pods.flatMap((pod, i) => {
    const answer = answers[i] as Answer;
    if (!isSuccess(answer)) deletionObserved(state.expectations, objectKey(pod));
    return podDeleted(answer, pod.metadata.name, work.job, context) ?? [];
  });
  if (errors[0] !== undefined) return { retry: errors[0] };
  const { active = 0, ready = 0, terminating = 0 } = work.status;
  const status = {
    ...work.status,
    active: active - pods.length,
    ready: ready - pods.filter(isReady).length,
    terminating: terminating + pods.length,
  };
  return writeRecord({ ...work, status }, context);
}

function createBatch(work: Work, pods: readonly object[], size: number): Outcome {
  return asking<Round>(
    pods.slice(0, size).map((pod) => createPodCall(work.job, pod)),
    { stage: 'create', work, left: pods.slice(size) },
  );
}

function afterCreation(
  state: JobState,
  before: Work,
  left: readonly object[],
  answers: readonly Answer[],
  context: ControllerContext,
): Outcome {
  const errors = answers.flatMap((answer) => podCreated(answer, before.job, context) ?? []);
  const active = (before.status.active ?? 0) + answers.filter(isSuccess).length;
  const work = { ...before, status: { ...before.status, active }, error: errors[0] ?? null };
  if (errors.length === 0 && left.length > 0) return createBatch(work, left, answers.length * 2);
  creationObserved(state.expectations, objectKey(work.job), errors.length + left.length);
  return writeRecord(work, context);
}

function writeRecord(work: Work, context: ControllerContext): Outcome {
  return write(work, 'record') ?? releasePods(work, context);
}

function releasePods(work: Work, context: ControllerContext): Outcome {
  return work.release.length > 0
    ? asking<Round>(work.release.map(releaseCall), { stage: 'release', work })
    : writeCount(work, context);
}

/** The pods that have lost their finalizer; until the cache shows it, they are remembered. */
function noteReleased(state: JobState, pods: readonly Pod[], answers: readonly Answer[]): Pod[] {
  const released = pods.filter((_pod, i) => answers[i]?.status === 200 || answers[i]?.status === 404);
  for (const pod of released) {
    const cached = state.open.get(objectKey(pod));
    if (cached && isTracked(cached)) state.released.set(uidOf(pod), true);
  }
  return released;
}

/** The verdict becomes the end when every pod is counted and has stopped. */
function writeCount(work: Work, { wallNow }: ControllerContext): Outcome {
  const { verdict } = work;
  let { status } = work;
  if (verdict && work.error === null && !status.terminating && work.release.length < MAX_UNCOUNTED) {
    const type = verdict.type === 'FailureTarget' ? 'Failed' : 'Complete';
    status = withCondition(status, { ...verdict, type }, wallNow);
    if (type === 'Complete') status = { ...status, completionTime: toRFC3339(wallNow) };
  }
  return write({ ...work, status }, 'count') ?? finish(work);
}

function write(work: Work, stage: 'record' | 'count'): Outcome | undefined {
  const status = asStored(work.status);
  return deepEqual(status, work.job.status)
    ? undefined
    : asking<Round>([statusCall(work.job, status)], { stage, work });
}

const finish = ({ error }: Work): Outcome => (error === null ? DONE : { retry: error });

function tellEnd(job: Job, context: ControllerContext): void {
  const { type, reason = '', message = '' } = endOf(job) ?? {};
  if (type === 'Failed') context.event(job, 'Warning', reason, message);
  if (type !== 'Complete') return;
  if ((job.status?.succeeded ?? 0) > (job.spec.completions ?? Number.POSITIVE_INFINITY))
    context.event(
      job,
      'Warning',
      'TooManySucceededPods',
      'Too many succeeded pods running after completion count reached',
    );
  context.event(job, 'Normal', 'Completed', 'Job completed');
}
