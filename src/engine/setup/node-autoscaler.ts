/** The node groups of a cloud, and the Deployment of Cluster Autoscaler that looks after them. */

import type { Taint } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import type { ClusterOptions } from '../../model/cluster.ts';
import { nearestVersion } from '../../model/versions/releases.ts';
import type { Instance } from '../../model/views/cloud.ts';
import { CLOUD_HOST } from '../api/client/cloud-api.ts';
import { rulesFrom } from '../api/policy-rules.ts';
import type { CloudConfig, GroupConfig } from '../components/cloud/messages.ts';
import type { MachineConfig } from '../os/node/config.ts';

const NAME = 'cluster-autoscaler';
const RBAC = 'rbac.authorization.k8s.io';
const RULES = [
  'lw /namespaces,configmaps,pods,persistentvolumeclaims,persistentvolumes',
  'glwpud /nodes',
  'c /pods/eviction,configmaps',
  'gud /configmaps=cluster-autoscaler-status',
  'cp /events',
  'lw apps/daemonsets',
  'lw policy/poddisruptionbudgets',
  'lw storage.k8s.io/storageclasses',
].join(';');

/** Workers that are alike, in one zone, form a group. Those of a copied cluster belong to none. */
export function nodeGroupsOf(machines: readonly MachineConfig[], instances: readonly Instance[]): GroupConfig[] {
  const pools: string[] = [];
  const groups = new Map<string, GroupConfig>();
  const instanceNamed = new Map(instances.map((instance) => [instance.name, instance]));
  for (const machine of machines.filter(({ role, copied }) => role === 'worker' && !copied)) {
    const { cpu, memory, ephemeralStorage, pods, labels, taints } = machine;
    const pool = JSON.stringify([cpu, memory, ephemeralStorage, pods, labels, taints]);
    if (!pools.includes(pool)) pools.push(pool);
    const number = pools.indexOf(pool) + 1;
    const instance = instanceNamed.get(machine.name) as Instance;
    const name = `workers${number > 1 ? number : ''}-${instance.zone}`;
    const group = groups.get(name) ?? {
      name,
      model: machine.name,
      template: templateOf(machine, instance),
      machines: [],
    };
    groups.set(name, { ...group, machines: [...group.machines, machine.name] });
  }
  return [...groups.values()];
}

function templateOf(machine: MachineConfig, { type, region, zone }: Instance): GroupConfig['template'] {
  const { cpu, memory, ephemeralStorage, pods, labels, taints = [] } = machine;
  return {
    allocatable: { cpu, memory, 'ephemeral-storage': ephemeralStorage, pods },
    labels: {
      'kubernetes.io/arch': 'amd64',
      'kubernetes.io/os': 'linux',
      'node.kubernetes.io/instance-type': type,
      'topology.kubernetes.io/region': region,
      'topology.kubernetes.io/zone': zone,
      ...labels,
    },
    taints: taints as readonly Taint[],
  };
}

/** By default a group keeps the size that it begins with, and may get three more nodes. */
export function autoscalerAddon(
  machines: readonly MachineConfig[],
  { nodeAutoscaler }: ClusterOptions,
): KubernetesObject[] {
  if (!nodeAutoscaler) return [];
  const cloud = machines.find(({ name }) => name === CLOUD_HOST)?.agents?.[0];
  const groups = (cloud?.config as CloudConfig | undefined)?.groups ?? [];
  const limits = nodeAutoscaler === true ? {} : nodeAutoscaler;
  const nodes = groups.map((group) => {
    const size = group.machines.length;
    const min = limits.min ?? Math.min(size, limits.max ?? size);
    return `--nodes=${min}:${limits.max ?? Math.max(min, size) + 3}:${group.name}`;
  });
  const metadata = { name: NAME, namespace: 'kube-system' };
  const objects: object[] = [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
    { apiVersion: `${RBAC}/v1`, kind: 'ClusterRole', metadata: { name: NAME }, rules: rulesFrom(RULES) },
    {
      apiVersion: `${RBAC}/v1`,
      kind: 'ClusterRoleBinding',
      metadata: { name: NAME },
      roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: NAME },
      subjects: [{ kind: 'ServiceAccount', ...metadata }],
    },
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata,
      spec: deploymentSpec([...nodes, ...(limits.flags ?? [])], machines),
    },
  ];
  return objects as KubernetesObject[];
}

/** It runs on a control-plane node if there is one, because there it keeps no worker from being removed. */
function deploymentSpec(flags: readonly string[], machines: readonly MachineConfig[]): object {
  const labels = { app: NAME };
  const key = 'node-role.kubernetes.io/control-plane';
  const container = {
    name: NAME,
    image: `registry.k8s.io/autoscaling/${NAME}:v${nearestVersion(machines[0]?.version)}.0`,
    command: [`./${NAME}`, '--cloud-provider=cloud', '--leader-elect=false', '--v=4', ...flags],
    resources: { requests: { cpu: '100m', memory: '100Mi' } },
  };
  const spec = {
    serviceAccountName: NAME,
    priorityClassName: 'system-cluster-critical',
    tolerations: [{ key, effect: 'NoSchedule' }],
    ...(machines.some(({ role }) => role === 'control-plane') && { nodeSelector: { [key]: '' } }),
    containers: [container],
  };
  return {
    strategy: { type: 'Recreate' },
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec },
  };
}
