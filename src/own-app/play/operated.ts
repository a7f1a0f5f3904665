/** Custom resources that seem to stand for pods, which no operator creates here. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { bytes, cpuMillis } from '../../model/api/quantity.ts';
import { apiClientsAmong } from '../../model/apps/api-clients.ts';
import { declaredRoleOf } from '../../model/apps/app-roles.ts';
import { isOperated } from '../../model/apps/operated.ts';
import { fieldsAt } from '../../model/dump/dumped.ts';
import type { Requests } from '../../model/pods/resource-requests.ts';
import { customObjects } from './blind-spots.ts';
import { appOf } from './workloads.ts';

const OF_PODS =
  /"(replicas|instances|numberOfInstances|members|nodeSets|containers|imageName|chart|chartRef)":|"resources":\{"(limits|requests)":\{"(cpu|memory)"/;
const COUNTS = ['replicas', 'replicaCount', 'instances', 'numberOfInstances', 'members', 'count', 'size'];
export const MOST_REPLICAS = 1000;

/** Its spec describes pods, or a workload of the app may both watch its API group and create pods. */
function operatedObjects(cluster: SimulatedCluster): KubernetesObject[] {
  const groups = apiClientsAmong(cluster, appOf(cluster))
    .filter(({ resources }) => resources.some(({ name }) => /^(deployments|statefulsets|daemonsets|pods)$/.test(name)))
    .flatMap(({ resources }) => resources.map(({ group }) => group));
  const standsForPods = (one: KubernetesObject): boolean =>
    isOperated(one) ||
    groups.some((group) => one.apiVersion.startsWith(`${group}/`)) ||
    OF_PODS.test(JSON.stringify(fieldsAt(one, 'spec')));
  return customObjects(cluster).filter((one) => declaredRoleOf(one) !== 'tool' && standsForPods(one));
}

export const operatedIn = (cluster: SimulatedCluster): string[] =>
  operatedObjects(cluster).map(({ kind, metadata }) => `${kind} ${metadata.name}`);

/** Each `resources` in a tree, as often as the nearest count of replicas beside or above it says. */
function requestsIn(tree: unknown, outerCount: number): Requests[] {
  if (typeof tree !== 'object' || tree === null) return [];
  const counts = COUNTS.map((field) => (tree as Record<string, unknown>)[field]);
  const count = Math.min((counts.find(Number.isInteger) as number | undefined) ?? outerCount, MOST_REPLICAS);
  const { cpu, memory } = { ...fieldsAt(tree, 'resources', 'limits'), ...fieldsAt(tree, 'resources', 'requests') };
  const own = { cpuMillis: cpuMillis(`${cpu ?? 0}`), memoryBytes: bytes(`${memory ?? 0}`) };
  return [
    ...Array.from({ length: cpu || memory ? count : 0 }, () => own),
    ...Object.values(tree).flatMap((inner) => requestsIn(inner, count)),
  ];
}

export const operatedRequestsIn = (cluster: SimulatedCluster): Requests[] =>
  operatedObjects(cluster).flatMap((one) => requestsIn(fieldsAt(one, 'spec'), 1));
