import type { Container, Pod, PodSpec } from '../../../model/api/generated/types.ts';
import { bytes, compareQuantities, cpuMillis } from '../../../model/api/quantity.ts';
import { isStartedAgain } from '../../api/kinds/pod/restarts.ts';
import { extended, lastResultOf } from '../../api/share.ts';
import type { ContainerConfig } from '../../os/cri/messages.ts';

export type QosClass = 'Guaranteed' | 'Burstable' | 'BestEffort';

const NO_CONTAINERS: readonly Container[] = [];

export const initContainersOf = (pod: Pod): readonly Container[] => pod.spec?.initContainers ?? NO_CONTAINERS;
export const containersOf = (pod: Pod): readonly Container[] => pod.spec?.containers ?? NO_CONTAINERS;
export const debuggersOf = (pod: Pod): readonly Container[] => pod.spec?.ephemeralContainers ?? NO_CONTAINERS;

/** An init container with `restartPolicy: Always` runs beside the regular ones. */
export const isSidecar = (container: Container): boolean => container.restartPolicy === 'Always';

export function containerOf(pod: Pod, name: string): Container | undefined {
  for (const container of containersOf(pod)) if (container.name === name) return container;
  for (const container of initContainersOf(pod)) if (container.name === name) return container;
  return debuggersOf(pod).find((container) => container.name === name);
}

/**
 * QoS class of a pod from the cpu and memory of its containers, or of the pod as a whole.
 * Source: pkg/apis/core/v1/helper/qos/qos.go
 */
export function qosClass(pod: Pod): QosClass {
  return pod.status?.qosClass ?? (pod.spec ? computeQos(pod.spec) : 'BestEffort');
}

function computeQos(spec: PodSpec): QosClass {
  const holders = spec.resources ? [spec] : [...(spec.initContainers ?? []), ...spec.containers];
  let any = false;
  let guaranteed = true;
  for (const { resources } of holders) {
    for (const name of ['cpu', 'memory']) {
      const request = resources?.requests?.[name];
      const limit = resources?.limits?.[name];
      const asked = (request !== undefined && compareQuantities(request, '0') > 0) || compareQuantities(limit, '0') > 0;
      any ||= asked;
      if (limit === undefined || compareQuantities(limit, '0') <= 0) guaranteed = false;
      else if (request !== undefined && compareQuantities(request, limit) !== 0) guaranteed = false;
    }
  }
  return any ? (guaranteed ? 'Guaranteed' : 'Burstable') : 'BestEffort';
}

export interface Requests {
  readonly cpuMillis: number;
  readonly memoryBytes: number;
}

export const podRequests = (pod: Pod): Requests => ({
  cpuMillis: podRequest(pod, 'cpu'),
  memoryBytes: podRequest(pod, 'memory'),
});

/** A quantity of a resource as a number: thousandths for CPU, and whole units for all others. */
export const amountOf = (name: string, quantity: string | undefined): number =>
  name === 'cpu' ? cpuMillis(quantity) : bytes(quantity);

/**
 * What a pod takes of its node: regular containers and sidecars together, or an init container with the sidecars before
 * it where that is more, plus overhead. Source: staging/src/k8s.io/component-helpers/resource/helpers.go
 */
export function podRequest(pod: Pod, name: string): number {
  if (name === 'pods') return 1;
  const overhead = amountOf(name, pod.spec?.overhead?.[name]);
  const own = pod.spec?.resources?.requests?.[name];
  if (own !== undefined) return amountOf(name, own) + overhead;
  let sidecars = 0;
  let starting = 0;
  for (const container of initContainersOf(pod)) {
    const request = amountOf(name, container.resources?.requests?.[name]);
    if (isSidecar(container)) sidecars += request;
    starting = Math.max(starting, isSidecar(container) ? sidecars : sidecars + request);
  }
  let running = sidecars;
  for (const container of containersOf(pod)) running += amountOf(name, container.resources?.requests?.[name]);
  return Math.max(running, starting) + overhead;
}

