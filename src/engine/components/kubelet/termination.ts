import type { Container, LifecycleHandler, Pod } from '../../../model/api/generated/types.ts';
import { cancel } from '../../kernel/types.ts';
import type { ExecSync, NetworkProbe, RemoveContainer, StopContainer, StopPodSandbox } from '../../os/cri/messages.ts';
import { release } from './admission.ts';
import { releaseClaims } from './claims.ts';
import type { Kill } from './compute-pod-actions.ts';
import { unsendable } from './hooks.ts';
import { after, callRuntime, type Kubelet, podEvent, syncAtRelist, update } from './kubelet.ts';
import { networkTarget, stopProbes } from './probes.ts';
import { removeWorker } from './remove-worker.ts';
import { containerOf, initContainersOf, isSidecar } from './resources.ts';
import { askToResume } from './shortcuts/probes.ts';
import { EVICTED, type PodWorker, type Run } from './state.ts';
import { finishStatus, publish, refreshStatus } from './status-manager.ts';
import { recordTermination } from './termination-record.ts';
import { endSync, fail, NO_PLAN, proceed, syncSoon } from './work.ts';

const DEFAULT_GRACE_SECONDS = 30;
/** What a container gets at least, whatever was asked for. Source: kuberuntime_container.go (minimumGracePeriodInSeconds) */
const MIN_GRACE_SECONDS = 2;

/**
 * The pod is to end, and there is no way back. A second call can only shorten the grace period.
 * Source: pkg/kubelet/pod_workers.go (UpdatePod, calculateEffectiveGracePeriod)
 */
export function beginTermination(k: Kubelet, worker: PodWorker, override: number | undefined): void {
  const asked = override ?? worker.pod.metadata.deletionGracePeriodSeconds ?? graceOf(worker.pod);
  const graceSeconds = Math.max(1, asked);
  if (worker.stage !== 'sync') {
    if (worker.stage === 'terminating' && graceSeconds < worker.graceSeconds) shorten(k, worker, graceSeconds);
    return;
  }
  const { uid } = worker;
  for (const timer of ['retry', 'deadline', 'mount', 'volume']) k.out.push(cancel(`${timer}/${uid}`));
  k.state.waiting.delete(uid);
  askToResume(k, uid);
  const ending = update(k, worker, { stage: 'terminating', graceSeconds, killedAt: k.env.now });
  recordTermination(k, ending);
  const at = ending.task?.at;
  // What only waits is given up; a call that changes the runtime is awaited.
  if (at === undefined || at === 'objects' || at === 'image' || at === 'pull' || at === 'post-start') {
    update(k, ending, { task: null, plan: null, again: false });
    syncSoon(k, uid);
  }
}

const graceOf = (pod: Pod): number => pod.spec?.terminationGracePeriodSeconds ?? DEFAULT_GRACE_SECONDS;

function shorten(k: Kubelet, worker: PodWorker, graceSeconds: number): void {
  const next = update(k, worker, { graceSeconds, killedAt: k.env.now });
  if (next.task?.at !== 'killing') return;
  for (const run of running(next)) stop(k, next, run, Math.max(MIN_GRACE_SECONDS, graceSeconds));
}

/** Source: pkg/kubelet/kubelet.go (SyncTerminatingPod) */
export function syncTerminating(k: Kubelet, worker: PodWorker): void {
  const fresh = refreshStatus(k, update(k, worker, { again: false, syncedAt: k.env.now, plan: NO_PLAN }));
  killContainers(k, fresh, 'all');
}

/** What has not ended, the newest first. */
function running({ runs }: PodWorker): Run[] {
  return Object.values(runs)
    .filter(({ state }) => state === 'RUNNING' || state === 'CREATED')
    .reverse();
}

/**
 * Kills some containers, or all of them and then the sandbox. All hear of it at once: each has its event and its preStop
 * hook, and only the signal to a sidecar waits for its turn.
 * Source: pkg/kubelet/kuberuntime/kuberuntime_container.go (killContainersWithSyncResult, killContainer)
 */
