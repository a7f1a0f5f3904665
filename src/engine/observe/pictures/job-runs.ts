import type { ContainerState, ContainerStatus, CronJob, Job, Pod } from '../../../model/api/generated/types.ts';
import { controllerOf, isControlledBy } from '../../../model/api/object.ts';
import { parseSchedule } from '../../../model/api/schedule.ts';
import { keyOf, splitKey } from '../../../model/objects/keys.ts';
import type { QuestionOf } from '../../../model/pictures/queries.ts';
import type { JobAttempt, JobRun } from '../../../model/pictures/workloads.ts';
import { nextTime } from '../../api/cron.ts';
import { endOf, trueCondition } from '../../api/jobs.ts';
import { timeOf } from '../../api/time.ts';
import { zonedTime } from '../../components/controllers/cronjob/times.ts';
import type { Inspected } from './inspected.ts';
import { recentWrites, type Write } from './writes.ts';

const MOST_RUNS = 6;
const MOST_TIMES = 2_000;
const SCHEDULED = 'batch.kubernetes.io/cronjob-scheduled-timestamp';

export function jobRuns(cluster: Inspected, { key }: QuestionOf<'jobRuns'>): JobRun[] {
  const { kind, namespace, name } = splitKey(key);
  const subject = cluster.get(kind, namespace, name);
  if (subject === undefined) return [];
  const cron = kind === 'CronJob' ? (subject as CronJob) : undefined;
  const history = <T extends Job | Pod>(of: string, resource: string): Write<T>[] => [
    ...recentWrites<T>(cluster.kernel, `/registry/${resource}/${namespace}/${name.slice(0, 52)}`),
    ...(cluster.list(of, namespace) as T[]).map((object) => ({
      at: cluster.kernel.now,
      object,
      before: undefined,
      isRemoval: false,
    })),
  ];
  const jobs = new Map<string | undefined, Write<Job>>();
  for (const write of history<Job>('Job', 'jobs'))
    if (cron ? isControlledBy(write.object, cron) : write.object.metadata.uid === subject.metadata.uid)
      jobs.set(write.object.metadata.uid, write);
  const pods = history<Pod>('Pod', 'pods');
  const clockOf = (at: number): string => zonedTime(at, cron?.spec.timeZone).slice(11, 16);
  const runs = [...jobs.values()].map(({ at, object: job, isRemoval }): JobRun => {
    const createdAt = timeOf(job.metadata.creationTimestamp) ?? at;
    const dueAt = timeOf(job.metadata.annotations?.[SCHEDULED]) ?? createdAt;
    const end = endOf(job) ?? trueCondition(job, 'FailureTarget');
    return {
      key: keyOf('Job', namespace, job.metadata.name),
      dueAt,
      clock: clockOf(dueAt),
      createdAt,
      endedAt: timeOf(end?.lastTransitionTime) ?? (isRemoval ? at : undefined),
      state: end ? (end.type === 'Complete' ? 'complete' : 'failed') : isRemoval ? 'deleted' : 'active',
      reason: end?.reason,
      failedPods: job.status?.failed,
      attempts: attemptsOf(pods.filter(({ object }) => controllerOf(object)?.uid === job.metadata.uid)),
    };
  });
  const unused = cron ? unusedTimes(cron, runs, cluster.kernel.now) : [];
  return [...runs, ...unused.map((one) => ({ ...one, clock: clockOf(one.dueAt), attempts: [] }))]
    .sort((one, other) => one.dueAt - other.dueAt)
    .slice(-MOST_RUNS);
}

/** The times of the schedule since the oldest known Job that have none, and the next one. Only the latest can be made up for. */
function unusedTimes(
  { metadata, spec }: CronJob,
  runs: readonly JobRun[],
  now: number,
): Pick<JobRun, 'dueAt' | 'state'>[] {
  const schedule = parseSchedule(spec.schedule);
  if (typeof schedule === 'string') return [];
  const used = new Set(runs.map(({ dueAt }) => dueAt));
  const first = runs.length > 0 ? Math.min(...used) : (timeOf(metadata.creationTimestamp) ?? now);
  const times: Pick<JobRun, 'dueAt' | 'state'>[] = [];
  let dueAt = nextTime(schedule, Math.max(first, now - MOST_TIMES * 60_000), spec.timeZone);
  while (dueAt !== undefined && times.length < MOST_TIMES) {
    const next: number | undefined = nextTime(schedule, dueAt, spec.timeZone);
    const deadline = Math.min(next ?? Infinity, dueAt + (spec.startingDeadlineSeconds ?? Infinity) * 1000);
    if (!used.has(dueAt))
      times.push({ dueAt, state: dueAt > now - 1_000 ? 'planned' : deadline <= now ? 'skipped' : 'held' });
    if (dueAt > now) break;
    dueAt = next;
  }
  return times;
}

const statusesOf = ({ status }: Pod): ContainerStatus[] => [
  ...(status?.containerStatuses ?? []),
  ...(status?.initContainerStatuses ?? []),
];

/** A sidecar never decides, and an init container only by failing. */
function decisiveContainer(pod: Pod): string | undefined {
  const sidecars = pod.spec.initContainers?.filter((one) => one.restartPolicy === 'Always').map(({ name }) => name);
  const hasFailed = ({ name, state, lastState }: ContainerStatus): boolean =>
    !sidecars?.includes(name) && Boolean((state?.terminated ?? (state?.waiting && lastState?.terminated))?.exitCode);
  const finishOf = ({ state }: ContainerStatus): number =>
    timeOf(state?.terminated?.finishedAt) ?? Number.MAX_SAFE_INTEGER;
  const [last] = (pod.status?.containerStatuses ?? []).toSorted((one, other) => finishOf(other) - finishOf(one));
  return (statusesOf(pod).find(hasFailed) ?? last)?.name;
}

function attemptsOf(writes: readonly Write<Pod>[]): JobAttempt[] {
  const attempts = new Map<string, JobAttempt>();
  const latest = new Map(writes.map(({ object }) => [object.metadata.uid, object]));
  for (const { at, object: pod, isRemoval } of writes) {
    const { namespace, name, creationTimestamp, deletionTimestamp } = pod.metadata;
    const key = keyOf('Pod', namespace, name);
    const decisive = decisiveContainer(latest.get(pod.metadata.uid) ?? pod);
    const status = statusesOf(pod).find((one) => one.name === decisive);
    const states = [status?.lastState, status?.state].flatMap((one): ContainerState[] =>
      one?.running || one?.terminated?.startedAt ? [one] : [],
    );
    const hasFailed = pod.status?.phase === 'Failed';
    if (states.length > 0) attempts.delete(key);
    else if (attempts.get(key)?.to === undefined) {
      const state = hasFailed ? 'failed' : isRemoval ? 'stopped' : 'waiting';
      attempts.set(key, {
        pod: key,
        from: timeOf(creationTimestamp) ?? at,
        state,
        ...(state !== 'waiting' && { to: at }),
      });
    }
    for (const { running, terminated } of states) {
      const from = timeOf((running ?? terminated)?.startedAt) ?? at;
      const id = `${key} ${from}`;
      if (attempts.get(id)?.to !== undefined) continue;
      const to = timeOf(terminated?.finishedAt) ?? (isRemoval || deletionTimestamp ? at : undefined);
      const end = deletionTimestamp || !terminated ? 'stopped' : terminated.exitCode === 0 ? 'succeeded' : 'failed';
      attempts.set(id, { pod: key, from, to, state: to === undefined ? 'running' : end });
    }
  }
  return [...attempts.values()].sort((one, other) => one.from - other.from);
}
