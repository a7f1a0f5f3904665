import { hasFeature } from '../../../model/versions/features.ts';
import { after, type Kubelet, relistAfter, syncAtRelist, update } from './kubelet.ts';
import type { PodWorker, SyncPlan } from './state.ts';

/** A failed sync is tried again after this. Source: pkg/kubelet/kubelet.go (backOffPeriod) */
export const RETRY_MS = 10_000;
/** A pod in back-off is looked at when it ends, and at least this often. */
const MAX_WAIT_MS = 60_000;

/**
 * A real kubelet waits up to half as long again, by chance. Here the share is fixed, so that replicas which fail alike stay
 * in step and are one sentence of a story: the mean for a back-off, and one that was recorded for a failed sync.
 * Source: pkg/kubelet/pod_workers.go (completeWork)
 */
const BACK_OFF_JITTER = 1.25;
const RETRY_JITTER = 1.15;

/** An estimate of the calls to the runtime with which one pod is relisted. Source: pkg/kubelet/pleg/generic.go */
const POD_RELIST_MS = 10;

export const NO_PLAN: SyncPlan = {
  createSandbox: false,
  attempt: 0,
  start: [],
  failed: false,
  backOffUntil: 0,
  started: false,
  running: [],
};

/**
 * Runs the pod's worker, or has it run again when it is busy. A worker that has run waits for the relist after, because
 * only that shows what it did. Source: pkg/kubelet/pod_workers.go (podWorkerLoop)
 */
export function syncSoon(k: Kubelet, uid: string): void {
  const worker = k.state.pods.get(uid);
  if (worker === undefined || !k.state.ready) return;
  if (worker.task !== null) {
    if (!worker.again) update(k, worker, { again: true });
  } else if (worker.endedAt !== -1 && relistAfter(k, worker.endedAt) > k.env.now) {
    syncAtRelist(k, uid);
  } else {
    k.state.due.delete(uid);
    k.work.sync(k, worker);
  }
}

/** The next thing of the plan: the sandbox, then one container after the other. */
export const proceed = (k: Kubelet, worker: PodWorker): void => k.work.proceed(k, worker);

/** Marks the sync as failed: it is tried again. */
export function fail(k: Kubelet, worker: PodWorker): PodWorker {
  return update(k, worker, { plan: { ...(worker.plan ?? NO_PLAN), failed: true } });
}

/** The sync has ended; decides when the next one comes. */
export function endSync(k: Kubelet, worker: PodWorker): void {
  const { env } = k;
  const { uid, again } = worker;
  const { started, failed, backOffUntil } = worker.plan ?? NO_PLAN;
  const ended = update(k, worker, { task: null, plan: null, again: false, endedAt: env.now });
  if (ended.stage !== 'sync') {
    // A pod that is to end does not wait for the relist that would show what its last sync did.
    syncSoon(k, update(k, ended, { endedAt: -1 }).uid);
    return;
  }
  if (started && !failed && backOffUntil === 0 && hasFeature(env.version, 'PLEGOnDemandRelist')) {
    after(k, `relist/${uid}`, POD_RELIST_MS);
    return;
  }
  if (started || again) {
    syncAtRelist(k, uid);
    return;
  }
  if (backOffUntil !== 0)
    after(k, `retry/${uid}`, Math.max(0, Math.min(backOffUntil - env.now, MAX_WAIT_MS)) * BACK_OFF_JITTER);
  else if (failed) after(k, `retry/${uid}`, RETRY_MS * RETRY_JITTER);
}
