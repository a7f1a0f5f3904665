/** What the fields of a workload say about how it is meant to run. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Deployment, HorizontalPodAutoscaler, StatefulSet } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { type DeclaredRole, declaredRoleOf, ROLE } from '../../model/apps/app-roles.ts';
import { dataServerAt, softwareOfImage } from '../../model/apps/known-images.ts';
import { databaseIn, dataPlaceOf } from '../../model/apps/workload-data.ts';
import { podTemplateOf } from '../../model/objects/references.ts';
import { exclusiveClaimsOf } from './shared-volumes.ts';
import { replicasOf } from './workloads.ts';

export const isAutoscaled = (cluster: SimulatedCluster, workload: KubernetesObject): boolean =>
  (autoscalerOf(cluster, workload)?.spec.maxReplicas ?? 0) > 1;

/** The fields that speak against a second pod beside its only one. */
export function singletonSignsOf(cluster: SimulatedCluster, workload: KubernetesObject): string[] {
  if (replicasOf(workload) !== 1 || !/Deployment|StatefulSet/.test(workload.kind)) return [];
  const role = declaredRoleOf(workload);
  // A strategy is only a hint, which the annotation or an autoscaler disproves.
  const isScalable = role === 'stateless' || isAutoscaled(cluster, workload);
  const strategy = isScalable ? undefined : (workload as Deployment).spec.strategy;
  const [claim] = exclusiveClaimsOf(cluster, workload);
  const { containers = [], hostNetwork } = podTemplateOf(workload)?.spec ?? {};
  const ports = containers.flatMap((one) => one.ports ?? []);
  const served = ports.map((one) => one.containerPort).find((port) => dataServerAt({ port }));
  const { hostPort } = ports.find((one) => one.hostPort) ?? {};
  return [
    role === 'singleton' ? `${ROLE}: ${role}` : [],
    hostNetwork ? 'hostNetwork: true' : hostPort ? `hostPort: ${hostPort}` : [],
    autoscalerOf(cluster, workload)?.spec.maxReplicas === 1 ? 'maxReplicas: 1' : [],
    served && !isScalable ? `containerPort: ${served}` : [],
    strategy?.type === 'Recreate' ? 'strategy: Recreate' : [],
    Number.parseInt(`${strategy?.rollingUpdate?.maxSurge}`, 10) === 0 ? 'maxSurge: 0' : [],
    claim ? `accessModes: ${claim.spec?.accessModes?.[0]}` : [],
  ].flat();
}

export const autoscalerOf = (
  cluster: SimulatedCluster,
  { kind, metadata }: KubernetesObject,
): HorizontalPodAutoscaler | undefined =>
  (cluster.list('HorizontalPodAutoscaler', metadata.namespace) as HorizontalPodAutoscaler[]).find(
    ({ spec: { scaleTargetRef: target } }) => target.kind === kind && target.name === metadata.name,
  );

export function rolloutHoldOf(workload: KubernetesObject): string | undefined {
  const { type, rollingUpdate } = (workload as StatefulSet).spec.updateStrategy ?? {};
  if ((workload as Deployment).spec.paused) return 'paused: true';
  if (type === 'OnDelete') return 'updateStrategy: OnDelete';
  return rollingUpdate?.partition ? `partition: ${rollingUpdate.partition}` : undefined;
}

function hasSignsOfData(cluster: SimulatedCluster, workload: KubernetesObject): boolean {
  const ports = podTemplateOf(workload)?.spec?.containers.flatMap((one) => one.ports ?? []) ?? [];
  return (
    workload.kind === 'StatefulSet' ||
    dataPlaceOf(cluster, workload) !== undefined ||
    ports.some((one) => dataServerAt({ port: one.containerPort }))
  );
}

/** Only the user or a well-known image can say whether a workload keeps data. */
export function knownRoleOf(cluster: SimulatedCluster, workload: KubernetesObject): DeclaredRole | undefined {
  const declared = declaredRoleOf(workload);
  if (declared) return declared;
  if (databaseIn(workload)) return 'stateful';
  const { containers = [] } = podTemplateOf(workload)?.spec ?? {};
  const isWebServer = containers.every(({ image }) => softwareOfImage(image)?.role === 'front');
  return isWebServer && !hasSignsOfData(cluster, workload) ? 'stateless' : undefined;
}

export function mayRunTwice(cluster: SimulatedCluster, workload: KubernetesObject): boolean {
  const role = knownRoleOf(cluster, workload);
  if (role) return role === 'stateless';
  return (replicasOf(workload) > 1 || isAutoscaled(cluster, workload)) && !hasSignsOfData(cluster, workload);
}
