/** Notes the Jobs of a chart that may be gone after its installation, or that only an upgrade runs. */
import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Act } from '../../model/act.ts';
import { annotating } from '../../model/annotating.ts';
import type { Job } from '../../model/api/generated/types.ts';
import { keyOf } from '../../model/keys.ts';
import { notedJob, PASSING_JOBS } from '../../model/past-jobs.ts';
import type { Entry } from './build.ts';

function isPassing({ kind, metadata, spec }: Job): boolean {
  if (kind !== 'Job' || !metadata.name) return false;
  const hook = metadata.annotations?.['helm.sh/hook'];
  return hook === undefined ? spec?.ttlSecondsAfterFinished !== undefined : /install|upgrade/.test(hook);
}

/** The note is on the record of the first revision, so it goes with the release, and a later import replaces it. */
export function notingJobs(
  cluster: SimulatedCluster,
  entries: readonly Entry[],
  release: string,
  place: string,
): Act[] {
  const jobs = entries.map(({ object }) => object as Job).filter(isPassing);
  const record = `sh.helm.release.v1.${release}.v1`;
  if (jobs.length === 0 && !cluster.get('Secret', place, record)?.metadata.annotations?.[PASSING_JOBS]) return [];
  return [annotating(keyOf('Secret', place, record), { [PASSING_JOBS]: JSON.stringify(jobs.map(notedJob)) })];
}
