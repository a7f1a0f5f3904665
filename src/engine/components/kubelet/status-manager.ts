import type { Pod, PodStatus } from '../../../model/api/generated/types.ts';
import type { Answer } from '../../api/client/index.ts';
import { deepEqual } from '../../api/share.ts';
import { toRFC3339 } from '../../api/time.ts';
import { keepOrMake } from './conditions.ts';
import { holdsStatus } from './copied-pods.ts';
import { after, ask, EMPTY_STATUS, type Kubelet, PATCH_TYPE, pathOf, update } from './kubelet.ts';
import { probeResults } from './probe-results.ts';
import type { PodWorker } from './state.ts';
import { finalStatus, podStatus } from './status.ts';
import { statusPatch } from './status-patch.ts';

/** What could not be sent is tried again with the full batch. Source: pkg/kubelet/status/status_manager.go */
const BATCH_MS = 10_000;

/** Computes the pod's status and has it published. */
export function refreshStatus(k: Kubelet, worker: PodWorker): PodWorker {
  return setStatus(k, worker, worker.rejected ? worker.status : statusNow(k, worker));
}

const statusNow = ({ state, env }: Kubelet, worker: PodWorker): PodStatus =>
  podStatus(worker, probeResults(state, worker.uid), state.config.internalIP, env);

/** Changes this one condition. The pod's address follows with the next sync. Source: kubelet.go (OnPodSandboxReady) */
export function reportSandboxReady(k: Kubelet, worker: PodWorker): PodWorker {
  const { status, pod } = worker;
  const old = status.conditions ?? [];
  const type = 'PodReadyToStartContainers';
  const ready = keepOrMake({ type, status: 'True' }, old, pod.metadata.generation, toRFC3339(k.env.wallNow));
  return setStatus(k, worker, { ...status, conditions: old.map((one) => (one.type === type ? ready : one)) });
}

/** The status of a pod that has ended: nothing more will be said of it. */
export function finishStatus(k: Kubelet, worker: PodWorker): PodWorker {
  return setStatus(k, worker, finalStatus(worker.pod, statusNow(k, worker)));
}

export function setStatus(k: Kubelet, worker: PodWorker, status: PodStatus): PodWorker {
  return publish(k, deepEqual(status, worker.status) ? worker : update(k, worker, { status, changedBy: k.cause }));
}

/** Sends what differs from what the API server has, one PATCH at a time; deletes the object of a pod that is done. */
export function publish(k: Kubelet, worker: PodWorker): PodWorker {
  if (worker.publishing || worker.gone) return worker;
  if (holdsStatus(k, worker)) {
    retryLater(k, worker.uid);
    return worker;
  }
  const target = worker.isStatic ? (k.state.mirrors.get(worker.key) as Pod | undefined) : worker.pod;
  if (target === undefined || worker.base === null) return worker;
  const status = statusPatch(worker.base, publishable(worker, worker.base));
  if (status === undefined) return finishDeletion(k, worker, target);
  const body = { metadata: { uid: target.metadata.uid }, status };
  const path = `${pathOf(target)}/status`;
  ask(
    k,
    { method: 'PATCH', path, contentType: PATCH_TYPE, body },
    { to: 'status', uid: worker.uid, version: worker.baseVersion },
    worker.changedBy || k.cause,
  );
  return update(k, worker, { publishing: true, changedBy: 0 });
}

const hasEnded = ({ phase }: PodStatus): boolean => phase === 'Succeeded' || phase === 'Failed';

/**
 * A pod keeps its old phase until its sandbox has stopped. The scheduler gives away the place of a pod that has ended,
 * and the kubelet would reject the next pod while this one still has it. Source: status_manager.go (mergePodStatus)
 */
function publishable({ stage, status, rejected }: PodWorker, base: PodStatus): PodStatus {
  if (stage === 'terminated' || rejected || !hasEnded(status) || hasEnded(base)) return status;
  const conditions = status.conditions?.filter(({ type }) => type !== 'DisruptionTarget');
  return { ...status, phase: base.phase, reason: base.reason, message: base.message, conditions };
}

function finishDeletion(k: Kubelet, worker: PodWorker, pod: Pod): PodWorker {
  if (!worker.finished || worker.deleting || worker.isStatic) return worker;
  if (pod.metadata.deletionTimestamp === undefined) return worker;
  const body = {
    apiVersion: 'v1',
    kind: 'DeleteOptions',
    gracePeriodSeconds: 0,
    preconditions: { uid: pod.metadata.uid },
  };
  ask(k, { method: 'DELETE', path: pathOf(pod), body }, { to: 'delete', uid: worker.uid });
  return update(k, worker, { deleting: true });
}

/** Takes the API server's object as what is published, if it is newer than the last one. */
export function observeStored(k: Kubelet, worker: PodWorker, stored: Pod): PodWorker {
  const version = Number(stored.metadata.resourceVersion);
  if (worker.base !== null && version <= worker.baseVersion) return worker;
  return update(k, worker, { base: stored.status ?? EMPTY_STATUS, baseVersion: version });
}

export function statusAnswered(k: Kubelet, uid: string, answer: Answer): void {
  const worker = k.state.pods.get(uid);
  if (worker === undefined) return;
  const stored = answer.body as Pod;
  const sent = update(k, worker, { publishing: false });
  if (answer.status === 200) {
    publish(k, observeStored(k, sent, stored));
  } else if (answer.status !== 404) {
    retryLater(k, uid);
  }
}

/** It could not be sent. */
export function retryLater(k: Kubelet, uid: string): void {
  if (k.state.unpublished.size === 0) after(k, 'status-batch', BATCH_MS, true);
  k.state.unpublished.set(uid, true);
}

export function publishBatch(k: Kubelet): void {
  const uids = [...k.state.unpublished.keys()];
  k.state.unpublished.clear();
  for (const uid of uids) {
    const worker = k.state.pods.get(uid);
    if (worker) publish(k, worker);
  }
}
