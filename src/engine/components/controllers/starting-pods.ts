/**
 * In a busy cluster, controllers hear of a pod once it has started, instead of three times on its way there. To them it
 * looks as after a new list. This applies only while its controller is waiting for its rate limit (docs/decisions/0007).
 */
import type { Pod } from '../../../model/api/generated/types.ts';
import { controllerOf } from '../../../model/api/object.ts';
import { applyChange, objectKey } from '../../api/client/informer.ts';
import { isThrottled } from '../../api/client/limiter.ts';
import type { WatchEvent } from '../../api/client/messages.ts';
import type { Delta, InformerState } from '../../api/client/state.ts';
import { claimKeysOf } from '../../api/volume-matching.ts';
import type { Env } from '../../kernel/types.ts';
import type { ControllerManager, StartingPod } from './state.ts';

export const STARTING_TIMER = 'starting-pods';
/** How often the pods that have started are handed to the controllers. */
export const STARTING_PERIOD_MS = 1000;
const LONGEST_WAIT_MS = 5000;

/** The controllers with expectations: they do not take a pod that is not in the store for a missing one. */
const CREATORS = new Map([
  ['ReplicaSet', 'replicaset-controller'],
  ['DaemonSet', 'daemon-set-controller'],
  ['Job', 'job-controller'],
]);

/** Whether a watch event about a pod is held back. Before a held pod's deletion, its addition goes into `deltas`. */
export function holdBack(state: ControllerManager, { type, object }: WatchEvent, env: Env, deltas: Delta[]): boolean {
  const pod = object as Pod;
  const key = objectKey(pod);
  const held = state.starting.get(key);
  if (held === undefined) {
    if (type !== 'ADDED' || !mayWait(state, pod, env) || isNeededAtOnce(state, pod)) return false;
  } else if (type === 'DELETED' || pod.metadata.deletionTimestamp !== undefined) {
    deltas.push(release(state, held));
    return false;
  }
  state.starting.set(key, { pod, since: held?.since ?? env.now, cause: env.messageId });
  return true;
}

/** Whether a held pod may wait for another period. */
export const keepsWaiting = (state: ControllerManager, { pod, since }: StartingPod, env: Env): boolean =>
  env.now - since < LONGEST_WAIT_MS && mayWait(state, pod, env);

/** Puts a held pod into the store. */
export function release({ starting, client }: ControllerManager, { pod }: StartingPod): Delta {
  starting.delete(objectKey(pod));
  return applyChange('pods', client.informers.pods as InformerState, false, pod) as Delta;
}

/** Whether controllers have to know all pods before they act on a change: a deletion, a new spec or a quota. */
export function needsAllPods({ informer, type, object: { metadata }, old }: Delta): boolean {
  if (informer === 'pods' || informer === 'endpointslices') return false;
  if (informer === 'resourcequotas' || type === 'delete' || metadata.deletionTimestamp !== undefined) return true;
  return metadata.generation !== old?.metadata.generation;
}

function mayWait({ controllers }: ControllerManager, pod: Pod, { backlog, now }: Env): boolean {
  const creator = controllers[CREATORS.get(controllerOf(pod)?.kind ?? '') ?? ''];
  if (creator === undefined || !isThrottled(creator.limiter, now)) return false;
  return pod.status?.phase === 'Pending' && backlog?.isBusy === true;
}

/** A pod with claims cannot start without the controllers of volumes, and a quota's status must count every pod. */
function isNeededAtOnce({ client: { informers } }: ControllerManager, pod: Pod): boolean {
  const quotas = informers.resourcequotas?.objects.keysBy('namespace', pod.metadata.namespace ?? '');
  return !!quotas?.size || claimKeysOf(pod).length > 0;
}
