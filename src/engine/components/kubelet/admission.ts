import type {
  ContainerPort,
  Node,
  NodeSelectorRequirement,
  NodeSelectorTerm,
  Pod,
  Taint,
  Toleration,
} from '../../../model/api/generated/types.ts';
import { matchesAll } from '../../../model/api/selectors.ts';
import { hasFeature } from '../../../model/versions/features.ts';
import { isExtended } from '../../api/validation/resources.ts';
import { machineResources } from './allocatable.ts';
import { type Kubelet, syncAtRelist } from './kubelet.ts';
import {
  amountOf,
  containersOf,
  initContainersOf,
  isCritical,
  podRequest,
  podRequests,
  qosClass,
} from './resources.ts';
import { settingsOf } from './settings.ts';
import { EVICTED, NO_SUM, type PodWorker, type Verdict } from './state.ts';

const PRESSURE: Taint = { key: 'node.kubernetes.io/memory-pressure', effect: 'NoSchedule' };

/** Why a node under pressure does not take a pod. Source: pkg/kubelet/eviction/eviction_manager.go (Admit) */
export function pressureRefusal({ state: { node } }: Kubelet, pod: Pod): Verdict | undefined {
  const refusal = (conditions: string): Verdict | undefined =>
    isCritical(pod) ? undefined : { reason: EVICTED, message: `The node had condition: [${conditions}]. ` };
  if (node.diskPressureAt !== undefined)
    return refusal(node.memoryPressure ? 'MemoryPressure DiskPressure' : 'DiskPressure');
  const isRefused = node.memoryPressure && qosClass(pod) === 'BestEffort' && !isTolerated(pod, PRESSURE);
  return isRefused ? refusal('MemoryPressure') : undefined;
}

export const storedNode = ({ state }: Kubelet): Node | undefined =>
  state.client.informers.node?.objects.get(state.config.name) as Node | undefined;

/** Why a pod does not fit this node; undefined when it does. Source: pkg/kubelet/lifecycle/predicate.go */
export function admissionRefusal(k: Kubelet, pod: Pod, node: Node | undefined): Verdict | undefined {
  const { config } = k.state;
  const sysctl = pod.spec.securityContext?.sysctls?.find(({ name }) => !isAllowedSysctl(k, pod, name));
  if (sysctl) return { reason: 'SysctlForbidden', message: `forbidden sysctl: "${sysctl.name}" not allowlisted` };
  const system = config.copied?.status.nodeInfo?.operatingSystem || 'linux';
  if ((pod.metadata.labels?.['kubernetes.io/os'] ?? system) !== system)
    return {
      reason: 'PodOSSelectorNodeLabelDoesNotMatch',
      message: "Failed to admit pod as the `kubernetes.io/os` label doesn't match node label",
    };
  if ((pod.spec.os?.name ?? system) !== system)
    return { reason: 'PodOSNotSupported', message: "Failed to admit pod as the OS field doesn't match node OS" };
  if (pod.metadata.annotations?.['kubernetes.io/config.source'] === 'file') return undefined;
  const [shortage] = shortagesFor(k, pod, node);
  if (shortage) {
    const { name, requested, used, capacity } = shortage;
    return {
      reason: `OutOf${name}`,
      message: `Node didn't have enough resource: ${name}, requested: ${requested}, used: ${used}, capacity: ${capacity}`,
    };
  }
  if (node && !matchesNode(pod, node)) {
    return failedPredicate('NodeAffinity', "node(s) didn't match Pod's node affinity/selector");
  }
  if (hasPortConflict(k, pod)) {
    return failedPredicate('NodePorts', "node(s) didn't have free ports for the requested pod ports");
  }
  const taint = node?.spec?.taints?.find((one) => one.effect === 'NoExecute' && !isTolerated(pod, one));
  return taint && failedPredicate('TaintToleration', 'node(s) had untolerated taint(s)');
}

export interface Shortage {
  readonly name: string;
  readonly requested: number;
  readonly used: number;
  readonly capacity: number;
}

/** The resources of which too little is left for a pod. An extended resource that the Node does not list is ignored. */
export function shortagesFor(k: Kubelet, pod: Pod, node: Node | undefined): Shortage[] {
  const { allocatable } = machineResources(k.state.config);
  const shortages: Shortage[] = [];
  for (const name of requestedResources(pod)) {
    const requested = podRequest(pod, name);
    const quantity = allocatable[name] ?? node?.status?.allocatable?.[name];
    if (requested === 0 || (quantity === undefined && (isExtended(name) || k.state.config.copied))) continue;
    const capacity = amountOf(name, quantity);
    const used = usedOf(k, name);
    if (used + requested > capacity) shortages.push({ name, requested, used, capacity });
  }
  return shortages;
}

const USUAL_RESOURCES: readonly string[] = ['pods', 'cpu', 'memory'];

function requestedResources(pod: Pod): readonly string[] {
  let names = USUAL_RESOURCES;
  for (const containers of [initContainersOf(pod), containersOf(pod)])
    for (const { resources } of containers)
      for (const name in resources?.requests) if (!names.includes(name)) names = [...names, name];
  return names;
}

/** The usual resources have running totals, and the others are added up for the few pods that request them. */
function usedOf({ state: { sums, reserved, pods } }: Kubelet, name: string): number {
  const { count, cpuMillis, memoryBytes } = sums.get('node') ?? NO_SUM;
  if (name === 'pods') return count;
  if (name === 'cpu') return cpuMillis;
  if (name === 'memory') return memoryBytes;
  let used = 0;
  for (const { uid, pod } of pods.values()) if (reserved.has(uid)) used += podRequest(pod, name);
  return used;
}

