/** What a kubelet leaves out while pods start in a busy cluster that nobody looks at (docs/decisions/0007). */

import type { Container, ContainerStatus, PodCondition, PodStatus } from '../../../../model/api/generated/types.ts';
import { extended, mapped } from '../../../api/share.ts';
import { toRFC3339 } from '../../../api/time.ts';
import { after, type Kubelet, update } from '../kubelet.ts';
import { type ProbeType, probeResult } from '../probe-results.ts';
import { initContainersOf, isSidecar } from '../resources.ts';
import type { PodWorker, Run } from '../state.ts';
import { PLAIN_FIELDS } from '../status.ts';

const HELD_MS = 5_000;

const mayHold = ({ env }: Kubelet, { stage, base, observedAt }: PodWorker): boolean =>
  env.now - observedAt < HELD_MS &&
  base !== null &&
  base.startTime === undefined &&
  stage === 'sync' &&
  env.backlog?.holdsStatuses === true;

/** Holds back the status of a new pod until it is ready or in trouble, so that one write replaces up to five. */
export function holdsStatus(k: Kubelet, worker: PodWorker): boolean {
  const { env, state } = k;
  const { uid, status, observedAt } = worker;
  if (!mayHold(k, worker)) return false;
  const { phase, containerStatuses = [], initContainerStatuses = [] } = status;
  if (phase !== 'Pending' && (phase !== 'Running' || containerStatuses.every(({ ready }) => ready))) return false;
  if (containerStatuses.some(hasEnded) || initContainerStatuses.some((one) => hasEnded(one) && !one.ready))
    return false;
  if (state.unpublished.size === 0) after(k, 'status-batch', observedAt + HELD_MS - env.now);
  state.unpublished.set(uid, true);
  return true;
}

const hasEnded = ({ state, lastState }: ContainerStatus): boolean =>
  Boolean(state?.terminated ?? lastState?.terminated);

/** A status that would only be held back is not worked out. Its times are noted, and the worker is returned with them. */
export function skipStatus(k: Kubelet, worker: PodWorker): PodWorker | undefined {
  const { pod, status, sandbox, skipped } = worker;
  if (status.startTime !== undefined || pod.spec.hostNetwork || !mayHold(k, worker) || !isOnItsWay(k, worker))
    return undefined;
  const times = skipped ?? [];
  const reached = sandbox === null ? 1 : isInitialized(k, worker) ? 3 : 2;
  const more = new Array<number>(Math.max(0, reached - times.length)).fill(k.env.wallNow);
  // Further syncs change nothing while the pod waits for its volumes.
  const changedBy = skipped && sandbox === null ? worker.changedBy : k.cause;
  const next = update(k, worker, { skipped: times.concat(more), changedBy });
  holdsStatus(k, next);
  return next;
}

const hasPassed = ({ state }: Kubelet, { uid, runs }: PodWorker, { name }: Container, type: ProbeType): boolean =>
  probeResult(state, uid, name, type, runs[name]?.id) === 'success';

const isStarted = (k: Kubelet, worker: PodWorker, one: Container): boolean =>
  worker.runs[one.name]?.state === 'RUNNING' && (!one.startupProbe || hasPassed(k, worker, one, 'startup'));

const isInitialized = (k: Kubelet, worker: PodWorker): boolean =>
  initContainersOf(worker.pod).every((one) =>
    isSidecar(one) ? isStarted(k, worker, one) : worker.runs[one.name]?.state === 'EXITED',
  );

/** Whether nothing has gone wrong, and a container is not ready yet. */
function isOnItsWay(k: Kubelet, worker: PodWorker): boolean {
  const { pod, runs, reasons, verdict, resize } = worker;
  for (const _ in reasons) return false;
  for (const name in runs) {
    const { state, exitCode, attempt } = runs[name] as Run;
    const isDone = exitCode === 0 && initContainersOf(pod).some((one) => one.name === name && !isSidecar(one));
    if (attempt > 0 || (state === 'EXITED' && !isDone)) return false;
  }
  const isReady = (one: Container): boolean =>
    isStarted(k, worker, one) && (!one.readinessProbe || hasPassed(k, worker, one, 'readiness'));
  return !verdict && !resize && !pod.spec.containers.every(isReady);
}

/** The first status that is worked out, with the times that the skipped ones would have left in it. */
export function withSkippedTimes(status: PodStatus, { pod, skipped }: PodWorker): PodStatus {
  if (skipped === null) return status;
  const [came, networked, initialized] = skipped;
  const timeOf = ({ type, status: holds }: PodCondition): number | undefined => {
    if (type === 'PodReadyToStartContainers') return holds === 'True' ? networked : came;
    if (type === 'Initialized') return holds === 'True' && pod.spec.initContainers ? initialized : came;
    return holds === 'False' && (type === 'Ready' || type === 'ContainersReady') ? came : undefined;
  };
  const conditions = mapped(status.conditions ?? [], (one) => {
    const time = timeOf(one);
    return time === undefined ? one : extended(one, { lastTransitionTime: toRFC3339(time) });
  });
  return extended(status, { startTime: toRFC3339(came as number), conditions });
}

const MERGED = [...PLAIN_FIELDS, 'hostIPs', 'podIP', 'podIPs'] as const;

/** The first status of a pod that has only been scheduled has nothing to merge with. The server may store it as it is. */
export function firstStatusOf({ env }: Kubelet, { stage, status, base, baseVersion: version }: PodWorker) {
  const [scheduled, other] = base?.conditions ?? [];
  if (stage !== 'sync' || base?.startTime || status.startTime === undefined || !env.backlog?.isBusy) return undefined;
  const isScheduled = scheduled?.type === 'PodScheduled' && !other && Object.keys(base ?? {}).length === 3;
  if (!isScheduled || (status.phase !== 'Running' && status.phase !== 'Pending')) return undefined;
  // Its fields get the order that merging would give them.
  const merged = extended(base as Record<string, unknown>, {});
  for (const field of MERGED) if (status[field] !== undefined) merged[field] = status[field];
  const conditions = status.conditions ?? [];
  merged.conditions = mapped(conditions, (one) => (one.type === scheduled.type ? extended(scheduled, one) : one));
  const order = mapped(conditions, ({ type }) => ({ type }));
  return { status: merged, version, patch: extended(status, { '$setElementOrder/conditions': order }) };
}

/** A pod that waits for a ConfigMap or a Secret has no files yet, so they need not be written again when it comes. */
export const skipsRefresh = ({ env }: Kubelet, { sandbox, task }: PodWorker): boolean =>
  sandbox === null && task?.at === 'objects' && env.backlog?.isBusy === true;
