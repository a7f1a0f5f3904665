/** The real Helm has no such note. The diagram and the drill use it, because they cannot unpack a release. */
import type { Job } from '../../../model/api/generated/types.ts';
import { notedJob, PASSING_JOBS } from '../../../model/apps/past-jobs.ts';
import { readDict } from './encoding.ts';

interface Revision {
  readonly hooks?: readonly { readonly kind: string; readonly events: readonly string[]; readonly manifest: string }[];
  readonly manifest?: string;
  readonly namespace: string;
}

/** The annotation with a release's Jobs that may be gone after its installation, or that only an upgrade runs. */
export function noteOnJobs({ hooks = [], manifest = '', namespace }: Revision): Record<string, string> | undefined {
  const texts = [
    ...hooks.flatMap((one) => (one.kind === 'Job' && /install|upgrade/.test(one.events.join()) ? one.manifest : [])),
    ...manifest.split(/^---/m).filter((text) => text.includes('ttlSecondsAfterFinished')),
  ];
  const jobs = texts
    .map((text) => readDict(text, 'Job') as unknown as Job)
    .filter(({ kind, metadata }) => kind === 'Job' && metadata?.name)
    .map((job) => ({ ...notedJob(job), namespace: job.metadata.namespace || namespace }));
  return jobs.length > 0 ? { [PASSING_JOBS]: JSON.stringify(jobs) } : undefined;
}
