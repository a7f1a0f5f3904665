import type { Node, Pod, PodDisruptionBudget } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { LARGE } from '../../../model/runs/sizes.ts';
import { EVENT_TAG } from '../../api/client/events.ts';
import { hasSynced, receive, startInformers } from '../../api/client/index.ts';
import {
  electionAnswer,
  electionTimer,
  isElectionAnswer,
  isElectionTimer,
  releaseElection,
  startElection,
} from '../../api/client/leader-election.ts';
import { tryAccept } from '../../api/client/limiter.ts';
import { klog } from '../../api/client/log-lines.ts';
import type { Answer } from '../../api/client/messages.ts';
import { choose } from '../../kernel/choices.ts';
import { type Body, type Effect, type Env, type Step, timer } from '../../kernel/types.ts';
import type { Workload } from '../../scheduling/workloads.ts';
import { type BindTag, bind, bindingAnswered, CLAIMS_TIMER, followClaims, giveUpClaims } from './bind.ts';
import type { SchedulerCore, Stores } from './core.ts';
import { type Attempt, schedule } from './cycle.ts';
import { beginWatching, neededFor } from './late-informers.ts';
import { dropNomination, observe } from './observe.ts';
import type { QueuedPod } from './queue.ts';
import { failed, record, reportFailure, STATUS_TAG, type Turn } from './report.ts';
import type { SchedulerState } from './state.ts';
import { removeVictims, type VictimTag, victimAnswered } from './victims.ts';

/** What one cycle takes; real ones take from a fraction of a millisecond to a few. */
const CYCLE_MS = 1;
const FLUSH_MS = 1000;
const LEFTOVER_MS = 30_000;

/**
 * kube-scheduler: takes one waiting pod at a time, looks for the best node, counts the pod there at once and tells the
 * API server. Only the holder of the Lease does; the others keep their caches warm.
 * Source: cmd/kube-scheduler/app/server.go and pkg/scheduler/schedule_one.go
 */
export const step: Step<SchedulerState, Body> = (state, message, env) => {
  const { body } = message;
  const { core } = state;
  core.restore(() => storesOf(state));
  if (body.type === 'start') {
    return [...startInformers(state.client, env), ...startElection(state.election, state.client, env)];
  }
  if (body.type === 'terminate') return releaseElection(state.election, state.client, env);
  const effects: Effect[] = [];
  const turn: Turn = { state, env, effects };
  const received = receive(state.client, message, env);
  if (received) {
    effects.push(...received.effects);
    const moment = { now: env.now, cause: message.id };
    for (const delta of received.deltas) {
      observe(core, delta, moment);
      followClaims(turn, delta);
      if (delta.informer === 'pods' && (delta.object as Pod).spec.resourceClaims)
        beginWatching(turn, ['resourceclaims']);
    }
    for (const answer of received.answers) takeAnswer(turn, answer);
  } else if (body.type === 'timer') {
    fire(turn, body.key);
  }
  const { head } = core;
  if (!head.isSynced) head.isSynced = hasSynced(state.client);
  if (head.isSynced && state.election.leading) setTimers(core, env, effects);
  return effects;
};

function fire(turn: Turn, key: string): void {
  const { state, env, effects } = turn;
  const { core } = state;
  const { timers } = core.head;
  if (isElectionTimer(key)) {
    const { change, effects: more } = electionTimer(state.election, state.client, env);
    effects.push(...more);
    // A leader that lost its Lease ends itself; the kubelet starts it anew.
    if (change === 'stopped')
      effects.push(klog('Error', 'server.go:329', 'Leaderelection lost'), { effect: 'exit', exitCode: 1 });
  } else if (key === 'cycle') {
    timers.cycle = false;
    if (state.election.leading && core.queue.hasReady()) runCycle(turn);
  } else if (key === 'flush') {
    timers.flush = false;
    core.queue.flushBackoff(env.now);
  } else if (key === 'leftover') {
    timers.leftover = false;
    core.queue.flushLeftover(env.now, env.messageId);
  } else if (key.startsWith(CLAIMS_TIMER)) {
    giveUpClaims(turn, key.slice(CLAIMS_TIMER.length), 'binding volumes: context deadline exceeded');
  }
}

