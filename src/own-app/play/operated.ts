/** Custom resources that may stand for pods, which no operator creates here. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import { groupOf, type KubernetesObject } from '../../model/api/object.ts';
import { bytes, cpuMillis, type Requests } from '../../model/api/quantity.ts';
import { type Fields, fieldsAt, nestedFieldsOf } from '../../model/api/unvalidated.ts';
import { declaredRoleOf } from '../../model/apps/app-roles.ts';
import { isOperated } from '../../model/apps/operated.ts';
import { keyIn } from '../../model/objects/keys.ts';
import { customObjects } from './blind-spots.ts';

/** The fields, at any depth, with which a custom resource describes pods. */
const OF_PODS = [
  'replicas',
  'instances',
  'numberOfInstances',
  'members',
  'nodeSets',
  'containers',
  'imageName',
  'chart',
  'chartRef',
];
const COUNTS = ['replicas', 'replicaCount', 'instances', 'numberOfInstances', 'members', 'count', 'size'];
export const MOST_REPLICAS = 1000;

/** The API groups whose resources only configure something, apart from the servers that `isOperated` knows. */
const OF_SETTINGS = [
  'bitnami.com',
  'cert-manager.io',
  'cilium.io',
  'cloud.google.com',
  'dapr.io',
  'external-secrets.io',
  'gateway.networking.k8s.io',
  'metallb.io',
  'monitoring.coreos.com',
  'networking.gke.io',
  'networking.istio.io',
  'projectcontour.io',
  'route.openshift.io',
  'secrets-store.csi.x-k8s.io',
  'security.istio.io',
  'traefik.containo.us',
  'traefik.io',
];

const asksForResources = (fields: Fields): boolean =>
  ['limits', 'requests'].some((bound) =>
    ['cpu', 'memory'].some((name) => name in fieldsAt(fields, 'resources', bound)),
  );

const describesPods = (fields: Fields): boolean => OF_PODS.some((name) => name in fields) || asksForResources(fields);

const standsForPods = (one: KubernetesObject): boolean =>
  isOperated(one) || nestedFieldsOf(fieldsAt(one, 'spec')).some(describesPods);

const resourcesOfApp = (cluster: SimulatedCluster): KubernetesObject[] =>
  customObjects(cluster).filter((one) => declaredRoleOf(one) !== 'tool');

const operatedObjects = (cluster: SimulatedCluster): KubernetesObject[] =>
  resourcesOfApp(cluster).filter(standsForPods);

export const unknownResourcesIn = (cluster: SimulatedCluster): string[] =>
  resourcesOfApp(cluster)
    .filter((one) => !standsForPods(one) && !OF_SETTINGS.includes(groupOf(one.apiVersion)))
    .map(keyIn);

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
