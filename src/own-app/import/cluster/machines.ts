/** The machines of a copy. */

import type { Node, Pod } from '../../../model/api/generated/types.ts';
import { wasDown } from '../../../model/dump/cluster-copy.ts';
import { groupBy } from '../../../model/lists.ts';
import { GIB, sumOf } from '../../../model/machines/node-sizes.ts';
import { requestsOf } from '../../../model/pods/resource-requests.ts';
import type { MachineSpec } from '../../../model/state/options.ts';
import type { Dump } from './dump.ts';

const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';
/** The model runs its own, under the same names. */
const OWN_STATIC_PODS = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];
const USUAL_SIZE = { cpu: 4, memory: 8, pods: 110 };

export const isMirror = ({ metadata }: Pod): boolean =>
  metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined || metadata.ownerReferences?.[0]?.kind === 'Node';

/** The kubelet appends its node's name to that of the manifest. */
const manifestNameOf = ({ metadata, spec }: Pod): string => metadata.name.replace(`-${spec.nodeName}`, '');

const podsByNode = (dump: Dump): Map<string, Pod[]> =>
  groupBy(dump.list<Pod>('Pod'), ({ spec }) => spec.nodeName ?? '');

/** A node that only its pods tell of has the labels that they require, and room for twice their requests. */
export function addMissingNodes(dump: Dump): void {
  for (const [name, pods] of podsByNode(dump)) {
    if (name === '' || dump.get('Node', '', name)) continue;
    if (pods.every(({ status }) => status?.phase === 'Succeeded' || status?.phase === 'Failed')) continue;
    const requested = sumOf(pods.map((pod) => requestsOf(pod)));
    const capacity = {
      cpu: String(Math.max(USUAL_SIZE.cpu, Math.ceil((2 * requested.cpuMillis) / 1000))),
      memory: `${Math.max(USUAL_SIZE.memory, Math.ceil((2 * requested.memoryBytes) / GIB))}Gi`,
      pods: String(Math.max(USUAL_SIZE.pods, 2 * pods.length)),
    };
    const isControlPlane = pods.some((pod) => isMirror(pod) && manifestNameOf(pod) === 'kube-apiserver');
    const labels: Record<string, string> = { 'kubernetes.io/os': 'linux' };
    Object.assign(labels, ...pods.map(requiredLabelsOf), { 'kubernetes.io/hostname': name });
    if (isControlPlane) labels[CONTROL_PLANE] = '';
    const taint = { key: CONTROL_PLANE, effect: 'NoSchedule' } as const;
    const isTainted = isControlPlane && pods.every((pod) => isMirror(pod) || toleratesControlPlane(pod));
    const spec = isTainted ? { taints: [taint] } : {};
    dump.add<Node>({ apiVersion: 'v1', kind: 'Node', metadata: { name, labels }, spec, status: { capacity } });
    dump.note('nodes', name);
  }
}

const toleratesControlPlane = ({ spec }: Pod): boolean =>
  spec.tolerations?.some(({ key }) => !key || key === CONTROL_PLANE) === true;

function requiredLabelsOf({ spec }: Pod): Record<string, string> {
  const term = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms[0];
  const required = (term?.matchExpressions ?? []).filter(({ operator }) => operator === 'In' || operator === 'Exists');
  return { ...Object.fromEntries(required.map(({ key, values }) => [key, values?.[0] ?? ''])), ...spec.nodeSelector };
}

/** Static pods become their machines' manifests. Their mirrors stay only where no kubelet runs to make them. */
export function machinesOf(dump: Dump): MachineSpec[] {
  const nodes = dump.list<Node>('Node');
  const pods = podsByNode(dump);
  const labelled = nodes.filter(
    ({ metadata: { labels = {} } }) => CONTROL_PLANE in labels || 'node-role.kubernetes.io/master' in labels,
  );
  const up = labelled.filter((node) => !wasDown(node));
  // The dump was answered, so etcd had a quorum, if not on these nodes.
  const controlPlanes = 2 * up.length > labelled.length ? labelled : up;
  return nodes.map((node): MachineSpec => {
    const { name, labels = {} } = node.metadata;
    const { allocatable, capacity = allocatable, nodeInfo } = node.status ?? {};
    const isControlPlane = controlPlanes.includes(node);
    const mirrors = (pods.get(name) ?? []).filter(isMirror);
    for (const mirror of mirrors) {
      if (wasDown(node)) dump.replace({ ...mirror, metadata: { ...mirror.metadata, ownerReferences: [] } });
      else dump.remove(mirror);
    }
    const others = mirrors.filter((pod) => !(isControlPlane && OWN_STATIC_PODS.includes(manifestNameOf(pod))));
    if (capacity === undefined) dump.note('nodes', name);
    if (wasDown(node)) dump.note('down', name);
    return {
      name,
      role: isControlPlane ? 'control-plane' : 'worker',
      zone: labels['topology.kubernetes.io/zone'] ?? labels['failure-domain.beta.kubernetes.io/zone'],
      labels,
      taints: node.spec.taints?.filter(({ key }) => !key.startsWith('node.kubernetes.io/')) ?? [],
      cpu: capacity?.cpu,
      memory: capacity?.memory,
      ephemeralStorage: capacity?.['ephemeral-storage'],
      pods: capacity?.pods,
      copied: { status: { capacity, allocatable, nodeInfo }, staticPods: others.map(manifestOf) },
    };
  });
}

function manifestOf(mirror: Pod): Pod {
  const { namespace, labels, annotations: all = {} } = mirror.metadata;
  const annotations = Object.fromEntries(
    Object.entries(all).filter(([key]) => !key.startsWith('kubernetes.io/config.')),
  );
  const metadata = { name: manifestNameOf(mirror), namespace, labels, annotations };
  return { apiVersion: 'v1', kind: 'Pod', metadata, spec: mirror.spec };
}
