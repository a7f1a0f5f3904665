/** Volumes that several pods use, although they work on only one node. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { PersistentVolumeClaim, Pod } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { declaredRoleOf } from '../../model/apps/app-roles.ts';
import { databaseIn, dataPlaceOf } from '../../model/apps/workload-data.ts';
import type { SharedVolume } from '../../model/drill/survey.ts';
import { isAssumed } from '../../model/objects/assumed.ts';
import { keyIn } from '../../model/objects/keys.ts';
import { podTemplateOf } from '../../model/objects/references.ts';
import { objectAt, replicasOf } from './workloads.ts';

/** Only one node can mount it at a time. */
const isExclusive = ({ spec }: Partial<Pick<PersistentVolumeClaim, 'spec'>>): boolean =>
  spec?.accessModes?.every((mode) => /Once/.test(mode)) === true;

export const exclusiveClaimsOf = (cluster: SimulatedCluster, workload: KubernetesObject): PersistentVolumeClaim[] =>
  (podTemplateOf(workload)?.spec?.volumes ?? [])
    .flatMap(({ persistentVolumeClaim: source }) => source?.claimName ?? [])
    .map((name) => cluster.get('PersistentVolumeClaim', workload.metadata.namespace ?? '', name))
    .flatMap((claim) => (claim as PersistentVolumeClaim | undefined) ?? [])
    .filter((claim) => isExclusive(claim) && !isAssumed(claim));

const specOf = (workload: KubernetesObject): Partial<Pod['spec']> => podTemplateOf(workload)?.spec ?? {};

/** Whether the manifests see to it that the pods run on one node. */
function areKeptTogether(users: readonly KubernetesObject[]): boolean {
  const nodes = users.map(specOf).map((spec) => spec.nodeName ?? spec.nodeSelector?.['kubernetes.io/hostname']);
  const free = users.filter(
    (one) => !specOf(one).affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.length,
  );
  return podsOf(free) <= 1 || nodes.every((node) => node !== undefined && node === nodes[0]);
}

const podsOf = (users: readonly KubernetesObject[]): number => users.reduce((sum, one) => sum + replicasOf(one), 0);

/** The directories of the node that it mounts, among those in `written`. */
function hostPathsOf(workload: KubernetesObject, written: ReadonlySet<string | undefined>): string[] {
  const { containers = [], volumes = [] } = specOf(workload);
  return containers
    .flatMap(({ volumeMounts = [] }) => volumeMounts)
    .flatMap(({ name, subPath, subPathExpr }) => {
      const path = volumes.find((one) => one.name === name)?.hostPath?.path;
      return path && written.has(path) && !subPathExpr ? [path, subPath].filter(Boolean).join('/') : [];
    });
}

/** Its pods are meant to have files of their own, which shared storage would corrupt. */
const hasMembers = (workload: KubernetesObject): boolean =>
  replicasOf(workload) > 1 &&
  (workload.kind === 'StatefulSet' || declaredRoleOf(workload) === 'stateful' || databaseIn(workload) !== undefined);

export function sharedVolumesIn(cluster: SimulatedCluster, workloads: readonly string[]): SharedVolume[] {
  const objects = workloads.flatMap((key) => (key.startsWith('DaemonSet/') ? [] : (objectAt(cluster, key) ?? [])));
  const places = objects.map((one) => dataPlaceOf(cluster, one));
  const written = new Set(places.map((one) => (one?.place === 'hostPath' ? one.path : undefined)));
  const uses = objects.flatMap((user) => [
    ...exclusiveClaimsOf(cluster, user).map(
      (claim) => ({ user, id: keyIn(claim), kind: 'claim', name: claim.metadata.name }) as const,
    ),
    ...(hasMembers(user) ? [] : hostPathsOf(user, written)).map(
      (name) => ({ user, id: name, kind: 'hostPath', name }) as const,
    ),
  ]);
  return [...new Map(uses.map((use) => [use.id, use])).values()].flatMap(({ id, kind, name }) => {
    const users = [...new Set(uses.flatMap((use) => (use.id === id ? use.user : [])))];
    return areKeptTogether(users) ? [] : { kind, name, workloads: users.map(keyIn) };
  });
}
