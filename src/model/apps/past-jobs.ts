/** Helm deletes a chart's hooks, and a TTL any Job, once they have run. The model's Helm notes them on each revision's record. */
import type { Job } from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';
import { keyIn } from '../objects/keys.ts';
import type { ObjectStore } from '../objects/object-store.ts';

export const PASSING_JOBS = 'kube-orrery/jobs';

export interface NotedJob {
  readonly name: string;
  readonly namespace: string;
  readonly account: string;
  readonly images: readonly string[];
}

export function notedJob({ metadata: { name, namespace = '' }, spec }: Job): NotedJob {
  const { serviceAccountName, serviceAccount, containers } = spec?.template?.spec ?? {};
  const images = Array.isArray(containers) ? containers.map((one) => one?.image ?? '') : [];
  return { name, namespace, account: serviceAccountName || serviceAccount || 'default', images };
}

/** Anybody can edit an annotation, so one that cannot be read counts as none. */
function jobsNotedOn({ metadata }: KubernetesObject): Job[] {
  try {
    return (JSON.parse(metadata.annotations?.[PASSING_JOBS] ?? '[]') as NotedJob[]).map((one) => {
      const containers = one.images.map((image, i) => ({ name: `job-${i}`, image: `${image}` }));
      const template = { spec: { serviceAccountName: `${one.account}`, containers } };
      const own = { name: `${one.name}`, namespace: `${one.namespace}` };
      return { apiVersion: 'batch/v1', kind: 'Job', metadata: own, spec: { template } } as Job;
    });
  } catch {
    return [];
  }
}

/** It is the record of the last revision of a release that is still installed. */
function isLatest(store: ObjectStore, { metadata: { name, namespace = '', labels } }: KubernetesObject): boolean {
  const next = name.replace(/\d+$/, (revision) => `${Number(revision) + 1}`);
  return labels?.status !== 'uninstalled' && !store.get('Secret', namespace, next);
}

const likenessOf = (job: Job): string => JSON.stringify({ ...notedJob(job), name: '' });

/** The noted Jobs that are not in the cluster. Of each, only the name, the account and the images are known. */
export function pastJobsIn(store: ObjectStore): KubernetesObject[] {
  const noted = store
    .list('Secret')
    .flatMap((one) => (one.metadata.annotations?.[PASSING_JOBS] && isLatest(store, one) ? jobsNotedOn(one) : []));
  const present = store.list('Job') as Job[];
  const has = (all: readonly Job[], job: Job): boolean => all.some((one) => keyIn(one) === keyIn(job));
  // A name with the time or a random part is another one in each rendering.
  const renamed = present.filter((one) => !has(noted, one)).map(likenessOf);
  return noted.filter((one) => !has(present, one) && !renamed.includes(likenessOf(one)));
}
