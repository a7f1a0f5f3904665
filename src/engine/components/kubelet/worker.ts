import type { Pod, PodStatus } from '../../../model/api/generated/types.ts';
import { namespacedKey } from '../../api/client/index.ts';
import { deepEqual } from '../../api/share.ts';
import { timeOf, toRFC3339 } from '../../api/time.ts';
import { admissionRefusal, pressureRefusal, release, reserve, storedNode } from './admission.ts';
import { after, EMPTY_STATUS, isRestoring, type Kubelet, type PodWork, podEvent, update } from './kubelet.ts';
import { initialNode } from './node-content.ts';
import { objectNames } from './pod-objects.ts';
import { admitOrPreempt, PREEMPTED } from './preemption.ts';
import { removeWorker } from './remove-worker.ts';
import { desiredResources, desiredResourcesAtStart } from './resize.ts';
import { qosClass } from './resources.ts';
import { EVICTED, type Found, type PodWorker, type Verdict } from './state.ts';
import { isMirrorOf } from './static-pods.ts';
import { observeStored, publish, setStatus } from './status-manager.ts';
import { goOn, syncPod } from './sync-pod.ts';
import { beginTermination, syncTerminated, syncTerminating } from './termination.ts';
import { refreshSoon } from './volumes.ts';
import { syncSoon } from './work.ts';

const NOTHING_FOUND: Found = { sandbox: null, oldSandboxes: [], runs: {}, before: {} };

/** A pod shows up on this node: admit it and give it a worker. Source: pkg/kubelet/kubelet.go (HandlePodAdditions) */
export function addPod(k: Kubelet, stored: Pod, isStatic: boolean): void {
  const { pod, resize } = desiredResourcesAtStart(stored);
  const { state, env } = k;
  const uid = pod.metadata.uid as string;
  const known = state.found.delete(uid);
  const namesake = isStatic && (state.mirrors.get(`${pod.metadata.namespace}/${pod.metadata.name}`) as Pod | undefined);
  const mirror = isStatic ? (namesake && isMirrorOf(namesake, pod) ? namesake : undefined) : pod;
  const { sandbox, oldSandboxes, runs, before } = known ?? NOTHING_FOUND;
  const worker: PodWorker = {
    uid,
    key: namespacedKey(pod.metadata.namespace as string, pod.metadata.name),
    pod,
    objects: objectNames(pod, k.withoutRootCa?.includes(pod.metadata.namespace ?? '')),
    isStatic,
    stage: 'sync',
    gone: false,
    rejected: false,
    finished: false,
    verdict: null,
    task: null,
    plan: null,
    again: false,
    observedAt: env.now,
    syncedAt: 0,
    endedAt: -1,
    sandbox,
    oldSandboxes,
    runs,
    before,
    reasons: {},
    mountFailures: 0,
    graceSeconds: -1,
    killedAt: 0,
    status: mirror?.status ?? EMPTY_STATUS,
    base: mirror ? (mirror.status ?? EMPTY_STATUS) : null,
    baseVersion: Number(mirror?.metadata.resourceVersion ?? 0),
    publishing: false,
    deleting: false,
    changedBy: 0,
  };
  if (resize) Object.assign(worker, { resize });
  state.pods.set(uid, worker);
  const { phase } = worker.status;
  if (phase === 'Failed' || phase === 'Succeeded') {
    // It had ended before this kubelet began: make sure that nothing of it runs.
    if (known || pod.metadata.deletionTimestamp) beginTermination(k, worker, undefined);
    else update(k, worker, { stage: 'terminated', finished: true });
    return;
  }
  if (pod.metadata.deletionTimestamp !== undefined) {
    reserve(k, pod);
    beginTermination(k, worker, undefined);
    return;
  }
  const node = storedNode(k);
  const isPutOff = state.isAdmissionDue === true && !isStatic;
  // A pod that is likely to be rejected does not start in the meantime.
  const isDoubtful = isPutOff && admissionRefusal(k, pod, node) !== undefined;
  if (isPutOff || known || isRestoring(k)) reserve(k, pod);
  else if (!admit(k, worker, pressureRefusal(k, pod) ?? admitOrPreempt(k, pod, node))) return;
  watchDeadline(k, worker);
  if (!isDoubtful) syncSoon(k, uid);
}

/** Carries out the result of admission, which is a refusal or the pods that have to make room. */
function admit(k: Kubelet, worker: PodWorker, result: Verdict | PodWorker[]): boolean {
  if ('reason' in result) {
    reject(k, worker, result);
    return false;
  }
  for (const victim of result) endByVerdict(k, victim, PREEMPTED, undefined);
  reserve(k, worker.pod);
  return true;
}

/**
 * A kubelet that has started admits all pods of its node, the oldest first, whether they run already or not. It has
 * not measured any pressure by then. Source: pkg/kubelet/kubelet.go (HandlePodAdditions)
 */
export function admitFoundPods(k: Kubelet): void {
  const { state } = k;
  const { informers } = state.client;
  if (!state.isAdmissionDue || !state.ready || !informers.pods?.synced || !informers.node?.synced) return;
  state.isAdmissionDue = undefined;
  const found = [...state.pods.values()].filter(({ isStatic, stage }) => !isStatic && stage === 'sync');
  if (found.length === 0) return;
  if (!isRestoring(k)) {
    const node = storedNode(k) ?? initialNode(k);
    const createdAt = ({ pod }: PodWorker): number => timeOf(pod.metadata.creationTimestamp) ?? 0;
    for (const worker of found) release(k, worker);
    for (const worker of found.toSorted((one, other) => createdAt(one) - createdAt(other)))
      admit(k, worker, admitOrPreempt(k, worker.pod, node));
  }
  for (const { uid } of found) {
    const worker = state.pods.get(uid);
    if (worker?.stage === 'sync' && worker.syncedAt === 0) syncSoon(k, uid);
  }
}

