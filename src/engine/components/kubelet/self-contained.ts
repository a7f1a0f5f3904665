/**
 * The replicas of a pod that uses nothing outside its own spec start alike. In a busy cluster, they get copies of the first
 * one's container configurations and status, with their own names and times (docs/decisions/0008-replicas-and-batches.md).
 */

import type { Container, Pod, PodCondition, PodStatus } from '../../../model/api/generated/types.ts';
import { decode } from '../../api/kinds/decode.ts';
import { kinds } from '../../api/kinds/index.ts';
import { extended, mapped } from '../../api/share.ts';
import { toRFC3339 } from '../../api/time.ts';
import { assert } from '../../kernel/types.ts';
import type { ContainerConfig } from '../../os/cri/messages.ts';
import { serviceEnvironment } from './env.ts';
import { hashOf } from './hash.ts';
import type { Kubelet } from './kubelet.ts';
import { probeResults } from './probe-results.ts';
import { onceForReplicas } from './replicas.ts';
import { isCritical } from './resources.ts';
import { containerConfig } from './start-container.ts';
import type { PodWorker, Run, Sandbox } from './state.ts';
import { podStatus, sameList } from './status.ts';
import { hostPathOf, isAccountVolume } from './volumes.ts';

/** What the replicas of one pod have in common. */
interface Precedent {
  /** The names of the containers, if the pod is self-contained. */
  readonly start: readonly string[] | undefined;
  /** It is ready as soon as its containers run. */
  readonly isReadyAtOnce: boolean;
  /** By container, with the Services' variables and the node's memory that each was made for. */
  readonly configs: Map<string, { config: ContainerConfig; services: unknown; memory: string }>;
  status: PodStatus | undefined;
}

export const precedentOf = onceForReplicas((pod): Precedent => {
  const { containers, readinessGates } = pod.spec;
  const hasProbes = containers.some((one) => one.startupProbe ?? one.readinessProbe ?? one.livenessProbe);
  const start = isSelfContained(pod) ? containers.map(({ name }) => name) : undefined;
  return {
    start,
    isReadyAtOnce: start !== undefined && !hasProbes && !readinessGates,
    configs: new Map(),
    status: undefined,
  };
});

function isSelfContained(pod: Pod): boolean {
  const { containers, initContainers, ephemeralContainers, runtimeClassName, hostNetwork, volumes = [] } = pod.spec;
  if (initContainers || ephemeralContainers || runtimeClassName || hostNetwork || isCritical(pod)) return false;
  const isOwn = ({ env = [], envFrom, volumeMounts = [] }: Container): boolean =>
    !envFrom && !env.some((one) => one.valueFrom) && !volumeMounts.some((one) => one.subPath ?? one.subPathExpr);
  return volumes.length <= 1 && volumes.every(isAccountVolume) && containers.every(isOwn);
}

/** `containerConfig` for a container that has not run before. */
export function firstConfig(k: Kubelet, worker: PodWorker, container: Container): ContainerConfig | string {
  const { pod } = worker;
  const { start, configs } = precedentOf(pod);
  if (start === undefined) return containerConfig(k, worker, container);
  const known = configs.get(container.name);
  const services = serviceEnvironment(k, pod);
  const { memory } = k.state.config;
  if (known?.services === services && known.memory === memory) {
    const token = pod.spec.volumes?.[0];
    if (token === undefined) return known.config;
    const own = { hostPath: hostPathOf(worker, token) };
    return extended(known.config, { mounts: mapped(known.config.mounts, (mount) => extended(mount, own)) });
  }
  const config = containerConfig(k, worker, container);
  if (typeof config !== 'string') configs.set(container.name, { config, services, memory });
  return config;
}

/** Whether the pod has only been scheduled according to its status, and has become ready at its first try. */
export function hasJustStarted({ pod, status, sandbox, runs, reasons, verdict, resize }: PodWorker): boolean {
  if (status.startTime !== undefined || status.phase !== 'Pending' || status.containerStatuses) return false;
  if (!sandbox?.ready || sandbox.ip === '' || verdict || resize || !precedentOf(pod).isReadyAtOnce) return false;
  const scheduled = status.conditions?.length === 1 ? status.conditions[0] : undefined;
  if (scheduled?.type !== 'PodScheduled' || scheduled.status !== 'True' || scheduled.observedGeneration) return false;
  if (pod.metadata.generation !== 1) return false;
  return pod.spec.containers.every((container) => {
    const run = runs[container.name];
    return run?.state === 'RUNNING' && run.attempt === 0 && run.hash === hashOf(container) && !reasons[container.name];
  });
}

/** `podStatus` for a pod that has just started, in the form in which the API server stores it. */
export function firstStatus({ state, env }: Kubelet, worker: PodWorker): PodStatus {
  const { pod, runs } = worker;
  const hostIP = state.config.internalIP;
  const precedent = precedentOf(pod);
  const known = precedent.status;
  if (known === undefined) {
    const status = podStatus(worker, probeResults(state, worker.uid), hostIP, env.wallNow);
    const decoded = decode(kinds.pods, extended(pod, { status }), { prior: pod });
    assert('object' in decoded, `the status of ${worker.key} cannot be decoded`);
    precedent.status = (decoded.object as Pod).status as PodStatus;
    return precedent.status;
  }
  const startTime = toRFC3339(worker.firstSyncAt ?? env.wallNow);
  const now = toRFC3339(env.wallNow);
  const scheduledAt = worker.status.conditions?.[0]?.lastTransitionTime || now;
  const conditions = mapped(known.conditions as PodCondition[], (condition) => {
    const time = condition.type === 'PodScheduled' ? scheduledAt : condition.type === 'Initialized' ? startTime : now;
    return condition.lastTransitionTime === time ? condition : extended(condition, { lastTransitionTime: time });
  });
  const token = { name: pod.spec.volumes?.[0]?.name as string };
  const containerStatuses = mapped(known.containerStatuses ?? [], (one) => {
    const run = runs[one.name] as Run;
    const status = extended(one, {
      state: { running: { startedAt: toRFC3339(run.startedAt) } },
      image: run.image,
      imageID: run.imageRef,
      containerID: `containerd://${run.id}`,
    });
    if (one.volumeMounts) status.volumeMounts = mapped(one.volumeMounts, (mount) => extended(mount, token));
    return status;
  });
  const podIP = (worker.sandbox as Sandbox).ip;
  precedent.status = extended(known, {
    conditions: sameList(known.conditions, conditions),
    hostIP,
    hostIPs: [{ ip: hostIP }],
    startTime,
    containerStatuses,
    podIP,
    podIPs: [{ ip: podIP }],
  });
  return precedent.status;
}
