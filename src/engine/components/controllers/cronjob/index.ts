import type { CronJob, CronJobStatus, Job, JobSpec, ObjectReference } from '../../../../model/api/generated/types.ts';
import { controllerOf, controllerReference, isBeingDeleted, isControlledBy } from '../../../../model/api/object.ts';
import { objectKey } from '../../../api/client/informer.ts';
import { type Answer, isSuccess } from '../../../api/client/messages.ts';
import { creating } from '../../../api/client/writes.ts';
import { endOf } from '../../../api/jobs.ts';
import { deepEqual } from '../../../api/share.ts';
import { EPOCH_SECONDS, timeOf, toRFC3339 } from '../../../api/time.ts';
import { defineTable, type Table } from '../../../kernel/table.ts';
import { type Controller, type ControllerContext, DONE, type Outcome } from '../controller.ts';
import { asking, deleteCall, getCall, statusCall, stored } from '../object-calls.ts';
import { CRON_JOB } from '../on-demand.ts';
import { errorOf, isNamespaceTerminating } from '../pod-control.ts';
import { timesOf, zonedTime } from './times.ts';

/** It looks this long after a time of the schedule, in case its clock is slow (nextScheduleDelta). */
const DELTA_MS = 100;
const TOO_MANY_MISSED = 100;
/** For the inspector: when each is due next. */
const newRuns = defineTable<number>('cronjob/next-runs');
const MAX_SHOWN = 100;

interface Work {
  readonly cron: CronJob;
  readonly status: CronJobStatus;
}

type Round = Work &
  (
    | { readonly stage: 'missing'; readonly jobs: readonly Job[] }
    | { readonly stage: 'delete'; readonly jobs: readonly Job[]; readonly due: number | null }
    | { readonly stage: 'create' | 'exists'; readonly due: number }
  );

/** Makes a Job for each time of a schedule, and keeps a few that have ended. Source: pkg/controller/cronjob/cronjob_controllerv2.go */
export const cronJobController: Controller<{ readonly nextRuns: Table<number> }> = {
  ...CRON_JOB,
  workers: 5,
  create: () => ({ nextRuns: newRuns() }),
  view: ({ nextRuns }) => ({ nextRuns: Object.fromEntries([...nextRuns.entries()].slice(0, MAX_SHOWN)) }),
  observe(_state, { informer, object, old }, context) {
    const owner = controllerOf(object) ?? (old && controllerOf(old));
    if (informer === 'cronjobs') context.enqueue(objectKey(object));
    else if (owner?.kind === 'CronJob') context.enqueue(`${object.metadata.namespace}/${owner.name}`);
  },
  sync({ nextRuns }, key, context) {
    const cron = context.store<CronJob>('cronjobs').get(key);
    const next = cron && timesOf(cron, context.wallNow).next;
    if (next === undefined) nextRuns.delete(key);
    else nextRuns.set(key, next);
    if (cron === undefined) return DONE;
    const known = new Set(jobsOf(cron, context).map(({ metadata }) => metadata.uid));
    const work = { cron, status: noteEnded(cron, context) };
    // The cache may be behind: only the server can say that a Job is gone.
    const jobs = activeOf(work).filter(({ metadata }) => !known.has(metadata.uid));
    return jobs.length > 0
      ? asking<Round>(jobs.map(getCall), { ...work, stage: 'missing', jobs })
      : makeRoom(work, context);
  },
  resume(_state, _key, progress, answers, context) {
    const round = progress as unknown as Round;
    if (round.stage !== 'missing' && round.stage !== 'delete')
      return afterCreation(round, answers[0] as Answer, context);
    const failed = answers.find((answer) => !isSuccess(answer) && answer.status !== 404);
    if (failed) return { retry: errorOf(failed) };
    const { cron } = round;
    const gone = round.jobs.filter((_job, i) => answers[i]?.status === (round.stage === 'missing' ? 404 : 200));
    for (const {
      metadata: { name },
    } of gone) {
      if (round.stage === 'missing') context.event(cron, 'Normal', 'MissingJob', `Active job went missing: ${name}`);
      else context.event(cron, 'Normal', 'SuccessfulDelete', `Deleted job ${name}`);
    }
    const work = { cron, status: withoutActive(round.status, gone) };
    return round.stage === 'missing' ? makeRoom(work, context) : start(work, round.due);
  },
};

const jobsOf = ({ metadata }: CronJob, context: ControllerContext): Job[] =>
  context.store<Job>('jobs').by('controller', metadata.uid ?? '');

/** Enough of each active Job to ask for it. */
function activeOf({ status: { active = [] } }: Work): Job[] {
  return active.map(
    ({ name, namespace, uid }) => ({ apiVersion: 'batch/v1', kind: 'Job', metadata: { name, namespace, uid } }) as Job,
  );
}

function withoutActive(status: CronJobStatus, jobs: readonly Job[]): CronJobStatus {
  return {
    ...status,
    active: status.active?.filter(({ uid }) => !jobs.some(({ metadata }) => metadata.uid === uid)) ?? [],
  };
}