function watchDeadline(k: Kubelet, { uid, pod, status }: PodWorker): void {
  const seconds = pod.spec.activeDeadlineSeconds;
  if (seconds === undefined) return;
  const startedAt = timeOf(status.startTime) ?? k.env.wallNow;
  after(k, `deadline/${uid}`, Math.max(0, startedAt + seconds * 1000 - k.env.wallNow));
}

function reject(k: Kubelet, worker: PodWorker, { reason, message }: Verdict): void {
  const { pod, sandbox, task } = worker;
  podEvent(k, pod, 'Warning', reason, message);
  const hasBegun = sandbox !== null || task !== null;
  const rejected = update(k, worker, { stage: hasBegun ? 'sync' : 'terminated', rejected: true, finished: true });
  const observedGeneration = pod.metadata.generation;
  const failed = setStatus(k, rejected, {
    ...withoutContainers(worker.status, toRFC3339(k.env.wallNow)),
    phase: 'Failed',
    reason,
    message: `Pod was rejected: ${message}`,
    ...(observedGeneration && { observedGeneration }),
    qosClass: qosClass(pod),
  });
  // Upstream's housekeeping kills what runs without an admitted pod, and gives it one second.
  if (hasBegun) beginTermination(k, failed, 1);
}

/** The status of a rejected pod says nothing of its containers, even if they have run. */
function withoutContainers(status: PodStatus, now: string): PodStatus {
  if (status.containerStatuses === undefined) return status;
  const conditions = status.conditions?.map((condition) =>
    condition.type === 'Ready' || condition.type === 'ContainersReady'
      ? { type: condition.type, status: 'False', reason: 'PodFailed', lastTransitionTime: now }
      : condition,
  );
  const { startTime, hostIP, hostIPs } = status;
  return { conditions, startTime, hostIP, hostIPs };
}

/** The API server's object has changed. A change of the status alone is no work for the worker. */
export function updatePod(k: Kubelet, worker: PodWorker, pod: Pod): void {
  const old = worker.pod;
  const next = observeStored(k, update(k, worker, desiredResources(worker, pod)), pod);
  const { deletionTimestamp, deletionGracePeriodSeconds, generation, labels, annotations } = pod.metadata;
  if (deletionTimestamp !== undefined && worker.stage !== 'terminated') {
    const isNew = old.metadata.deletionTimestamp === undefined;
    if (isNew || deletionGracePeriodSeconds !== old.metadata.deletionGracePeriodSeconds) {
      beginTermination(k, next, deletionGracePeriodSeconds);
      return;
    }
  }
  if (worker.stage === 'sync' && pod.spec.activeDeadlineSeconds !== old.spec.activeDeadlineSeconds)
    watchDeadline(k, next);
  publish(k, next);
  const isSame =
    generation === old.metadata.generation &&
    deepEqual(labels, old.metadata.labels) &&
    deepEqual(annotations, old.metadata.annotations) &&
    (pod.spec?.readinessGates === undefined || deepEqual(pod.status?.conditions, old.status?.conditions));
  if (isSame || worker.stage !== 'sync') return;
  syncSoon(k, worker.uid);
  refreshSoon(k, next);
}

/** The object is gone from the API server: what still runs has to end. */
export function deletePod(k: Kubelet, worker: PodWorker): void {
  const gone = update(k, worker, { gone: true });
  if (worker.stage === 'terminated') removeWorker(k, gone);
  else beginTermination(k, gone, worker.pod.metadata.deletionGracePeriodSeconds);
}

function runWorker(k: Kubelet, worker: PodWorker): void {
  if (worker.stage === 'sync') syncPod(k, worker);
  else if (worker.stage === 'terminating') syncTerminating(k, worker);
  else syncTerminated(k, worker);
}

export const podWork: PodWork = { sync: runWorker, proceed: goOn };

/** A relist: every pod to which something happened is synced. */
export function relist(k: Kubelet): void {
  const { due, pods } = k.state;
  const asked = [...due.entries()];
  due.clear();
  for (const [uid, cause] of asked) {
    const worker = pods.get(uid);
    if (worker === undefined) continue;
    k.cause = cause;
    if (worker.task === null) runWorker(k, worker);
    else update(k, worker, { again: true });
  }
}

/** One of the pod's timers: `retry`, `deadline`, `mount`, `volume`. */
export function workerTimer(k: Kubelet, name: string, uid: string): void {
  const worker = k.state.pods.get(uid);
  if (worker === undefined) return;
  if (name !== 'deadline') syncSoon(k, uid);
  else if (worker.stage === 'sync') endByVerdict(k, worker, DEADLINE, undefined);
}

const DEADLINE: Verdict = {
  reason: 'DeadlineExceeded',
  message: 'Pod was active on the node longer than the specified deadline',
};

/** The kubelet ends a pod by its own decision; the object stays, with phase Failed. */
export function endByVerdict(k: Kubelet, worker: PodWorker, verdict: Verdict, graceSeconds: number | undefined): void {
  const type = verdict.disruption || verdict.reason === EVICTED ? 'Warning' : 'Normal';
  podEvent(k, worker.pod, type, verdict.reason, verdict.message);
  beginTermination(k, update(k, worker, { verdict }), graceSeconds);
}
