import type {
  Container,
  ContainerState,
  ContainerStateTerminated,
  ContainerStatus,
  Pod,
  PodCondition,
  PodStatus,
  VolumeMountStatus,
} from '../../../model/api/generated/types.ts';
import { observationOf } from '../../../model/dump/cluster-copy.ts';
import { hasFeature } from '../../../model/versions/features.ts';
import { deepEqual, mapped } from '../../api/share.ts';
import { toRFC3339 } from '../../api/time.ts';
import type { Env } from '../../kernel/types.ts';
import { shouldStart } from './compute-pod-actions.ts';
import { conditionOf, keepOrMake, podConditions, sandboxCondition } from './conditions.ts';
import { reportPodResources, resizeConditions } from './resize.ts';
import {
  containerOf,
  containersOf,
  debuggersOf,
  initContainersOf,
  isSidecar,
  qosClass,
  restartsAfter,
  securityOf,
} from './resources.ts';
import { canRestartAll, isRestartingAll, REMOVED, restartCondition, restartsAll } from './restart-all.ts';
import type { PodWorker, Run } from './state.ts';

type Phase = NonNullable<PodStatus['phase']>;

/** What the probes have found out about a container that runs. */
export interface ProbeResults {
  result(container: string, type: 'readiness' | 'startup', containerId: string): 'unknown' | 'success' | 'failure';
}

/**
 * The status of a pod as the runtime and the probes show it. What did not change keeps its identity.
 * Source: pkg/kubelet/kubelet_pods.go (generateAPIPodStatus, convertStatusToAPIStatus)
 */
export function podStatus(worker: PodWorker, probes: ProbeResults, hostIP: string, env: Env): PodStatus {
  const { wallNow: now, version } = env;
  const { pod, sandbox, verdict } = worker;
  const old = worker.status;
  const terminal = worker.stage !== 'sync';
  const hasInit = initContainersOf(pod).length > 0;
  const init = mapped(initContainersOf(pod), (container) => containerStatus(worker, container, probes, hasInit, true));
  const regular = mapped(containersOf(pod), (container) => containerStatus(worker, container, probes, hasInit, false));
  regular.sort((a, b) => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0));
  let phase = podPhase(pod, init, regular, terminal && !isAnyRunning(worker));
  // A pod that has ended never begins again.
  if (old.phase === 'Failed' || old.phase === 'Succeeded') phase = old.phase;
  else if (verdict) phase = 'Failed';
  const ofSandbox = sandboxCondition(sandbox, version);
  const time = toRFC3339(now);
  const conditions = podConditions(pod, old.conditions ?? [], phase, init, regular, ofSandbox, time);
  if (canRestartAll(pod) && hasFeature(version, 'RestartAllContainersOnContainerExits'))
    conditions.push(keepOrMake(restartCondition(worker, phase), old.conditions ?? [], undefined, time));
  const disruption = disruptionCondition(worker, old.conditions, now);
  if (disruption) conditions.push(disruption);
  if (worker.resize) conditions.unshift(...resizeConditions(worker, time));
  const status: PodStatus = {
    phase,
    conditions: sameList(old.conditions, conditions),
    hostIP,
    hostIPs: old.hostIP === hostIP && old.hostIPs ? old.hostIPs : [{ ip: hostIP }],
    qosClass: old.qosClass ?? qosClass(pod),
    startTime: old.startTime ?? time,
    containerStatuses: sameList(old.containerStatuses, regular),
  };
  if (pod.metadata.generation !== undefined) status.observedGeneration = pod.metadata.generation;
  if (hasFeature(version, 'InPlacePodLevelResourcesVerticalScaling')) reportPodResources(status, worker);
  if (hasInit) status.initContainerStatuses = sameList(old.initContainerStatuses, init);
  if (debuggersOf(pod).length > 0) {
    const debuggers = debuggersOf(pod).map((container) => {
      const { started: _, ...rest } = containerStatus(worker, container, probes, hasInit, false);
      return { ...rest, ready: false };
    });
    status.ephemeralContainerStatuses = same(old.ephemeralContainerStatuses, debuggers);
  }
  // The address stays in the status of a pod whose sandbox is gone.
  const ip = sandbox === null ? undefined : sandbox.hostNetwork ? hostIP : sandbox.ip || undefined;
  const podIP = ip ?? (terminal ? old.podIP : undefined);
  if (podIP !== undefined) {
    status.podIP = podIP;
    status.podIPs = old.podIP === podIP && old.podIPs ? old.podIPs : [{ ip: podIP }];
  }
  const reason = verdict?.reason ?? (phase === old.phase ? old.reason : undefined);
  const message = verdict?.message ?? (phase === old.phase ? old.message : undefined);
  if (reason !== undefined) status.reason = reason;
  if (message !== undefined) status.message = message;
  return status;
}

