import type { HorizontalPodAutoscaler, Job, StatefulSet } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Fact } from '../../../words/facts.ts';
import { endOf } from '../../api/jobs.ts';
import { deepEqual } from '../../api/share.ts';

/** Of a write of the status only news is told; other writes are told as those of any kind. */
function ofStatus<T extends KubernetesObject & { status?: object }>(news: (old: T, now: T) => Fact | false) {
  return ({
    before,
    after,
  }: {
    readonly before?: KubernetesObject;
    readonly after?: KubernetesObject;
  }): Fact | 'quiet' | undefined => {
    const [old, now] = [before, after] as (T | undefined)[];
    return old && now && !deepEqual(old.status, now.status) ? news(old, now) || 'quiet' : undefined;
  };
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
  ReplicationController: members,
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
  // Their slices say the same.
  Endpoints: (): 'quiet' => 'quiet',
};
