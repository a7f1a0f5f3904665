import type { HorizontalPodAutoscaler, Job, StatefulSet } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Fact } from '../../../words/facts.ts';
import { endOf } from '../../api/jobs.ts';
import { deepEqual } from '../../api/share.ts';
import type { Meaning, Write } from './write.ts';

/** Of a write of the status only news is told; other writes are told as those of any kind. */
function ofStatus<T extends KubernetesObject & { status?: object }>(news: (old: T, now: T) => Fact | false) {
  return ({ before, after }: Write<T>): Meaning | undefined =>
    before && after && !deepEqual(before.status, after.status)
      ? { caption: news(before, after) || undefined }
      : undefined;
}

const members = ofStatus<StatefulSet>(
  (old, { kind, metadata, spec, status }) =>
    old.status?.readyReplicas !== status?.readyReplicas && {
      say: 'members-counted',
      kind,
      name: metadata.name,
      ready: status?.readyReplicas ?? 0,
      wanted: spec.replicas ?? 1,
    },
);

/** Captions of these kinds' writes. */
export const WORKLOAD_WRITES = {
  StatefulSet: members,
  ReplicationController: (write: Write<StatefulSet>): Meaning | undefined =>
    // Counts in its status follow from what a story tells anyway.
    write.before?.metadata.generation === write.after?.metadata.generation
      ? { ...members(write), what: undefined }
      : undefined,
  Job: ofStatus<Job>((old, now) => {
    const job = now.metadata.name;
    const end = endOf(now);
    if (end) return { say: 'job-ended', job, isComplete: end.type === 'Complete', reason: end.reason ?? '' };
    const { succeeded = 0, failed = 0 } = now.status ?? {};
    return (
      succeeded + failed > (old.status?.succeeded ?? 0) + (old.status?.failed ?? 0) && {
        say: 'job-counted',
        job,
        succeeded,
        failed,
      }
    );
  }),
  CronJob: ofStatus(() => false),
  HorizontalPodAutoscaler: ofStatus<HorizontalPodAutoscaler>(
    (old, { metadata, status }) =>
      old.status?.lastScaleTime !== status?.lastScaleTime && {
        say: 'autoscaler-decided',
        name: metadata.name,
        current: status?.currentReplicas ?? 0,
        desired: status?.desiredReplicas ?? 0,
      },
  ),
};