/**
 * The last status of a pod: it has ended, and so has every container, whatever is known of them.
 * Source: pkg/kubelet/status/status_manager.go (TerminatePod)
 */
export function finalStatus(pod: Pod, status: PodStatus): PodStatus {
  const { containerStatuses = [], initContainerStatuses = [] } = status;
  const seen = initContainerStatuses.findLastIndex(({ state, lastState }) => !state?.waiting || lastState?.terminated);
  const regular = hasBeenInitialized(pod) ? containerStatuses.map(withEnd) : containerStatuses;
  const init = initContainerStatuses.map((one, i) => (i <= Math.max(seen, 0) ? withEnd(one) : one));
  const isOver = status.phase === 'Succeeded' || status.phase === 'Failed';
  const last: PodStatus = { ...status, containerStatuses: sameList(containerStatuses, regular) };
  if (!isOver) last.phase = 'Failed';
  if (status.initContainerStatuses) last.initContainerStatuses = sameList(initContainerStatuses, init);
  return last;
}

const UNKNOWN_END = 'ContainerStatusUnknown';

function withEnd(status: ContainerStatus): ContainerStatus {
  if (status.state?.terminated) return status;
  return { ...status, state: unknownEnd('The container could not be located when the pod was terminated') };
}

/** It has all fields that the API server stores. Otherwise the statuses would never match, and the pod never be deleted. */
function unknownEnd(message: string, reason = UNKNOWN_END): ContainerState {
  const terminated = { exitCode: 137, finishedAt: null, message, reason, startedAt: null };
  return { terminated } as unknown as ContainerState;
}

/** By what the API server has of it. Source: status_manager.go (hasPodInitialized) */
function hasBeenInitialized(pod: Pod): boolean {
  const last = initContainersOf(pod).at(-1);
  if (last === undefined) return true;
  const { containerStatuses = [], initContainerStatuses = [] } = pod.status ?? {};
  if (containerStatuses.some(({ state, lastState }) => lastState?.terminated || !state?.waiting)) return true;
  const status = initContainerStatuses.find(({ name }) => name === last.name);
  if (isSidecar(last)) return status?.state?.running !== undefined && status.started === true;
  return status?.state?.terminated?.exitCode === 0 || status?.lastState?.terminated?.exitCode === 0;
}

/** Whether a container of the pod runs. */
function isAnyRunning({ runs }: Pick<PodWorker, 'runs'>): boolean {
  for (const name in runs) if (runs[name]?.state === 'RUNNING') return true;
  return false;
}

function sameList<Item>(old: Item[] | undefined, list: Item[]): Item[] {
  if (old === undefined || old.length !== list.length) return list;
  for (let i = 0; i < list.length; i++) if (old[i] !== list[i]) return list;
  return old;
}

function disruptionCondition(
  { verdict, pod }: PodWorker,
  old: readonly PodCondition[] | undefined,
  now: number,
): PodCondition | undefined {
  const before = old && conditionOf(old, 'DisruptionTarget');
  if (before || !verdict?.disruption) return before;
  const { reason, message } = verdict.disruption;
  const observedGeneration = pod.metadata.generation;
  return {
    type: 'DisruptionTarget',
    status: 'True',
    lastTransitionTime: toRFC3339(now),
    ...(observedGeneration !== undefined && { observedGeneration }),
    reason,
    message,
  };
}

