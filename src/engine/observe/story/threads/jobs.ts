import type { CronJob, Event, Job, Pod } from '../../../../model/api/generated/types.ts';
import { statusesOf } from '../../../../model/pods/pod-status.ts';
import type { BeatFact } from '../../../../words/beat-facts.ts';
import { endOf, trueCondition } from '../../../api/jobs.ts';
import type { Happening, What } from '../../happenings/happening.ts';
import type { StoryContext } from '../scene.ts';
import { isChangeOf, isNewlyApplied, ownerKey } from './taking.ts';
import type { Thread } from './thread.ts';

/** A long Job tells of its progress, and of its failures, about so many times. */
const MOST_STEPS = 4;
const LIFE: ReadonlySet<What> = new Set(['pod-runs', 'pod-ready', 'pod-done', 'pod-gone']);

/** What Jobs and CronJobs have to say. A Job of a CronJob goes by that one's name, so that its next run is no news. */
export const JOBS: readonly Thread[] = [
  {
    takes: (happening) => isNewlyApplied(happening, 'Job'),
    fact([{ object }]) {
      const {
        metadata,
        spec: { completions, parallelism = 1, suspend = false },
      } = object as Job;
      return { say: 'job-wanted', job: metadata.name, completions, parallelism, isSuspended: suspend };
    },
  },
  {
    takes: (happening) => isNewlyApplied(happening, 'CronJob'),
    fact([{ object }]) {
      const {
        metadata,
        spec: { schedule, suspend = false },
      } = object as CronJob;
      return { say: 'schedule-wanted', cron: metadata.name, schedule, isSuspended: suspend };
    },
  },
  {
    takes: (happening) => happening.what === 'object-made' && ownerKey(happening, 'CronJob') !== undefined,
    fact: ([{ key = '', object }], scene) => ({ say: 'schedule-due', cron: scene.appOf(key, object).name }),
  },
  {
    takes: ({ what, detail }) => what === 'event' && detail === 'JobAlreadyActive',
    fact: ([{ object }]) => ({ say: 'schedule-held', cron: (object as Event).involvedObject.name ?? '' }),
  },
  {
    takes: ({ actor }) => actor === 'ttl-after-finished-controller',
    fact: ([{ key = '', object }], scene) => ({ say: 'job-expired', job: scene.appOf(key, object).name }),
  },
  {
    takes: (happening) =>
      (happening.what === 'pod-made' && ownerKey(happening, 'Job') !== undefined) || isCounted(happening),
    fact: progress,
  },
  {
    takes: (happening) => isChangeOf(happening, 'Job') || isChangeOf(happening, 'CronJob') || isAsMeant(happening),
    fact: () => undefined,
  },
];

function isCounted(happening: Happening): boolean {
  if (!isChangeOf(happening, 'Job')) return false;
  const [old, job] = [happening.before, happening.object] as [Job, Job];
  const isStopped = trueCondition(job, 'Suspended') !== undefined && (old.status?.active ?? 0) > 0;
  return (
    isStopped ||
    endOf(old)?.type !== endOf(job)?.type ||
    old.status?.succeeded !== job.status?.succeeded ||
    old.status?.failed !== job.status?.failed
  );
}

/** That a Job's pod ends is no crash, and the Job tells of it; unless the kubelet tries again in the same pod. */
function isAsMeant(happening: Happening): boolean {
  const { what, object, actor } = happening;
  if (ownerKey(happening, 'Job') === undefined) return false;
  if (what === 'pod-ending') return actor === 'job-controller' || (object as Pod).status?.phase !== 'Running';
  if (what !== 'pod-unready') return LIFE.has(what);
  const pod = object as Pod;
  return statusesOf(pod).some(
    ({ state }) => state?.terminated && (state.terminated.exitCode === 0 || pod.spec.restartPolicy === 'Never'),
  );
}

function progress(list: readonly [Happening, ...Happening[]], scene: StoryContext): BeatFact | undefined {
  const counted = list.findLast(({ what }) => what !== 'pod-made');
  const key = counted?.key ?? ownerKey(list[0], 'Job') ?? '';
  const now = (counted?.object ?? scene.find(key)) as Job | undefined;
  if (now === undefined) return undefined;
  const job = scene.appOf(key, now).name;
  const { succeeded = 0, failed = 0 } = now.status ?? {};
  const made = list.filter((one) => ownerKey(one, 'Job') === key).length;
  // The scene is a second ahead: the first pod may have failed in it already.
  const isRetry = failed > 0 && list[0].object?.metadata.creationTimestamp !== now.status?.startTime;
  if (counted === undefined) return { say: 'job-pods-made', job, pods: made, isRetry };
  const end = endOf(now);
  if (end) return { say: 'job-over', job, isComplete: end.type === 'Complete', reason: end.reason ?? '', succeeded };
  if (trueCondition(now, 'FailureTarget') || trueCondition(now, 'SuccessCriteriaMet')) return undefined;
  if (now.spec.suspend) return { say: 'job-suspended', job };
  const before = (list.find((one) => one.key === key)?.before as Job | undefined)?.status;
  const { completions, backoffLimit, backoffLimitPerIndex } = now.spec;
  if (failed > (before?.failed ?? 0))
    return (before?.failed ?? 0) < MOST_STEPS
      ? { say: 'job-pod-failed', job, failed, ...(backoffLimitPerIndex === undefined && { limit: backoffLimit }) }
      : undefined;
  const stepOf = (count = 0): number => Math.ceil((count * MOST_STEPS) / (completions ?? now.spec.parallelism ?? 1));
  return stepOf(succeeded) > stepOf(before?.succeeded)
    ? { say: 'job-advances', job, succeeded, completions, made }
    : undefined;
}
