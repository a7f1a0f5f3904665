import type { Pod } from '../../../model/api/generated/types.ts';
import { controllerOf } from '../../../model/api/object.ts';
import { newInformer, startInformers } from '../../api/client/index.ts';
import { claimKeysOf } from '../../api/volume-matching.ts';
import type { Turn } from './report.ts';
import { newObjects } from './state.ts';

/** Upstream watches these from the start. Here the first pod that needs one begins the watch: most clusters have no such pod. */
const PATHS = {
  claims: '/api/v1/persistentvolumeclaims',
  volumes: '/api/v1/persistentvolumes',
  classes: '/apis/storage.k8s.io/v1/storageclasses',
  resourceclaims: '/apis/resource.k8s.io/v1/resourceclaims',
  budgets: '/apis/policy/v1/poddisruptionbudgets',
  statefulsets: '/apis/apps/v1/statefulsets',
  replicationcontrollers: '/api/v1/replicationcontrollers',
};

type LateInformer = keyof typeof PATHS;

/** What has to be known before a pod can be placed. */
export function neededFor(pod: Pod): LateInformer[] {
  const needed: LateInformer[] = claimKeysOf(pod).length > 0 ? ['claims', 'volumes', 'classes'] : [];
  const owner = controllerOf(pod)?.kind;
  if (owner === 'StatefulSet') needed.push('statefulsets');
  if (owner === 'ReplicationController') needed.push('replicationcontrollers');
  return needed;
}

/** Begins the watches that do not run yet, and says whether there were any: no cycle runs until they have their lists. */
export function beginWatching(
  { state: { client, core }, env, effects }: Turn,
  names: readonly LateInformer[],
): boolean {
  if (names.length === 0) return false;
  const missing = names.filter((name) => client.informers[name] === undefined);
  if (missing.length === 0) return false;
  for (const name of missing) client.informers[name] = newInformer({ path: PATHS[name], table: newObjects });
  effects.push(...startInformers(client, env));
  core.head.isSynced = false;
  return true;
}
