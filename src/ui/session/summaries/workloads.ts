import type { CronJob, HorizontalPodAutoscaler, Job, Pod, StatefulSet } from '../../../model/api/generated/types.ts';
import type { Mirror } from '../mirror.ts';
import { endOf, isIn, usesOf } from './status.ts';
import { type Cell, type KindSummary, MOST_CELLS } from './summary.ts';
import { TEXT } from './text.ts';

/** Each ordinal, as its own pod is. */
export const ordinals: KindSummary<StatefulSet> = {
  of({ metadata: { namespace, name }, spec: { replicas = 1, ordinals: { start = 0 } = {} }, status }, mirror) {
    const cells = Array.from({ length: Math.min(replicas, MOST_CELLS) }, (_, i): Cell => {
      const pod = mirror.object<Pod>(`Pod/${namespace}/${name}-${start + i}`);
      const isReady =
        !pod?.metadata.deletionTimestamp &&
        pod?.status?.conditions?.some((one) => one.type === 'Ready' && one.status === 'True');
      return { state: isReady ? 'ready' : pod ? 'coming' : 'missing', label: String(start + i).slice(-2) };
    });
    return { says: TEXT.ready(status?.readyReplicas ?? 0, replicas), cells, replicas };
  },
};

/** Whether a claim is that of a StatefulSet's pod, whose cell then stands for it too. */
export function isOfOrdinal(mirror: Mirror, { namespace, name }: Pod['metadata']): boolean {
  return [...name.matchAll(/-/g)].some(
    ({ index }) =>
      mirror.object(`Pod/${namespace}/${name.slice(index + 1)}`)?.metadata.ownerReferences?.[0]?.kind === 'StatefulSet',
  );
}

/** Each completion that a Job needs; the Jobs of a CronJob are cells of that one. */
export const completions: KindSummary<Job> = {
  of(job) {
    const { metadata, spec, status: { succeeded = 0, failed = 0 } = {} } = job;
    if (metadata.ownerReferences?.length) return undefined;
    const wanted = spec.completions ?? spec.parallelism ?? 1;
    const isBad = endOf(job)?.type === 'Failed';
    const says = isBad ? TEXT.failed : spec.suspend ? TEXT.suspended : TEXT.done(succeeded, wanted, failed);
    return { says, isBad, cells: wanted > MOST_CELLS ? [] : cellsOfJob(job, wanted, isBad) };
  },
};

function cellsOfJob({ spec, status = {} }: Job, length: number, hasFailed: boolean): Cell[] {
  const isIndexed = spec.completionMode === 'Indexed';
  // The lowest open indexes run first.
  let { active = 0 } = status;
  return Array.from({ length }, (_, i) => {
    const label = isIndexed ? String(i) : undefined;
    if (isIndexed ? isIn(status.completedIndexes, i) : i < (status.succeeded ?? 0)) return { state: 'done', label };
    if (hasFailed || isIn(status.failedIndexes, i)) return { state: 'failed', label };
    return { state: active-- > 0 ? 'coming' : 'missing', label };
  });
}

/** Its schedule, and the runs that it still has. */
export const runs: KindSummary<CronJob> = {
  of({ metadata, spec }, mirror) {
    const cells = mirror
      .ownedBy(metadata.uid ?? '')
      .toSorted()
      .slice(-MOST_CELLS)
      .map((key): Cell => {
        const end = endOf(mirror.object(key) as Job);
        return { state: end === undefined ? 'coming' : end.type === 'Failed' ? 'failed' : 'done' };
      });
    return { says: spec.suspend ? TEXT.suspended : spec.schedule, cells, isBad: cells.at(-1)?.state === 'failed' };
  },
};

/** Its first metric against the target. */
export const load: KindSummary<HorizontalPodAutoscaler> = {
  word: 'HPA',
  of(scaler) {
    const { name = '', current, target = '' } = usesOf(scaler)[0] ?? {};
    return { says: TEXT.load(name, current, target) };
  },
};
