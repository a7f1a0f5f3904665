import type { Pod } from '../../../model/api/generated/types.ts';
import { EVENT_TAG } from '../../api/client/events.ts';
import { type Call, call } from '../../api/client/index.ts';
import { isDeferred } from '../../api/client/shortcuts.ts';
import { patchingStatus } from '../../api/client/writes.ts';
import { toRFC3339 } from '../../api/time.ts';
import type { Effect, Env } from '../../kernel/types.ts';
import { eventCall, type PodEvent } from './event-series.ts';
import type { QueuedPod } from './queue.ts';
import type { SchedulerState } from './state.ts';

/** One step of a scheduler: its state, the time, and where its effects go. */
export interface Turn {
  readonly state: SchedulerState;
  readonly env: Env;
  readonly effects: Effect[];
}

/** Nobody acts on the answers that have it. */
export const STATUS_TAG = 'status';

/** Calls the API server within the scheduler's rate limit. */
export function ask({ state, env, effects }: Turn, what: Call, tag: unknown, cause: number): void {
  effects.push(...call(state.client, env, what, tag, { limiter: state.core.head.limiter, cause, periodic: false }));
}

/** Tells of a failed attempt: an Event, and the PodScheduled condition and the nominated node where they say something new. */
export function reportFailure(turn: Turn, { key, pod, cause }: QueuedPod, reason: string, message: string): void {
  record(turn, failed(pod, message), cause);
  const conditions = pod.status?.conditions ?? [];
  const old = conditions.find(({ type }) => type === 'PodScheduled');
  const nominated = turn.state.core.cache.nominations.get(key)?.node;
  const isNominatedAnew = nominated !== pod.status?.nominatedNodeName;
  if (old?.status === 'False' && old.reason === reason && old.message === message && !isNominatedAnew) return;
  const condition = {
    type: 'PodScheduled',
    status: 'False',
    reason,
    message,
    lastProbeTime: null,
    lastTransitionTime: old?.status === 'False' ? old.lastTransitionTime : toRFC3339(turn.env.wallNow),
    observedGeneration: pod.metadata.generation,
  };
  const types = conditions.map(({ type }) => ({ type }));
  const order = old === undefined ? [...types, { type: 'PodScheduled' }] : types;
  const status = {
    '$setElementOrder/conditions': order,
    conditions: [condition],
    ...(isNominatedAnew && { nominatedNodeName: nominated ?? null }),
  };
  ask(turn, patchingStatus(pod, status), STATUS_TAG, cause);
}

/** The FailedScheduling event of a pod. */
export function failed(pod: Pod, note: string): PodEvent {
  return { pod, type: 'Warning', reason: 'FailedScheduling', action: 'Scheduling', note };
}

/** Sends an event, or counts it in its series. */
export function record({ state, env, effects }: Turn, event: PodEvent, cause: number): void {
  const { recorder, eventLimiter: limiter } = state.core.head;
  const what = eventCall(recorder, event, env.wallNow, (occurrence) =>
    isDeferred(state.client, env, occurrence, cause),
  );
  if (what !== undefined)
    effects.push(...call(state.client, env, what, EVENT_TAG, { limiter, cause, periodic: false }));
}
