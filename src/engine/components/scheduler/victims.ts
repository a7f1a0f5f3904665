import type { Pod } from '../../../model/api/generated/types.ts';
import type { Preemption } from '../../../model/views/scheduler.ts';
import { type Answer, isSuccess } from '../../api/client/messages.ts';
import { deleting, patchingStatus } from '../../api/client/writes.ts';
import { toRFC3339 } from '../../api/time.ts';
import { podKeyOf } from '../../scheduling/cache.ts';
import { PREEMPTED } from './preemption.ts';
import type { QueuedPod } from './queue.ts';
import { ask, record, STATUS_TAG, type Turn } from './report.ts';

/** What comes back with the answers about one victim. */
export interface VictimTag {
  readonly victim: Pod;
  readonly preemptor: Pod;
  readonly node: string;
  readonly isMarked: boolean;
}

/**
 * Holds the node for the pod and marks its victims; pods of lower priority that waited for that node have to look again.
 * Source: pkg/scheduler/framework/preemption/preemption.go (prepareCandidateAsync)
 */
export function removeVictims(
  turn: Turn,
  { key, pod, priority, cause }: QueuedPod,
  { node, victims }: Preemption,
): void {
  const { cache, queue } = turn.state.core;
  for (const [otherKey, other] of cache.nominations) {
    if (other.node !== node || (other.pod.spec.priority ?? 0) >= priority) continue;
    cache.nominations.delete(otherKey);
    queue.retry(otherKey, turn.env.now, cause);
    ask(turn, patchingStatus(other.pod, { nominatedNodeName: null }), STATUS_TAG, cause);
  }
  const staying = victims.map((victim) => cache.placedPod(victim.pod)!).filter(({ isTerminating }) => !isTerminating);
  cache.nominations.set(key, { pod, node, deleting: staying.length });
  for (const { pod: victim } of staying) {
    const condition = {
      type: 'DisruptionTarget',
      status: 'True',
      reason: PREEMPTED,
      message: `${pod.spec.schedulerName}: preempting to accommodate a higher priority pod`,
      lastTransitionTime: toRFC3339(turn.env.wallNow),
      observedGeneration: victim.metadata.generation,
    };
    const tag: VictimTag = { victim, preemptor: pod, node, isMarked: false };
    ask(turn, patchingStatus(victim, { conditions: [condition] }), tag, cause);
  }
}

/** A marked victim is deleted, with its own grace period and past any budget; after a failure the preemptor tries anew. */
export function victimAnswered(turn: Turn, tag: VictimTag, answer: Answer): void {
  const { victim, preemptor, node } = tag;
  if (isSuccess(answer) && !tag.isMarked) {
    ask(turn, deleting(victim), { ...tag, isMarked: true }, answer.cause);
    return;
  }
  const { cache, queue } = turn.state.core;
  const key = podKeyOf(preemptor);
  const nomination = cache.nominations.get(key);
  if (nomination) cache.nominations.set(key, { ...nomination, deleting: nomination.deleting - 1 });
  if (!isSuccess(answer)) {
    queue.retry(key, turn.env.now, answer.cause);
    return;
  }
  const note = `Preempted by pod ${preemptor.metadata.uid} on node ${node}`;
  record(
    turn,
    { pod: victim, related: preemptor, type: 'Normal', reason: 'Preempted', action: 'Preempting', note },
    answer.cause,
  );
}