/** Who is killed first when memory runs out. Source: pkg/kubelet/qos/policy.go */
export function oomScoreAdj(pod: Pod, container: Container, capacityBytes: number): number {
  if (isCritical(pod) && pod.spec?.priorityClassName === 'system-node-critical') return -997;
  const qos = qosClass(pod);
  if (qos === 'Guaranteed') return -997;
  if (qos === 'BestEffort') return 1000;
  const requestOf = ({ resources }: Container): number => bytes(resources?.requests?.memory);
  // A sidecar is not killed before the containers that it serves.
  const isServing = isSidecar(container) && initContainersOf(pod).includes(container);
  const request = Math.max(requestOf(container), isServing ? Math.min(...containersOf(pod).map(requestOf)) : 0);
  const score = 1000 - Math.floor((1000 * request) / Math.max(1, capacityBytes));
  return Math.min(999, Math.max(3, score));
}

const CRITICAL_PRIORITY = 2_000_000_000;

/** Node-critical and static pods are not evicted and not refused under pressure. Source: pkg/kubelet/types/pod_update.go */
export function isCritical(pod: Pod): boolean {
  return (
    pod.metadata.annotations?.['kubernetes.io/config.source'] === 'file' ||
    (pod.spec?.priority ?? 0) >= CRITICAL_PRIORITY
  );
}
/** Whether a container that ended with this code is started again. */
export const restartsAfter = ({ spec }: Pod, container: Container, exitCode: number): boolean =>
  isStartedAgain(spec, container, exitCode);

/** Whether somebody waits for the container's end: the containers after it, or a Job. */
export const isTask = (pod: Pod, container: Container): boolean =>
  !isSidecar(container) &&
  (initContainersOf(pod).includes(container) ||
    (pod.metadata.ownerReferences?.[0]?.kind === 'Job' && !servesOthers(pod, container)));

/** A proxy beside a Job's work goes on, and so keeps the Job from completing. */
const servesOthers = (pod: Pod, { name, image }: Container): boolean =>
  containersOf(pod).length > 1 && /proxy|sidecar|envoy/.test(`${name} ${image}`);

/** As whom a container runs, and whether it may write to its image; undefined if the pod says nothing of it. */
export const securityOf = ({ spec }: Pod, { securityContext }: Container): ContainerConfig['security'] =>
  sharedSecurity(spec.securityContext, securityContext);

const sharedSecurity = lastResultOf(mergeSecurity);

function mergeSecurity(
  ofPod: PodSpec['securityContext'],
  own: Container['securityContext'],
): ContainerConfig['security'] {
  if (own === undefined && Object.keys(ofPod ?? {}).length === 0) return undefined;
  const all = { ...ofPod, ...own };
  const { runAsUser: uid, runAsGroup: gid, fsGroup, supplementalGroups = [], capabilities } = all;
  const groups = fsGroup ? [fsGroup, ...supplementalGroups] : supplementalGroups;
  const given: ContainerConfig['security'] = {
    ...(uid !== undefined && { uid }),
    ...(gid !== undefined && { gid }),
    ...(all.readOnlyRootFilesystem && { isReadOnly: true }),
    ...(fsGroup && { fsGroup }),
    ...capabilities,
    ...(all.privileged && { isPrivileged: true }),
    ...(all.allowPrivilegeEscalation === false && { noNewPrivileges: true }),
    ...(all.seccompProfile && all.seccompProfile.type !== 'Unconfined' && { isFiltered: true }),
    ...(all.supplementalGroupsPolicy === 'Strict' && { ignoresImageGroups: true }),
    ...(all.fsGroupChangePolicy === 'OnRootMismatch' && { keepsOwners: true }),
  };
  return groups.length > 0 || Object.keys(given).length > 0 ? extended(given, { groups }) : undefined;
}
