import type { Container } from '../../../model/api/generated/types.ts';
import { part } from '../../kernel/parts.ts';
import type { Body } from '../../kernel/types.ts';
import type {
  ContainerEvent,
  ExecSyncResponse,
  ListPodsResponse,
  NetworkProbeResponse,
  RemovePodSandbox,
  StopPodSandbox,
} from '../../os/cri/messages.ts';
import { statsMeasured } from './eviction.ts';
import { hookError } from './hooks.ts';
import { imageInspected, imagePulled } from './image-pulls.ts';
import { containerOrVolume } from './image-volumes.ts';
import { callRuntime, type Kubelet, podEvent, syncAtRelist, update } from './kubelet.ts';
import { callerAnswered } from './logs.ts';
import { networkTarget, probeAnswered } from './probes.ts';
import { sandboxesOf } from './remove-worker.ts';
import { resizeAnswered } from './resize.ts';
import { runtimeLost, runtimeStatus } from './runtime-link.ts';
import { containerCreated, containerStarted, postStartEnded } from './start-container.ts';
import type { CriCall, Found, PodWorker, Run, Sandbox } from './state.ts';
import { staticPods } from './static-pods.ts';
import { sandboxCreated, sandboxInspected } from './sync-pod.ts';
import { containerStopped, preStopEnded, sandboxStopped } from './termination.ts';
import { usageMeasured } from './usage.ts';
import { syncSoon } from './work.ts';
import { addPod, admitFoundPods } from './worker.ts';

/** The runtime has answered a call. */
export function runtimeAnswered(k: Kubelet, body: Body): void {
  if (body.type === 'runtimeStatusResponse' && !body.error) {
    k.state.calls.delete(String(body.requestId));
    runtimeStatus(k, body);
    return;
  }
  const call = k.state.calls.delete(String(body.requestId));
  if (call === undefined) return;
  if (call.op === 'runtimeStatus') runtimeLost(k);
  else if (call.op === 'listUsage') usageMeasured(k, body);
  else if (body.type === 'listPodsResponse') listed(k, body);
  else if (body.type === 'listPodStatsResponse') statsMeasured(k, body);
  else if (body.type === 'pullImageResponse') imagePulled(k, `${call.uid}/${call.container}`, body);
  else if (body.type === 'readLogsResponse' || body.type === 'portForwardResponse') callerAnswered(k, body);
  else if (body.type === 'execSyncResponse' && call.detail === 'exec') callerAnswered(k, body);
  else if (
    (body.type === 'execSyncResponse' || body.type === 'networkProbeResponse') &&
    call.detail.startsWith('probe ')
  ) {
    probeAnswered(k, call.detail.slice('probe '.length), body);
  } else {
    const worker = k.state.pods.get(call.uid);
    if (worker) workerAnswered(k, worker, call, body);
  }
}

/** Passes an answer to the pod's worker, unless that has stopped waiting for it. */
function workerAnswered(k: Kubelet, worker: PodWorker, call: CriCall, body: Body): void {
  const { task } = worker;
  const container = containerOrVolume(worker.pod, call.container);
  const isAwaited =
    task !== null && 'container' in task && task.container === call.container && container !== undefined;
  switch (body.type) {
    case 'runPodSandboxResponse':
      if (task?.at === 'sandbox') sandboxCreated(k, worker, body);
      return;
    case 'podSandboxStatusResponse':
      if (task?.at === 'sandbox-status') sandboxInspected(k, worker, body.status?.ip ?? '');
      return;
    case 'imageStatusResponse':
      if (isAwaited && task.at === 'image') imageInspected(k, worker, container, body);
      return;
    case 'createContainerResponse':
      if (isAwaited && task.at === 'create') containerCreated(k, worker, container, body);
      return;
    case 'startContainerResponse':
      if (isAwaited && task.at === 'start') containerStarted(k, worker, container, body);
      return;
    case 'updateContainerResourcesResponse':
      resizeAnswered(k, worker, body.error);
      return;
    case 'stopContainerResponse':
      containerStopped(k, worker, call.container, body.error);
      return;
    case 'stopPodSandboxResponse':
      if (task?.at === 'stopping-sandbox') sandboxStopped(k, worker);
      return;
    case 'execSyncResponse':
    case 'networkProbeResponse':
      if (container) hookAnswered(k, worker, container, call, body);
      return;
  }
}

function hookAnswered(
  k: Kubelet,
  worker: PodWorker,
  container: Container,
  call: CriCall,
  answer: ExecSyncResponse | NetworkProbeResponse,
): void {
  const { task, pod } = worker;
  const isPreStop = call.detail.startsWith('pre-stop');
  const hook = isPreStop ? container.lifecycle?.preStop : container.lifecycle?.postStart;
  if (hook === undefined) return;
  const target = hook.exec ? undefined : networkTarget(worker, container, hook);
  if (answer.type === 'networkProbeResponse' && answer.outcome === 'plain' && !answer.url) {
    const { host, port } = target ?? { host: '', port: 0 };
    const text = `request to HTTPS lifecycle hook ${host}:${port} got HTTP response, retry with HTTP succeeded`;
    podEvent(k, pod, 'Warning', 'LifecycleHTTPFallback', text);
  }
  const error = hookError(pod, container, hook, target, answer);
  if (isPreStop) {
    if (task?.at === 'killing') preStopEnded(k, worker, container.name, error);
  } else if (task?.at === 'post-start' && task.container === container.name) {
    postStartEnded(k, worker, container, error);
  }
}

