import type { Job } from '../../../model/api/generated/types.ts';
import { controllerOf, isBeingDeleted, type KubernetesObject } from '../../../model/api/object.ts';
import metricsServer from '../../../model/install-files/metrics-server.yaml?raw';
import { readManifests } from '../../api/manifests.ts';
import type { SimulatedCluster } from '../../index.ts';
import {
  autoscaler,
  CLAIM_TEMPLATES,
  cronJob,
  job,
  replicationController,
  servers,
  statefulSet,
} from '../workloads.ts';
import type { RandomAction } from './acts.ts';
import type { Dice } from './dice.ts';
import { merge, quickTolerations, remove, submit } from './workload.ts';

/** In so many runs the seldom kinds of workload are used. */
const SHARE = 0.2;
const { objects: ADDON } = readManifests(metricsServer) as { objects: readonly KubernetesObject[] };
const APPS = '/apis/apps/v1/namespaces/default';
const BATCH = '/apis/batch/v1/namespaces/default';

/** In some runs, StatefulSets, Jobs, CronJobs and autoscalers come and go between the other acts. */
export function withWorkloads(acts: readonly RandomAction[], dice: Dice, isCloud: boolean): readonly RandomAction[] {
  if (!dice.chance(SHARE)) return acts;
  const fixed = {
    podManagementPolicy: dice.pick(['OrderedReady', 'Parallel']),
    // A disk in a zone whose machines are all gone holds its pod for good.
    ...(!isCloud && dice.chance(0.4) && { volumeClaimTemplates: CLAIM_TEMPLATES }),
  };
  const addon = dice.chance(0.4) ? [submit(...ADDON)] : [];
  return [
    ...addon,
    ...acts.flatMap((act) => (act.do === 'wait' && dice.chance(0.5) ? [randomAct(dice, fixed), act] : [act])),
  ];
}

function randomAct(dice: Dice, fixed: object): RandomAction {
  const name = `work-${dice.int(1, 3)}`;
  const roll = dice.next();
  if (roll < 0.28) return submit(randomSet(dice, fixed));
  if (roll < 0.56) return submit(randomJob(dice, name));
  if (roll < 0.62) return merge('PATCH', `${BATCH}/jobs/${name}`, { spec: { suspend: dice.chance(0.5) } });
  if (roll < 0.7)
    return submit(cronJob('tick', 'sleep 2', { concurrencyPolicy: dice.pick(['Allow', 'Forbid', 'Replace']) }));
  const legacy = replicationController('legacy', dice.int(0, 5));
  if (roll < 0.82)
    return submit(
      legacy,
      autoscaler(legacy, {
        minReplicas: dice.int(1, 2),
        maxReplicas: dice.int(2, 4),
        behavior: { scaleDown: { stabilizationWindowSeconds: 20 } },
      }),
    );
  if (roll < 0.88) return { do: 'request', call: { method: 'GET', path: '/api/v1/endpoints' } };
  return remove(
    dice.pick([`${APPS}/statefulsets/store`, `${BATCH}/jobs/${name}`, `${BATCH}/cronjobs/tick`]),
    dice.pick(['Background', 'Foreground', 'Orphan']),
  );
}

function randomSet(dice: Dice, fixed: object): KubernetesObject {
  return statefulSet('store', {
    ...fixed,
    replicas: dice.int(0, 3),
    ordinals: { start: dice.pick([0, 0, 2]) },
    persistentVolumeClaimRetentionPolicy: { whenScaled: dice.pick(['Retain', 'Delete']) },
    template: servers('store', dice.pick(['nginx:1.26', 'nginx:1.27']), { tolerations: quickTolerations(5) }),
  });
}

function randomJob(dice: Dice, name: string): KubernetesObject {
  return job(name, dice.pick(['true', 'sleep 3', 'sleep 8', 'exit 1']), {
    completions: dice.int(1, 6),
    parallelism: dice.int(1, 3),
    ...dice.pick([
      { backoffLimit: 1 },
      { backoffLimit: 2, completionMode: 'Indexed' },
      { backoffLimitPerIndex: 1, completionMode: 'Indexed' },
    ]),
    podReplacementPolicy: dice.pick(['Failed', 'TerminatingOrFailed']),
    ...(dice.chance(0.2) && { ttlSecondsAfterFinished: dice.int(0, 20) }),
    ...(dice.chance(0.2) && { activeDeadlineSeconds: dice.int(1, 40) }),
  });
}

/** Resumes the Jobs that keep a deleted pod: with a limit per index it stays until another takes its place. */
export function resumeHolding(cluster: SimulatedCluster): RandomAction[] {
  const holders = cluster
    .list('Pod', 'default')
    .filter(isBeingDeleted)
    .map((pod) => controllerOf(pod)?.uid);
  return (cluster.list('Job', 'default') as Job[])
    .filter(
      ({ metadata, spec }) => spec.suspend && spec.backoffLimitPerIndex !== undefined && holders.includes(metadata.uid),
    )
    .map(({ metadata }) => merge('PATCH', `${BATCH}/jobs/${metadata.name}`, { spec: { suspend: false } }));
}

/** Applies the rest of metrics-server when a fault has let only a part of it through. */
export function completeAddon(cluster: SimulatedCluster): RandomAction[] {
  const missing = ADDON.filter(({ kind, metadata }) => !cluster.get(kind, metadata.namespace ?? null, metadata.name));
  return missing.length > 0 && missing.length < ADDON.length ? [submit(...missing)] : [];
}