// --- containers ---------------------------------------------------------------------------------------------------

/** Source: pkg/kubelet/kubelet_pods.go (convertToAPIContainerStatuses) and pkg/kubelet/prober/prober_manager.go */
function containerStatus(
  worker: PodWorker,
  container: Container,
  probes: ProbeResults,
  hasInit: boolean,
  isInit: boolean,
): ContainerStatus {
  const { pod, runs, before, reasons } = worker;
  const { name } = container;
  const run = runs[name];
  const list = isInit ? worker.status.initContainerStatuses : worker.status.containerStatuses;
  const old = list?.find((status) => status.name === name);
  let state: ContainerState;
  let lastState: ContainerState = old?.lastState ?? NO_STATE;
  let restartCount = run?.attempt ?? old?.restartCount ?? 0;
  if (run === undefined && old && !old.state?.waiting && isRestartingAll(worker.status)) {
    state = { waiting: REMOVED };
    lastState = unknownEnd(REMOVED.message, REMOVED.reason);
    restartCount++;
  } else if (run === undefined) {
    state = old?.state?.terminated
      ? old.state
      : { waiting: { reason: hasInit ? 'PodInitializing' : 'ContainerCreating' } };
    if (old?.state?.running && !lastState.terminated) {
      // It ran, and the runtime knows nothing of it any more.
      const message = 'The container could not be located when the pod was deleted.  The container used to be Running';
      lastState = unknownEnd(message);
      if (pod.metadata.deletionTimestamp === undefined) restartCount++;
    }
  } else {
    state = stateOf(run, hasInit);
    const previous = before[name];
    if (previous?.state === 'EXITED') lastState = stateOf(previous, hasInit);
  }
  const reason = reasons[name];
  const ended = isInit && !isSidecar(container) && run?.state === 'EXITED' && run.exitCode === 0;
  if (reason !== undefined && !ended && worker.stage === 'sync' && shouldStart(pod, container, run)) {
    if (state.terminated) lastState = state;
    state = { waiting: { message: reason.message, reason: reason.reason } };
    if (!reason.message) state = { waiting: { reason: reason.reason } };
  }
  const running = state.running !== undefined && run !== undefined;
  const sidecar = isInit && isSidecar(container);
  let started = false;
  let ready = false;
  if (running && (!isInit || sidecar)) {
    started = !container.startupProbe || probes.result(name, 'startup', run.id) === 'success';
    ready = started && (!container.readinessProbe || probes.result(name, 'readiness', run.id) === 'success');
    ready &&= observationOf(pod, container)?.is !== 'unready';
  } else if (isInit && !sidecar) {
    ready = state.terminated?.exitCode === 0;
  }
  const status: ContainerStatus = {
    name,
    state: same(old?.state, state),
    lastState: same(old?.lastState, lastState),
    ready,
    restartCount,
    image: run?.image || old?.image || (container.image ?? ''),
    imageID: run?.imageRef ?? old?.imageID ?? '',
    started,
  };
  if (run !== undefined) {
    status.containerID = `containerd://${run.id}`;
    const { resources } = container;
    if (resources?.requests) status.allocatedResources = resources.requests;
    const actual = worker.resize?.actual;
    status.resources = (actual ? containerOf(actual, name)?.resources : resources) ?? NO_RESOURCES;
    if (run.state === 'RUNNING') status.user = run.runsAs ? { linux: run.runsAs } : userOf(pod, container);
  } else if (old?.containerID) status.containerID = old.containerID;
  const volumeMounts = old?.volumeMounts ?? mountStatuses(container);
  if (volumeMounts) status.volumeMounts = volumeMounts;
  return old !== undefined && deepEqual(old, status) ? old : status;
}

/** What Go's zero of seconds since 1970 prints as: it never ran. */
const NEVER = '1970-01-01T00:00:00Z';
const NO_STATE: ContainerState = {};
const NO_RESOURCES = {};
const ROOT = { linux: { gid: 0, supplementalGroups: [0], uid: 0 } };

