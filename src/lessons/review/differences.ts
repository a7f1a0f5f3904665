/** What a solution has changed in a cluster, and which of it an attempt has left undone. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import type { Condition, Scalar } from '../../model/steps/conditions.ts';
import { podsOf } from '../../runs/steps/counting.ts';
import { fieldAt } from '../../runs/steps/fields.ts';
import { Watch } from '../../runs/steps/watch.ts';
import { changesIn } from './changed-fields.ts';
import { objectIn, ownObjects, podsOfWorkload, WORKLOADS } from './wrong-work.ts';

/** An object as the solution leaves it, and as it was. */
export interface Versions {
  readonly object: KubernetesObject;
  readonly old: KubernetesObject | undefined;
  readonly which: Condition;
}

const MADE_BY_CLUSTER = /^(Event|Lease|Endpoints|EndpointSlice|ReplicaSet|ControllerRevision|IPAddress|CSINode)$/;
/** The cluster chooses these, so two right attempts may differ in them. */
const CHOSEN_BY_CLUSTER =
  /clusterIP|nodePort|nodeName|volumeName|claimRef|uid|hash|modifiedAt|^spec\.(volumes|containers\.\d+\.volumeMounts)/i;

function kindsIn(cluster: SimulatedCluster): string[] {
  const stored = [...(cluster.store()?.keys.values() ?? [])].map(({ value }) => value.kind);
  return [...new Set([...WORKLOADS, ...stored])].filter((kind) => kind && !MADE_BY_CLUSTER.test(kind));
}

export const versionsIn = (before: SimulatedCluster, solved: SimulatedCluster, kinds = kindsIn(solved)): Versions[] =>
  ownObjects(solved, kinds)
    // Helm's record of a release contains the time.
    .filter(({ object }) => object.metadata.labels?.owner !== 'helm')
    .map((one) => ({ ...one, old: objectIn(before, one.which) }));

export function podsIn(cluster: SimulatedCluster, workload: KubernetesObject, are?: Condition['are']): Pod[] {
  const { pods, namespace } = podsOfWorkload(workload);
  return podsOf(cluster, pods, { namespace, are }).filter(({ metadata }) => metadata.ownerReferences?.length);
}

/** The workloads that were there before, and that the solution changes, gets ready, or gives other pods. */
export const workloadsConcerned = (before: SimulatedCluster, solved: SimulatedCluster): Versions[] =>
  versionsIn(before, solved, WORKLOADS).filter(({ object, old }) => {
    const readyIn = (cluster: SimulatedCluster): string =>
      String(podsIn(cluster, object, 'ready').map(({ metadata }) => metadata.uid));
    return old !== undefined && (changesIn(object, old).length > 0 || readyIn(before) !== readyIn(solved));
  });

/** The first of these conditions that the solution meets and the attempt does not. */
export function firstToTellApart(
  conditions: readonly Condition[],
  solved: SimulatedCluster,
  wrong: SimulatedCluster,
): Condition | undefined {
  const right = new Watch(solved);
  const other = new Watch(wrong);
  return conditions.find((condition) => right.holds(condition) && !other.holds(condition));
}

/** Something that the solution corrects and the attempt leaves as it was. Any other value may be right too. */
export function causeLeftIn(
  before: SimulatedCluster,
  solved: SimulatedCluster,
  wrong: SimulatedCluster,
): Condition | undefined {
  const corrections = versionsIn(before, solved).flatMap(({ object, old, which }): Condition[] => {
    if (object === old) return [];
    if (old === undefined) return object.metadata.ownerReferences || object.kind === 'PersistentVolume' ? [] : [which];
    return [...changesIn(object, old), ...changesIn(old, object)]
      .filter(({ path }) => !CHOSEN_BY_CLUSTER.test(path))
      .map(({ keys, path }) => {
        const was = fieldAt(old, keys.join('.')) as Scalar | undefined;
        return { ...which, where: { [path]: was === undefined ? { exists: true } : { not: was } } };
      });
  });
  return firstToTellApart(corrections, solved, wrong);
}

/** A field that the solution sets, and that has another value after the attempt. */
export function otherResultIn(
  before: SimulatedCluster,
  solved: SimulatedCluster,
  wrong: SimulatedCluster,
): Condition | undefined {
  const results = versionsIn(before, solved).flatMap(({ object, old, which }) =>
    object === old || object.metadata.ownerReferences || object.kind === 'PersistentVolume'
      ? []
      : changesIn(object, old)
          .filter(({ path }) => !CHOSEN_BY_CLUSTER.test(path))
          .map(({ path, value }) => ({ ...which, where: { [path]: value } })),
  );
  return firstToTellApart(results, solved, wrong);
}