export function killContainers(k: Kubelet, worker: PodWorker, which: readonly Kill[] | 'all'): void {
  const all = which === 'all';
  const victims = all
    ? running(worker)
    : running(worker).filter(({ name }) => which.some((one) => one.container === name));
  if (all && victims.length === 0) {
    stopSandbox(k, worker);
    return;
  }
  const until: Record<string, number> = {};
  for (const { name } of victims) {
    const kill = all ? undefined : which.find(({ container }) => container === name);
    until[name] = endOfGrace(k, worker, kill);
  }
  const killing = update(k, worker, {
    task: { at: 'killing', waiting: victims.length, killPod: all, until, turns: [] },
  });
  if (victims.length === 0) proceed(k, killing);
  for (const run of victims) {
    const kill = all ? undefined : which.find(({ container }) => container === run.name);
    podEvent(k, worker.pod, 'Normal', 'Killing', kill?.message || `Stopping container ${run.name}`, run.name);
    const hook = containerOf(worker.pod, run.name)?.lifecycle?.preStop;
    if (hook && !kill?.isImmediate && run.state === 'RUNNING') preStop(k, worker, run, hook, until[run.name] as number);
    else takeTurn(k, worker.uid, run.name);
  }
}

/** When a container that is to end now has had its time. Source: kuberuntime_container.go (setTerminationGracePeriod) */
function endOfGrace({ env }: Kubelet, worker: PodWorker, kill: Kill | undefined): number {
  if (worker.stage !== 'sync') return worker.killedAt + worker.graceSeconds * 1000;
  if (kill?.isImmediate) return env.now;
  const spec = kill?.probe && containerOf(worker.pod, kill.container);
  const probe = kill?.probe === 'startup' ? spec?.startupProbe : spec?.livenessProbe;
  return env.now + (probe?.terminationGracePeriodSeconds ?? graceOf(worker.pod)) * 1000;
}

function preStop(k: Kubelet, { uid, pod }: PodWorker, { name, id }: Run, hook: LifecycleHandler, until: number): void {
  const about = { uid, container: name, detail: 'pre-stop' };
  // The hook runs inside the grace period; when it takes longer the container is stopped all the same.
  const left = Math.max(0, until - k.env.now);
  after(k, `pre-stop/${uid}/${name}`, hook.sleep ? Math.min(hook.sleep.seconds * 1000, left) : left);
  const container = containerOf(pod, name);
  const worker = k.state.pods.get(uid);
  if (hook.exec) {
    const command = hook.exec.command ?? [];
    callRuntime<ExecSync>(k, { type: 'execSync', containerId: id, command, timeoutSeconds: 0 }, about);
  } else if (worker && container && (hook.httpGet || hook.tcpSocket)) {
    const target = networkTarget(worker, container, hook);
    const timeoutSeconds = Math.ceil(left / 1000);
    if (unsendable(pod, container, hook, target)) {
      podEvent(k, pod, 'Warning', 'FailedPreStopHook', 'PreStopHook failed', name);
      after(k, `pre-stop/${uid}/${name}`, 0);
    } else callRuntime<NetworkProbe>(k, { type: 'networkProbe', containerId: id, ...target, timeoutSeconds }, about);
  }
}

/** The preStop hook has ended, or its time is over. */
export function preStopEnded(k: Kubelet, worker: PodWorker, name: string, error: string | undefined): void {
  if (error !== undefined) podEvent(k, worker.pod, 'Warning', 'FailedPreStopHook', 'PreStopHook failed', name);
  k.out.push(cancel(`pre-stop/${worker.uid}/${name}`));
  if (worker.runs[name]?.state === 'RUNNING') takeTurn(k, worker.uid, name);
  else containerStopped(k, worker, name, undefined);
}

/**
 * Stops a container, or has it wait: a sidecar ends after the regular containers and after the sidecars behind it, but not
 * later than its grace period. Source: pkg/kubelet/kuberuntime/kuberuntime_termination_order.go
 */
export function takeTurn(k: Kubelet, uid: string, name: string): void {
  const worker = k.state.pods.get(uid);
  const task = worker?.task;
  if (worker === undefined || task?.at !== 'killing') return;
  const run = worker.runs[name];
  const until = task.until[name] ?? 0;
  if (run === undefined) return;
  const isWaiting = task.turns.includes(name);
  if (task.killPod && until > k.env.now && hasToWait(worker, name)) {
    if (isWaiting) return;
    update(k, worker, { task: { ...task, turns: [...task.turns, name] } });
    after(k, `turn/${uid}/${name}`, until - k.env.now);
    return;
  }
  if (isWaiting) {
    k.out.push(cancel(`turn/${uid}/${name}`));
    update(k, worker, { task: { ...task, turns: task.turns.filter((other) => other !== name) } });
  }
  stop(k, worker, run, Math.max(MIN_GRACE_SECONDS, Math.ceil((until - k.env.now) / 1000)));
}

function hasToWait(worker: PodWorker, name: string): boolean {
  const init = initContainersOf(worker.pod);
  const at = init.findIndex((container) => container.name === name);
  const own = init[at];
  if (own === undefined || !isSidecar(own)) return false;
  const later = init.slice(at + 1).filter(isSidecar);
  return running(worker).some(
    (run) => !init.some((one) => one.name === run.name) || later.some((one) => one.name === run.name),
  );
}

