import type { Job, Pod } from '../../../../model/api/generated/types.ts';
import { controllerOf, isBeingDeleted, type KubernetesObject } from '../../../../model/api/object.ts';
import { hasEnded } from '../../../../model/pods/pod-status.ts';
import { objectKey } from '../../../api/client/informer.ts';
import type { Delta } from '../../../api/client/state.ts';
import { endOf } from '../../../api/jobs.ts';
import { observeOwner, observePod } from '../claims.ts';
import { type Controller, type ControllerContext, DONE } from '../controller.ts';
import { creationObserved, deletionObserved, forgetExpectations } from '../expectations.ts';
import { JOB } from '../on-demand.ts';
import { isTracked, releaseCall, uidOf } from './pods.ts';
import { isOurs, proceed, type Round, reconcile } from './reconcile.ts';
import { createState, type JobState } from './state.ts';

/** Changes of a Job's pods gather for so long (SyncJobBatchPeriod). */
const BATCH_MS = 1000;
const ORPHAN = 'orphan|';

/**
 * Runs the pods of Jobs and counts how they end. Keys are Jobs, and `orphan|<pod>` for a pod that keeps its finalizer though
 * no Job will count it. Source: pkg/controller/job/job_controller.go
 */
export const jobController: Controller<JobState> = {
  ...JOB,
  awaitsWrites: { Pod: 'pods', Job: 'jobs' },
  workers: 5,
  logsFailures: (_key, error) => ['job_controller.go:659', `syncing job: ${error}`],
  backoff: [1000, 60_000],
  create: createState,
  observe: (state, delta, context) => (delta.informer === 'pods' ? takePod : takeJob)(state, delta, context),
  sync(state, key, context) {
    if (!key.startsWith(ORPHAN)) return reconcile(state, key, context);
    const pod = context.store<Pod>('pods').get(key.slice(ORPHAN.length));
    return pod && isOrphan(pod, context) ? { calls: [releaseCall(pod)] } : DONE;
  },
  resume: (state, key, progress, answers, context) =>
    proceed(state, key, progress as unknown as Round, answers, context),
  timer(state, name, context) {
    const key = name.slice(name.indexOf('/') + 1);
    if (name.startsWith('batch/')) state.batched.delete(key);
    context.enqueue(key);
  },
};

function takeJob(state: JobState, delta: Delta, context: ControllerContext): void {
  const { object, old, type } = delta;
  const key = objectKey(object);
  const isReplaced = old !== undefined && uidOf(old) !== uidOf(object);
  observeOwner(state.claims, delta, context.store('pods'));
  if (isReplaced) forget(state, old, context);
  if (type === 'delete' || endOf(object as Job)) forget(state, object, context);
  else if (!isReplaced && old?.metadata.generation === object.metadata.generation) lookSoon(state, key, context);
  else context.enqueue(key);
}

function forget(state: JobState, job: KubernetesObject, context: ControllerContext): void {
  const key = objectKey(job);
  forgetExpectations(state.expectations, key);
  state.failures.delete(uidOf(job));
  context.cancelTimer(`deadline/${key}`);
  context.cancelTimer(`wait/${key}`);
  for (const pod of state.open.keysBy('job', uidOf(job))) context.enqueue(ORPHAN + pod);
}

function takePod(state: JobState, delta: Delta, context: ControllerContext): void {
  const pod = delta.object as Pod;
  const key = objectKey(pod);
  const isGone = delta.type === 'delete';
  for (const adopter of observePod(state.claims, delta)) lookSoon(state, adopter, context);
  if (!isGone && controllerOf(pod)?.kind === 'Job' && (isTracked(pod) || !hasEnded(pod))) state.open.set(key, pod);
  else state.open.delete(key);
  if (isGone || !isTracked(pod)) state.released.delete(uidOf(pod));
  if (isGone || isBeingDeleted(pod)) deletionObserved(state.expectations, key);
  if (!isGone && isOrphan(pod, context)) context.enqueue(ORPHAN + key);
  const job = jobOf(pod, context) ?? (delta.old && jobOf(delta.old, context));
  if (job === undefined || endOf(job)) return;
  if (delta.type === 'add') creationObserved(state.expectations, objectKey(job));
  lookSoon(state, objectKey(job), context);
}

function jobOf(pod: KubernetesObject, context: ControllerContext): Job | undefined {
  const owner = controllerOf(pod);
  const job =
    owner?.kind === 'Job' ? context.store<Job>('jobs').get(`${pod.metadata.namespace}/${owner.name}`) : undefined;
  return job?.metadata.uid === owner?.uid ? job : undefined;
}

function isOrphan(pod: Pod, context: ControllerContext): boolean {
  if (!isTracked(pod) || (controllerOf(pod)?.kind ?? 'Job') !== 'Job') return false;
  const job = jobOf(pod, context);
  return job === undefined || (isOurs(job) && endOf(job) !== undefined);
}

function lookSoon(state: JobState, key: string, context: ControllerContext): void {
  if (state.batched.has(key)) return;
  state.batched.set(key, true);
  context.setTimer(`batch/${key}`, BATCH_MS, { periodic: false });
}