/** Source: pkg/kubelet/sysctl/allowlist.go */
function isAllowedSysctl({ state: { config }, env }: Kubelet, pod: Pod, written: string): boolean {
  // What a real node allows is not known, except that it has admitted the pods that it runs.
  if (config.copied && pod.status?.startTime) return true;
  const name = written.replaceAll('/', '.');
  const isListed = (pattern: string): boolean =>
    pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : name === pattern;
  return isSafeSysctl(name, env.version) || settingsOf(config).unsafeSysctls.some(isListed);
}

/** Whether a pod may set it without the kubelet's permission. Source: pkg/kubelet/sysctl/safe_sysctls.go */
function isSafeSysctl(name: string, version: string | undefined): boolean {
  if (/^net\.ipv4\.tcp_(slow_start_after_idle|notsent_lowat)$/.test(name))
    return hasFeature(version, 'KubeletTcpSysctls');
  if (name === 'kernel.shm_rmid_forced') return true;
  const safe =
    'ip_local_port_range tcp_syncookies ping_group_range ip_unprivileged_port_start ip_local_reserved_ports tcp_keepalive_time tcp_fin_timeout tcp_keepalive_intvl tcp_keepalive_probes tcp_rmem tcp_wmem';
  return name.startsWith('net.ipv4.') && safe.split(' ').includes(name.slice('net.ipv4.'.length));
}

const failedPredicate = (name: string, why: string): Verdict => ({
  reason: name,
  message: `Predicate ${name} failed: ${why}`,
});

function isTolerated(pod: Pod, taint: Taint): boolean {
  return (pod.spec?.tolerations ?? []).some(
    ({ key, operator, value, effect }: Toleration) =>
      (effect === undefined || effect === taint.effect) &&
      (key === undefined || key === taint.key) &&
      (operator === 'Exists' || (value ?? '') === (taint.value ?? '')),
  );
}

function matchesNode(pod: Pod, node: Node): boolean {
  const { nodeSelector, affinity } = pod.spec ?? {};
  if (nodeSelector && !matchesAll(nodeSelector, node.metadata.labels)) return false;
  const required = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  return required === undefined || required.nodeSelectorTerms.some((term) => matchesTerm(term, node));
}

/** Whether a node has all that one term of an affinity asks for. */
export function matchesTerm({ matchExpressions = [], matchFields = [] }: NodeSelectorTerm, node: Node): boolean {
  if (matchExpressions.length === 0 && matchFields.length === 0) return false;
  const { labels = {}, name } = node.metadata;
  return (
    matchExpressions.every((one) => fulfils(one, labels[one.key])) &&
    matchFields.every((one) => fulfils(one, one.key === 'metadata.name' ? name : undefined))
  );
}

function fulfils({ operator, values = [] }: NodeSelectorRequirement, value: string | undefined): boolean {
  switch (operator) {
    case 'In':
      return value !== undefined && values.includes(value);
    case 'NotIn':
      return value === undefined || !values.includes(value);
    case 'Exists':
      return value !== undefined;
    case 'DoesNotExist':
      return value === undefined;
    case 'Gt':
      return value !== undefined && Number(value) > Number(values[0]);
    case 'Lt':
      return value !== undefined && Number(value) < Number(values[0]);
  }
}

const hostPorts = (pod: Pod): ContainerPort[] =>
  containersOf(pod).flatMap(({ ports = [] }) => ports.filter(({ hostPort }) => hostPort));

/** One port can be taken once for each address, or once for all. Source: kube-scheduler/framework (HostPortInfo) */
function conflicts(a: ContainerPort, b: ContainerPort): boolean {
  const one = a.hostIP || '0.0.0.0';
  const other = b.hostIP || '0.0.0.0';
  const isSamePort = a.hostPort === b.hostPort && (a.protocol ?? 'TCP') === (b.protocol ?? 'TCP');
  return isSamePort && (one === other || one === '0.0.0.0' || other === '0.0.0.0');
}

function hasPortConflict({ state }: Kubelet, pod: Pod): boolean {
  const wanted = hostPorts(pod);
  if (wanted.length === 0) return false;
  for (const other of state.pods.values()) {
    if (other.uid === pod.metadata.uid || !state.reserved.has(other.uid)) continue;
    if (hostPorts(other.pod).some((port) => wanted.some((one) => conflicts(one, port)))) return true;
  }
  return false;
}

/** Counts an admitted pod. */
export function reserve({ state }: Kubelet, pod: Pod): void {
  state.reserved.set(pod.metadata.uid as string, true);
  count(state, pod, 1);
}

/** What an ended pod had is free again. */
export function release(k: Kubelet, worker: PodWorker): void {
  const { state } = k;
  if (!state.reserved.delete(worker.uid)) return;
  count(state, worker.pod, -1);
  for (const { uid, resize } of state.pods.values()) if (resize?.pending?.reason === 'Deferred') syncAtRelist(k, uid);
}

function count({ sums }: Kubelet['state'], pod: Pod, sign: 1 | -1): void {
  const used = sums.get('node') ?? NO_SUM;
  const requests = podRequests(pod);
  const cpu = used.cpuMillis + sign * requests.cpuMillis;
  sums.set('node', {
    cpuMillis: cpu,
    memoryBytes: used.memoryBytes + sign * requests.memoryBytes,
    count: used.count + sign,
  });
}