function userOf(pod: Pod, container: Container): typeof ROOT {
  const { uid = 0, gid = 0, groups } = securityOf(pod, container) ?? {};
  return groups ? { linux: { gid, supplementalGroups: [...new Set([gid, ...groups])], uid } } : ROOT;
}

const same = <Value>(old: Value | undefined, value: Value): Value => (deepEqual(old, value) ? (old as Value) : value);

function mountStatuses({ volumeMounts }: Container): VolumeMountStatus[] | undefined {
  if (!volumeMounts?.length) return undefined;
  return mapped(volumeMounts, ({ mountPath, name, readOnly }) =>
    readOnly ? { mountPath, name, readOnly: true, recursiveReadOnly: 'Disabled' } : { mountPath, name },
  );
}

function stateOf(run: Run, hasInit: boolean): ContainerState {
  if (run.state === 'RUNNING') return { running: { startedAt: toRFC3339(run.startedAt) } };
  if (run.state === 'CREATED') return { waiting: { reason: hasInit ? 'PodInitializing' : 'ContainerCreating' } };
  return {
    terminated: {
      exitCode: run.exitCode,
      reason: run.reason || (run.exitCode === 0 ? 'Completed' : 'Error'),
      ...(run.message && { message: run.message }),
      startedAt: run.reason === 'StartError' ? NEVER : toRFC3339(run.startedAt),
      finishedAt: toRFC3339(run.finishedAt),
      containerID: `containerd://${run.id}`,
    },
  };
}

// --- phase --------------------------------------------------------------------------------------------------------

/**
 * The phase that the containers' states add up to; `isEnding` when the kubelet has killed the pod for good.
 * Source: pkg/kubelet/kubelet_pods.go (getPhase)
 */
function podPhase(
  pod: Pod,
  init: readonly ContainerStatus[],
  regular: readonly ContainerStatus[],
  isEnding: boolean,
): Phase {
  let pendingInit = 0;
  let failedInit = 0;
  let lostInit = 0;
  let running = 0;
  let waiting = 0;
  let stopped = 0;
  let succeeded = 0;
  const isInitialized = regular.some(
    ({ state, lastState }) => state?.running || state?.terminated || lastState?.terminated,
  );
  for (const container of initContainersOf(pod)) {
    const status = init.find(({ name }) => name === container.name);
    const { state, lastState } = status ?? {};
    if (isSidecar(container)) {
      if (state?.running) {
        running++;
        if (!status?.started && !isInitialized) pendingInit++;
      } else if (!state?.terminated && !lastState?.terminated) {
        waiting++;
      }
      continue;
    }
    const last = state?.terminated ?? (state?.waiting ? lastState?.terminated : undefined);
    if (last === undefined) pendingInit++;
    else if (last.exitCode !== 0) {
      failedInit++;
      if (!runsAgain(pod, container, last)) lostInit++;
    }
  }
  for (const { state, lastState } of regular) {
    if (state?.running) running++;
    else if (state?.terminated) {
      stopped++;
      if (state.terminated.exitCode === 0) succeeded++;
    } else if (lastState?.terminated) stopped++;
    else waiting++;
  }
  if (lostInit > 0) return 'Failed';
  if ((pendingInit > 0 || failedInit > 0) && !isInitialized) return 'Pending';
  if (waiting > 0 || (pendingInit > 0 && canRestartAll(pod))) return 'Pending';
  if (running > 0) return 'Running';
  if (stopped === 0) return 'Pending';
  if (isEnding) return stopped === succeeded ? 'Succeeded' : 'Failed';
  const willRestart = containersOf(pod).some((container) => {
    const last = regular.find(({ name }) => name === container.name);
    const exit = last?.state?.terminated ?? last?.lastState?.terminated;
    return exit !== undefined && runsAgain(pod, container, exit);
  });
  if (willRestart) return 'Running';
  return stopped === succeeded ? 'Succeeded' : 'Failed';
}

const runsAgain = (pod: Pod, container: Container, { exitCode, reason }: ContainerStateTerminated): boolean =>
  reason === REMOVED.reason || restartsAfter(pod, container, exitCode) || restartsAll(container, exitCode);