/** Sets the timers that the queue has need of: an idle scheduler has none. */
function setTimers({ queue, cache, head: { timers } }: SchedulerCore, env: Env, effects: Effect[]): void {
  const { backoff, errorBackoff, unschedulable } = queue.counts();
  if (!timers.cycle && queue.hasReady()) {
    timers.cycle = true;
    effects.push(timer('cycle', CYCLE_MS, { periodic: false, cause: queue.peek()?.cause }));
  }
  if (!timers.flush && backoff + errorBackoff > 0) {
    timers.flush = true;
    // Without nodes nothing will come of it, for as long as there are none.
    const periodic = cache.nodeCount === 0;
    effects.push(timer('flush', FLUSH_MS - (env.now % FLUSH_MS), { periodic }));
  }
  if (!timers.leftover && unschedulable > 0) {
    timers.leftover = true;
    effects.push(timer('leftover', LEFTOVER_MS - (env.now % LEFTOVER_MS), { periodic: true }));
  }
}

function runCycle(turn: Turn): void {
  const { env } = turn;
  const { core } = turn.state;
  const { cache, queue, decisions, head } = core;
  const next = queue.peek();
  if (next === undefined || beginWatching(turn, neededFor(next.pod))) return;
  const item = queue.pop() as QueuedPod;
  const { pod, key } = item;
  const profile = core.profileFor(pod);
  if (profile === undefined) return;
  if (pod.metadata.deletionTimestamp !== undefined) {
    record(turn, failed(pod, `skip schedule deleting pod: ${key}`), item.cause);
    return;
  }
  const isDetailed = cache.nodeCount <= LARGE.scoredNodes || tryAccept(head.tableLimiter, env.now);
  const attempt = schedule(
    cache,
    profile,
    pod,
    head.nextStartIndex,
    () => env.random(),
    isDetailed,
    (drawn, isAsGood) => choose(env, `node ${key}`, drawn, isAsGood),
  );
  if (attempt.preemption && beginWatching(turn, ['budgets'])) {
    queue.put(next);
    return;
  }
  const { node, message, table, preemption = decisions.get(key)?.preemption } = attempt;
  head.nextStartIndex = attempt.nextStartIndex;
  const decision = { pod: key, attemptedAt: env.now, node, message, table };
  decisions.record(preemption ? { ...decision, preemption } : decision);
  if (node === undefined) putBack(turn, item, attempt);
  else bind(turn, item, node);
}

function putBack(turn: Turn, item: QueuedPod, { refusedBy, message = '', preemption, nominated }: Attempt): void {
  const { core } = turn.state;
  const { now } = turn.env;
  if (nominated === '') dropNomination(core, item.key, { now, cause: item.cause });
  // Without nodes no plugin had a say, so no event is known that would help: tried again like an error.
  if (refusedBy.length === 0) core.queue.addError(item, now);
  else core.queue.addUnschedulable(item, refusedBy, now);
  if (preemption) removeVictims(turn, item, preemption);
  reportFailure(turn, item, 'Unschedulable', message);
}

function takeAnswer(turn: Turn, answer: Answer): void {
  if (answer.tag === EVENT_TAG || answer.tag === STATUS_TAG) return;
  const { state, env, effects } = turn;
  const tag = answer.tag as BindTag | VictimTag;
  if (isElectionAnswer(answer)) effects.push(...electionAnswer(state.election, state.client, env, answer).effects);
  else if ('victim' in tag) victimAnswered(turn, tag, answer);
  else bindingAnswered(turn, tag, answer);
}

function storesOf({ client: { informers } }: SchedulerState): Stores {
  const rows = <T extends KubernetesObject>(name: string) => [...(informers[name]?.objects.values() ?? [])] as T[];
  return {
    nodes: rows<Node>('nodes'),
    pods: rows<Pod>('pods'),
    namespaces: rows('namespaces'),
    workloads: ['services', 'replicasets', 'statefulsets', 'replicationcontrollers'].flatMap(rows<Workload>),
    storage: ['claims', 'volumes', 'classes', 'resourceclaims'].flatMap(rows),
    budgets: rows<PodDisruptionBudget>('budgets'),
  };
}
