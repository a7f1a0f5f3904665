/** What each workload is to its app, by its fields, its image and its annotations. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import { controllerOf, type KubernetesObject } from '../../model/api/object.ts';
import { declaredRoleOf, unknownRoleOf } from '../../model/apps/app-roles.ts';
import { softwareOfImage } from '../../model/apps/known-images.ts';
import { databaseIn } from '../../model/apps/workload-data.ts';
import type { Standing, Survey } from '../../model/drill/survey.ts';
import { isAssumed } from '../../model/objects/assumed.ts';
import { keyIn } from '../../model/objects/keys.ts';
import { podTemplateOf } from '../../model/objects/references.ts';
import { chartValuesOf } from '../shared/chart-values.ts';
import { hasProbe, webhooksIn } from './blind-spots.ts';
import { chartLimitsIn } from './chart-limits.ts';
import { isAutoscaled, knownRoleOf, mayRunTwice, rolloutHoldOf, singletonSignsOf } from './intent.ts';
import type { Traffic } from './traffic.ts';
import { appOf, replicasOf, workloadsOfService } from './workloads.ts';

/** A chart's value is known to reach only the first container. */
function hasRequests(workload: KubernetesObject): boolean {
  const { cpu, memory } = podTemplateOf(workload)?.spec?.containers[0]?.resources?.requests ?? {};
  return cpu !== undefined && memory !== undefined;
}

function probedPathsOf(workload: KubernetesObject, images: readonly string[]): string[] {
  const { containers = [] } = podTemplateOf(workload)?.spec ?? {};
  const paths = containers
    .filter(({ image = '' }) => images.includes(image))
    .flatMap(({ readinessProbe, livenessProbe, startupProbe }) => [readinessProbe, livenessProbe, startupProbe])
    .flatMap((probe) => probe?.httpGet?.path ?? []);
  return [...new Set(paths)];
}

export function standingsOf(
  cluster: SimulatedCluster,
  traffic: Traffic,
  unknownImages: readonly string[],
): Survey['standings'] {
  const entered = traffic.entrances.flatMap(({ service, isUsed }) =>
    isUsed ? workloadsOfService(cluster, service) : [],
  );
  const links = traffic.calls.flatMap((call) => workloadsOfService(cluster, call.to).map((to) => ({ ...call, to })));
  const hooks = webhooksIn(cluster);
  const serves = (service: string, key: string): boolean => workloadsOfService(cluster, service).includes(key);
  const hookedBy = (key: string, isStrict: boolean): string[] => [
    ...new Set(hooks.flatMap((one) => (one.isStrict === isStrict && serves(one.service, key) ? one.resources : []))),
  ];
  const limits = chartLimitsIn(cluster);
  const standingOf = (key: string, workload: KubernetesObject): Standing => ({
    declaredRole: declaredRoleOf(workload),
    unknownRole: unknownRoleOf(workload),
    isEntrance: entered.includes(key),
    role: knownRoleOf(cluster, workload),
    mayRunTwice: mayRunTwice(cluster, workload),
    isDatabase: databaseIn(workload) !== undefined,
    isSideTool: declaredRoleOf(workload) === 'tool',
    isWorker: declaredRoleOf(workload) === 'worker',
    callers: [
      ...new Set(links.flatMap(({ from, to, isDoubtful }) => (to === key && from !== key && !isDoubtful ? from : []))),
    ],
    replicas: replicasOf(workload),
    singletonSigns: singletonSignsOf(cluster, workload),
    isStandIn: isAssumed(workload),
    lacksController: workload.kind === 'Pod' && controllerOf(workload) !== undefined,
    admits: hookedBy(key, true),
    bypassed: hookedBy(key, false),
    chartLimit:
      declaredRoleOf(workload) === 'stateless' || isAutoscaled(cluster, workload) ? undefined : limits.get(key),
    chartValues: { ...chartValuesOf(workload), ...(hasRequests(workload) && { requests: undefined }) },
    isVoting: softwareOfImage(databaseIn(workload)?.image)?.votes === true,
    isAutoscaled: isAutoscaled(cluster, workload),
    hasPreStop: podTemplateOf(workload)?.spec?.containers.some(({ lifecycle }) => lifecycle?.preStop) === true,
    hasProbe: hasProbe(workload),
    probedPaths: probedPathsOf(workload, unknownImages),
    hasUnknownImage:
      podTemplateOf(workload)?.spec?.containers.some(({ image = '' }) => unknownImages.includes(image)) === true,
    rolloutHold: rolloutHoldOf(workload),
  });
  return Object.fromEntries(appOf(cluster).map((one) => [keyIn(one), standingOf(keyIn(one), one)]));
}
