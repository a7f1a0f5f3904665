import { loadAll } from 'js-yaml';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { valueAt } from '../../../model/api/unvalidated.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import type { Act } from '../../../model/protocol/act.ts';

const TTL = 'ttlSecondsAfterFinished';

/** The Jobs in applied or fetched manifests that are deleted once they have finished. Only the run still knows them then. */
export function expiringJobsIn(acts: readonly Act[]): KubernetesObject[] {
  const jobs = new Map<string, KubernetesObject>();
  for (const act of acts) {
    if ((act.act !== 'apply' && act.act !== 'download') || !act.text.includes(TTL)) continue;
    const namespace = (act.act === 'apply' && act.namespace) || 'default';
    for (const written of documentsIn(act.text).filter(isExpiringJob)) {
      const job = { ...written, metadata: { namespace, ...written.metadata } };
      jobs.set(keyIn(job), job);
    }
  }
  return [...jobs.values()];
}

function documentsIn(text: string): unknown[] {
  try {
    return loadAll(text);
  } catch {
    // Text that is not YAML has created nothing.
    return [];
  }
}

function isExpiringJob(document: unknown): document is KubernetesObject {
  const containers = valueAt(document, 'spec', 'template', 'spec', 'containers');
  return (
    valueAt(document, 'kind') === 'Job' &&
    typeof valueAt(document, 'metadata', 'name') === 'string' &&
    valueAt(document, 'spec', TTL) !== undefined &&
    Array.isArray(containers) &&
    containers.every((container) => typeof valueAt(container, 'image') === 'string')
  );
}