/** A container or sandbox has ended: the next relist sees it. */
export function containerEvent(k: Kubelet, { podUid, podSandboxId, container }: ContainerEvent): void {
  const worker = k.state.pods.get(podUid);
  if (worker === undefined) {
    foundChanged(k, podUid, podSandboxId, container);
    return;
  }
  if (container === undefined) {
    if (worker.sandbox?.id !== podSandboxId || !worker.sandbox.ready) return;
    update(k, worker, { sandbox: { ...worker.sandbox, ready: false } });
  } else {
    const { name, id } = container;
    if (worker.runs[name]?.id !== id) return;
    const next = update(k, worker, { runs: { ...worker.runs, [name]: container } });
    if (next.task?.at === 'killing' && next.task.answered?.includes(name)) containerStopped(k, next, name, undefined);
  }
  if (worker.stage === 'sync') syncAtRelist(k, podUid);
}

/** Updates what a restarted kubelet has listed of a pod that it has not yet received from the API server. */
function foundChanged(k: Kubelet, uid: string, sandboxId: string, container: ContainerEvent['container']): void {
  const found = k.state.found.get(uid);
  if (found === undefined) return;
  const { sandbox, runs } = found;
  if (container === undefined) {
    if (sandbox?.id === sandboxId) k.state.found.set(uid, { ...found, sandbox: { ...sandbox, ready: false } });
  } else if (runs[container.name]?.id === container.id)
    k.state.found.set(uid, { ...found, runs: { ...runs, [container.name]: container } });
}

// --- what the runtime runs ----------------------------------------------------------------------------------------

function listed(k: Kubelet, { sandboxes, containers, error }: ListPodsResponse): void {
  const { state } = k;
  if (error !== undefined) {
    runtimeLost(k);
    return;
  }
  const all = collect(sandboxes, containers);
  for (const [uid, found] of all) {
    const worker = state.pods.get(uid);
    if (worker) update(k, worker, { ...found, oldSandboxes: found.oldSandboxes });
    else state.found.set(uid, found);
  }
  for (const worker of [...state.pods.values()]) {
    if (!all.has(worker.uid) && worker.sandbox) update(k, worker, { sandbox: { ...worker.sandbox, ready: false } });
  }
  for (const { uid, task } of [...state.pods.values()]) {
    // What was to be stopped has ended while nobody told of it.
    for (const name of (task?.at === 'killing' && task.answered) || []) {
      const worker = state.pods.get(uid);
      if (worker?.runs[name]?.state !== 'RUNNING') containerStopped(k, worker as PodWorker, name, undefined);
    }
  }
  k.state.ready = true;
  if (state.config.isAdministered) part('administration').syncStaticPods(k);
  else for (const pod of staticPods(k)) if (!state.pods.has(pod.metadata.uid as string)) addPod(k, pod, true);
  admitFoundPods(k);
  for (const uid of [...state.pods.keys()]) syncSoon(k, uid);
  cleanUp(k);
}

function collect(
  sandboxes: ListPodsResponse['sandboxes'],
  containers: ListPodsResponse['containers'],
): Map<string, Found> {
  const all = new Map<
    string,
    { sandbox: Sandbox | null; oldSandboxes: string[]; runs: Record<string, Run>; before: Record<string, Run> }
  >();
  const of = (uid: string) => {
    let found = all.get(uid);
    if (found === undefined) {
      found = { sandbox: null, oldSandboxes: [], runs: {}, before: {} };
      all.set(uid, found);
    }
    return found;
  };
  for (const { id, uid, ip, state, attempt, hostNetwork } of [...sandboxes].sort((a, b) => a.attempt - b.attempt)) {
    const found = of(uid);
    if (found.sandbox) found.oldSandboxes.push(found.sandbox.id);
    found.sandbox = { id, ip, ready: state === 'READY', attempt, hostNetwork };
  }
  for (const run of [...containers].sort((a, b) => a.attempt - b.attempt)) {
    const found = of(run.podUid);
    const old = found.runs[run.name];
    if (old) found.before[run.name] = old;
    found.runs[run.name] = run;
  }
  return all;
}

/**
 * Ends what the runtime runs for pods that nobody wants any more; only when every source of pods has been heard.
 * Source: pkg/kubelet/kubelet_pods.go (HandlePodCleanups)
 */
export function cleanUp(k: Kubelet): void {
  const { state } = k;
  if (!k.state.ready || !k.state.client.informers.pods?.synced) return;
  for (const [uid, found] of [...state.found.entries()]) {
    state.found.delete(uid);
    for (const podSandboxId of sandboxesOf(found)) {
      callRuntime<StopPodSandbox>(k, { type: 'stopPodSandbox', podSandboxId }, { uid });
      callRuntime<RemovePodSandbox>(k, { type: 'removePodSandbox', podSandboxId }, { uid });
    }
  }
}

/** The connection to the runtime broke: nothing that was asked will be answered. */
export function runtimeGone(k: Kubelet): void {
  const { state } = k;
  state.calls.clear();
  state.callers.clear();
  state.pulls.clear();
  runtimeLost(k);
  for (const worker of [...state.pods.values()]) {
    if (worker.task !== null) update(k, worker, { task: null, plan: null, again: false, endedAt: k.env.now });
  }
}
