import { checkSubdomain } from '../../../model/api/names.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { parseQuantity } from '../../../model/api/quantity.ts';
import { fieldsAt, listAt, valueAt } from '../../../model/dump/dumped.ts';
import type { ClusterOptions, MachineSpec } from '../../../model/options.ts';

/** More nodes of a dump are not taken over. */
export const MOST_NODES = 200;
/** The model's own machines have these names. */
const RESERVED_NAME = /^(cloud|laptop|outside|managed-control-plane|kind-external-load-balancer)$/;
const CONTROL_PLANE_LABELS = ['node-role.kubernetes.io/control-plane', 'node-role.kubernetes.io/master'];
/** These taints describe a node's condition at the time of the dump. */
const CONDITION_TAINT = /^node\.(cloudprovider\.)?kubernetes\.io\/|ByClusterAutoscaler$|OfClusterAutoscaler$/;
const CLOUD_PROVIDER = /^(aws|gce|azure|digitalocean|hcloud|linode|oci|openstack|ibm|scaleway):/;

export interface DumpedCluster {
  readonly options: ClusterOptions & { readonly machines: readonly MachineSpec[] };
  /** How many Nodes do not become machines. */
  readonly skipped: number;
}

/** A cluster with these Nodes' names, sizes, labels and taints. Without a control-plane node it is a managed one. */
export function clusterOf(nodes: readonly KubernetesObject[]): DumpedCluster {
  const named = nodes.filter(
    ({ metadata: { name } }) =>
      typeof name === 'string' && checkSubdomain(name).length === 0 && !RESERVED_NAME.test(name),
  );
  const machines = [...new Map(named.map((node) => [node.metadata.name, machineOf(node)])).values()]
    .sort((a, b) => a.role.localeCompare(b.role))
    .slice(0, MOST_NODES);
  const isInCloud = nodes.some((node) => CLOUD_PROVIDER.test(String(valueAt(node, 'spec', 'providerID'))));
  return { options: { machines, ...(isInCloud && { profile: 'cloud' }) }, skipped: nodes.length - machines.length };
}

function machineOf(node: KubernetesObject): MachineSpec {
  const labels = Object.fromEntries(
    Object.entries(fieldsAt(node, 'metadata', 'labels')).map(([name, value]) => [name, String(value ?? '')]),
  );
  // The scheduler counts with what is allocatable, and the model reserves nothing for the system.
  const sizes = { ...fieldsAt(node, 'status', 'capacity'), ...fieldsAt(node, 'status', 'allocatable') };
  const size = (name: string): string | undefined =>
    typeof parseQuantity(String(sizes[name])) === 'string' ? undefined : String(sizes[name]);
  return {
    name: node.metadata.name,
    role: CONTROL_PLANE_LABELS.some((label) => label in labels) ? 'control-plane' : 'worker',
    zone: labels['topology.kubernetes.io/zone'],
    labels,
    taints: listAt(node, 'spec', 'taints')
      .filter(({ key }) => !CONDITION_TAINT.test(String(key)))
      .map(({ key, value, effect }) => ({
        key: String(key),
        ...(value !== undefined && { value: String(value) }),
        effect: String(effect),
      })),
    cpu: size('cpu'),
    memory: size('memory'),
    ephemeralStorage: size('ephemeral-storage'),
    pods: size('pods'),
  };
}