function noteEnded(cron: CronJob, context: ControllerContext): CronJobStatus {
  let { status = {} } = cron;
  const active = new Set(status.active?.map(({ uid }) => uid));
  for (const job of jobsOf(cron, context)) {
    const { name, uid } = job.metadata;
    const end = endOf(job);
    if (!end && !active.has(uid) && !isBeingDeleted(job))
      context.event(
        cron,
        'Warning',
        'UnexpectedJob',
        `Saw a job that the controller did not create or forgot: ${name}`,
      );
    if (end && active.has(uid)) {
      context.event(cron, 'Normal', 'SawCompletedJob', `Saw completed job: ${name}, condition: ${end.type}`);
      status = withoutActive(status, [job]);
    }
    const completed = job.status?.completionTime ?? '';
    if (completed > (status.lastSuccessfulTime ?? '')) status = { ...status, lastSuccessfulTime: completed };
  }
  return status;
}

/** Deletes what the history has no room for, and what a new Job replaces. */
function makeRoom(work: Work, context: ControllerContext): Outcome {
  const { spec } = work.cron;
  const beyond = (type: string, limit = 0): Job[] =>
    jobsOf(work.cron, context)
      .filter((job) => endOf(job)?.type === type && !isBeingDeleted(job))
      .sort((a, b) => (timeOf(b.status?.startTime) ?? 0) - (timeOf(a.status?.startTime) ?? 0))
      .slice(limit);
  const due = dueTime(work, context);
  const replaced = due !== null && spec.concurrencyPolicy === 'Replace' ? activeOf(work) : [];
  const jobs = [
    ...beyond('Complete', spec.successfulJobsHistoryLimit),
    ...beyond('Failed', spec.failedJobsHistoryLimit),
    ...replaced,
  ];
  return jobs.length > 0
    ? asking<Round>(
        jobs.map((job) => deleteCall(job)),
        { ...work, stage: 'delete', jobs, due },
      )
    : start(work, due);
}

/** The time for which a Job is to be made now, if any; it also sees to the next look. */
function dueTime({ cron, status }: Work, context: ControllerContext): number | null {
  if (isBeingDeleted(cron) || cron.spec.suspend) return null;
  const { due, missed, next } = timesOf(cron, context.wallNow);
  if (next === undefined)
    context.event(
      cron,
      'Warning',
      'InvalidSchedule',
      `invalid schedule: ${cron.spec.schedule} : time difference between two schedules is less than 1 second`,
    );
  else context.enqueueAfter(objectKey(cron), next + DELTA_MS - context.wallNow, { periodic: true });
  if (due === undefined) return null;
  if (missed > TOO_MANY_MISSED)
    context.event(
      cron,
      'Warning',
      'TooManyMissedTimes',
      'too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew',
    );
  if (status.active?.some(({ name }) => name === jobName(cron, due))) return null;
  if (cron.spec.concurrencyPolicy !== 'Forbid' || !status.active?.length) return due;
  context.event(
    cron,
    'Normal',
    'JobAlreadyActive',
    'Not starting job because prior execution is running and concurrency policy is Forbid',
  );
  return null;
}

function start(work: Work, due: number | null): Outcome {
  return due === null
    ? writeStatus(work)
    : asking<Round>([creating(jobFor(work.cron, due))], { ...work, stage: 'create', due });
}

/** The minute is in the name, so that a second try makes no second Job. */
const jobName = ({ metadata }: CronJob, due: number): string =>
  `${metadata.name}-${Math.floor((due / 1000 + EPOCH_SECONDS) / 60)}`;

function jobFor(cron: CronJob, due: number): Job {
  const { metadata: template, spec } = cron.spec.jobTemplate;
  const annotations = {
    ...template?.annotations,
    'batch.kubernetes.io/cronjob-scheduled-timestamp': zonedTime(due, cron.spec.timeZone),
  };
  const metadata = stored({
    name: jobName(cron, due),
    namespace: cron.metadata.namespace,
    labels: template?.labels,
    annotations,
    ownerReferences: [controllerReference(cron)],
  });
  return { apiVersion: 'batch/v1', kind: 'Job', metadata, spec: spec as JobSpec };
}

function afterCreation(
  round: Round & { stage: 'create' | 'exists' },
  answer: Answer,
  context: ControllerContext,
): Outcome {
  const { cron, status, due, stage } = round;
  if (answer.status === 409) return asking<Round>([getCall(jobFor(cron, due))], { ...round, stage: 'exists' });
  if (!isSuccess(answer)) {
    if (stage === 'create' && !isNamespaceTerminating(answer))
      context.event(cron, 'Warning', 'FailedCreate', `Error creating job: ${errorOf(answer)}`);
    return { retry: errorOf(answer) };
  }
  const job = answer.body as Job;
  if (!isControlledBy(job, cron)) return writeStatus(round);
  const { name, namespace, uid, resourceVersion } = job.metadata;
  if (stage === 'create') context.event(cron, 'Normal', 'SuccessfulCreate', `Created job ${name}`);
  const reference: ObjectReference = { kind: 'Job', namespace, name, uid, apiVersion: 'batch/v1', resourceVersion };
  return writeStatus({
    cron,
    status: { ...status, active: [...(status.active ?? []), reference], lastScheduleTime: toRFC3339(due) },
  });
}

function writeStatus({ cron, status }: Work): Outcome {
  const next = stored(status, 'active');
  return deepEqual(next, cron.status) ? DONE : { calls: [statusCall(cron, next)] };
}