function stop(k: Kubelet, worker: PodWorker, run: Run, timeoutSeconds: number): void {
  const about = { uid: worker.uid, container: run.name };
  recordTermination(k, worker, run.name, timeoutSeconds);
  callRuntime<StopContainer>(k, { type: 'stopContainer', containerId: run.id, timeoutSeconds }, about);
}

export function containerStopped(k: Kubelet, worker: PodWorker, name: string, error: string | undefined): void {
  const { task } = worker;
  if (task?.at !== 'killing') return;
  let next = worker;
  if (error !== undefined) {
    podEvent(k, worker.pod, 'Warning', 'FailedKillPod', `error killing pod: ${error}`);
    next = fail(k, worker);
  }
  const run = next.runs[name];
  if (run?.state === 'RUNNING' && error === undefined) {
    // How it ended comes with the event.
    update(k, next, { task: { ...task, answered: [...(task.answered ?? []), name] } });
    return;
  }
  if (run?.state === 'CREATED') {
    const exited: Run = { ...run, state: 'EXITED', finishedAt: k.env.wallNow, exitCode: 137, reason: 'Error' };
    next = update(k, next, { runs: { ...next.runs, [name]: exited } });
  }
  const waiting = Math.max(0, task.waiting - 1);
  const killPod = task.killPod || next.stage === 'terminating';
  next = update(k, next, { task: { ...task, waiting, killPod } });
  if (waiting > 0) {
    for (const other of task.turns) takeTurn(k, worker.uid, other);
    return;
  }
  if (error !== undefined) {
    after(k, `retry/${worker.uid}`, 10_000);
    update(k, next, { task: null, endedAt: k.env.now });
  } else if (next.stage === 'terminating' || killPod) killContainersLeft(k, next);
  else proceed(k, next);
}

function killContainersLeft(k: Kubelet, worker: PodWorker): void {
  if (running(worker).length > 0) killContainers(k, worker, 'all');
  else stopSandbox(k, worker);
}

function stopSandbox(k: Kubelet, worker: PodWorker): void {
  recordTermination(k, worker);
  if (worker.sandbox === null || !worker.sandbox.ready) {
    sandboxStopped(k, worker);
    return;
  }
  update(k, worker, { task: { at: 'stopping-sandbox' } });
  const podSandboxId = worker.sandbox.id;
  callRuntime<StopPodSandbox>(k, { type: 'stopPodSandbox', podSandboxId }, { uid: worker.uid });
}

export function sandboxStopped(k: Kubelet, worker: PodWorker): void {
  const sandbox = worker.sandbox && { ...worker.sandbox, ready: false };
  const stopped = update(k, worker, { sandbox });
  if (stopped.stage === 'sync') {
    if (stopped.plan?.createSandbox) proceed(k, stopped);
    else endSync(k, stopped);
    return;
  }
  stopProbes(k, worker.uid);
  // Its room is free before anybody hears that it has ended: the scheduler may give it away at once.
  release(k, stopped);
  // The last status of an evicted pod does not know its containers. Source: kubelet.go (cleanUpContainersInPod)
  const left = stopped.verdict?.reason === EVICTED ? removeContainers(k, stopped) : stopped;
  refreshStatus(k, update(k, left, { task: null, plan: null, again: false, endedAt: k.env.now, stage: 'terminated' }));
  // The worker confirms after the next relist that nothing of the pod is left.
  syncAtRelist(k, worker.uid);
}

/** Has the runtime remove the pod's dead containers, except for those that are `kept`. */
export function removeContainers(k: Kubelet, worker: PodWorker, kept: readonly Container[] = []): PodWorker {
  const runs: Record<string, Run> = {};
  for (const run of [...Object.values(worker.runs), ...Object.values(worker.before)]) {
    if (kept.some(({ name }) => name === run.name)) runs[run.name] ??= run;
    else callRuntime<RemoveContainer>(k, { type: 'removeContainer', containerId: run.id }, { uid: worker.uid });
  }
  return update(k, worker, { runs, before: {} });
}

/** Nothing of the pod runs any more: final status, and the end of a deleted object. Source: SyncTerminatedPod */
export function syncTerminated(k: Kubelet, worker: PodWorker): void {
  release(k, worker);
  releaseClaims(k, worker);
  if (worker.gone) {
    removeWorker(k, worker);
    return;
  }
  if (worker.rejected) publish(k, worker);
  else finishStatus(k, update(k, worker, { endedAt: k.env.now, syncedAt: k.env.now, finished: true }));
}
