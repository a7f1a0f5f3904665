import { hasFeature } from '../../../model/versions/features.ts';
import { EVENT_TAG } from '../../api/client/events.ts';
import { hasSynced, receive, startInformers } from '../../api/client/index.ts';
import {
  electionAnswer,
  electionTimer,
  isElectionAnswer,
  isElectionTimer,
  startElection,
} from '../../api/client/leader-election.ts';
import { klog, unhandledError } from '../../api/client/log-lines.ts';
import { type Answer, isSuccess } from '../../api/client/messages.ts';
import type { Delta } from '../../api/client/state.ts';
import {
  add,
  addAfter,
  addRateLimited,
  done,
  failuresOf,
  forget,
  type Queued,
  take,
} from '../../api/client/workqueue.ts';
import type { Body, Effect, Env, Message, Step } from '../../kernel/types.ts';
import { Context, type Tag } from './context.ts';
import type { Controller, Outcome } from './controller.ts';
import { followDefinition, isCustomInformer } from './custom-informers.ts';
import { awake } from './on-demand.ts';
import { noteWrites, postponeSync, releaseSeen } from './own-writes.ts';
import type { ControllerRegistry, Listed } from './registry.ts';
import {
  type ControllerManager,
  type ControllerManagerState,
  type ControllerState,
  newControllerState,
  type Round,
} from './state.ts';

/** What a manager with these controllers does with a message. */
export function stepOf(registry: ControllerRegistry): Step<ControllerManagerState, Body> {
  return ({ manager: state }, message, env) => {
    const { body } = message;
    if (body.type === 'start' && state.config.account) {
      state.election.leading = true;
      return startInformers(state.client, env);
    }
    if (body.type === 'start') return startElection(state.election, state.client, env);
    const received = receive(state.client, message, env);
    if (received) {
      const turn = new Turn(registry, state, env, received.effects);
      turn.releasePostponed();
      for (const delta of received.deltas) turn.observe(delta);
      turn.wake();
      for (const answer of received.answers) turn.takeAnswer(answer);
      if (!state.running && state.election.leading && hasSynced(state.client)) turn.run();
      turn.pump();
      return turn.effects;
    }
    if (body.type !== 'timer') return [];
    const turn = new Turn(registry, state, env, []);
    turn.fire(body.key, message);
    return turn.effects;
  };
}

/** The work that one message brings. */
class Turn {
  readonly effects: Effect[];
  private readonly registry: ControllerRegistry;
  private readonly state: ControllerManager;
  private readonly env: Env;
  private readonly cause: Queued;
  private shared: Context | undefined;
  private waking: Set<Listed> | undefined;
  /** Those that may have got a key or a free worker. All others have taken what they could in an earlier turn. */
  private readonly withWork: Controller[] = [];

  constructor(registry: ControllerRegistry, state: ControllerManager, env: Env, effects: Effect[]) {
    this.registry = registry;
    this.state = state;
    this.env = env;
    this.effects = effects;
    this.cause = { cause: env.messageId, periodic: env.periodic };
  }

  fire(key: string, message: Message): void {
    const { state, env, effects } = this;
    if (isElectionTimer(key)) {
      const outcome = electionTimer(state.election, state.client, env);
      effects.push(...outcome.effects);
      // A leader that lost its Lease ends itself; the kubelet starts it anew.
      if (outcome.change === 'stopped')
        effects.push(klog('Error', 'controllermanager.go:398', 'leaderelection lost'), { effect: 'exit', exitCode: 1 });
      return;
    }
    const [kind, name = '', ...rest] = key.split('/');
    const own = state.controllers[name];
    const controller = own && this.registry.named(name);
    if (!controller || !own) return;
    this.withWork.push(controller);
    if (kind === 'workqueue') add(own.queue, rest.join('/'), { cause: message.id, periodic: message.periodic });
    else controller.timer?.(own.own, rest.join('/'), this.context(controller, own));
    this.pump();
  }

  run(): void {
    this.state.running = true;
    for (const listed of this.registry.controllers) {
      const own = this.state.controllers[listed.name];
      if (!own) continue;
      const controller = awake(listed);
      this.withWork.push(controller);
      controller.start?.(own.own, this.context(controller, own));
    }
  }

  releasePostponed(): void {
    const { state } = this;
    if (!state.hasUnseenWrites) return;
    state.hasUnseenWrites = false;
    for (const listed of this.registry.controllers) {
      const own = state.controllers[listed.name];
      if (!own?.unseen?.size) continue;
      releaseSeen(own, state.client);
      this.withWork.push(awake(listed));
      if (own.unseen.size > 0) state.hasUnseenWrites = true;
    }
  }

  observe(delta: Delta): void {
    if (delta.informer === 'customresourcedefinitions')
      this.effects.push(...followDefinition(this.state.client, delta, this.env));
    // A controller that watches definitions watches their objects too.
    const watched = isCustomInformer(delta.informer) ? 'customresourcedefinitions' : delta.informer;
    for (const listed of this.registry.observersOf(watched)) {
      const own = this.state.controllers[listed.name];
      if (own) {
        const controller = awake(listed);
        controller.observe(own.own, delta, this.context(controller, own));
      } else if (listed.wakesOn?.(delta)) this.waking = (this.waking ?? new Set<Listed>()).add(listed);
    }
  }

  /** After all changes of a message, which the stores have already: nobody hears of one twice. */
  wake(): void {
    if (this.waking === undefined) return;
    for (const listed of this.waking) {
      if (this.state.config.disabled?.includes(listed.name)) continue;
      const controller = awake(listed);
      const own = newControllerState(controller);
      this.state.controllers[controller.name] = own;
      const context = this.context(controller, own);
      for (const informer of controller.watches)
        for (const object of context.store(informer).values())
          controller.observe(own.own, { informer, type: 'add', object }, context);
      if (this.state.running) controller.start?.(own.own, context);
    }
    this.waking = undefined;
  }

  takeAnswer(answer: Answer): void {
    const { state, env, effects } = this;
    if (answer.tag === EVENT_TAG || answer.tag === undefined) return;
    if (isElectionAnswer(answer)) {
      const outcome = electionAnswer(state.election, state.client, env, answer);
      effects.push(...outcome.effects);
      if (outcome.change === 'started') effects.push(...startInformers(state.client, env));
      return;
    }
    const tag = answer.tag as Tag;
    const controller = this.registry.named(tag.c) as Controller;
    const own = state.controllers[tag.c] as ControllerState;
    if ('own' in tag) {
      controller.answered?.(own.own, tag.own, answer, this.context(controller, own));
      return;
    }
    const round = own.rounds.get(tag.key);
    if (round === undefined) return;
    const answers = round.answers.slice();
    answers[tag.i] = answer;
    const next = { waiting: round.waiting - 1, answers, methods: round.methods, progress: round.progress };
    // What a controller does after the cloud has answered, it does because of that answer.
    if (answer.isCloud) own.queue.processing.set(tag.key, { cause: answer.cause, periodic: answer.periodic });
    if (next.waiting > 0) {
      own.rounds.set(tag.key, next);
      return;
    }
    own.rounds.delete(tag.key);
    if (controller.awaitsWrites && hasFeature(env.version, 'StaleControllerConsistency')) {
      noteWrites(controller, own, state.client, tag.key, next);
      if (own.unseen?.size) state.hasUnseenWrites = true;
    }
    this.withWork.push(controller);
    this.finishRound(controller, own, tag.key, next);
  }

  /** Lets every controller with free workers take keys from its queue. */
  pump(): void {
    if (!this.state.running || this.withWork.length === 0) return;
    for (const controller of this.registry.inOrder(this.withWork)) {
      const own = this.state.controllers[controller.name];
      if (!own) continue;
      while (own.queue.queued.size > 0 && own.queue.processing.size < controller.workers) {
        const next = take(own.queue);
        if (next === undefined) break;
        if (postponeSync(own, next.key, next.cause)) {
          done(own.queue, next.key);
          continue;
        }
        const before = this.effects.length;
        const outcome = controller.sync(own.own, next.key, this.context(controller, own, next.cause));
        this.settle(controller, own, next.key, outcome, next.cause);
        own.syncs++;
        own.lastSync = { key: next.key, at: this.env.now, asked: this.effects.length - before };
      }
    }
  }

  private finishRound(controller: Controller, own: ControllerState, key: string, round: Round): void {
    const cause = own.queue.processing.get(key) as Queued;
    const answers = round.answers as Answer[];
    if (round.progress !== undefined && controller.resume) {
      const context = this.context(controller, own, cause);
      this.settle(controller, own, key, controller.resume(own.own, key, round.progress, answers, context), cause);
      return;
    }
    const failed = answers.find(
      (answer, i) => !isSuccess(answer) && !(answer.status === 404 && round.methods[i] === 'DELETE'),
    );
    // What is tried again is caused by the failure, and by way of the failed request by what caused that.
    const again = failed ? { ...cause, cause: failed.cause } : cause;
    this.settle(controller, own, key, failed ? { retry: reasonOf(failed) } : {}, again);
  }

  /** Carries out what a sync asked for, and ends its round when it asked for no call. */
  private settle(controller: Controller, own: ControllerState, key: string, outcome: Outcome, cause: Queued): void {
    const { effects } = this;
    if (outcome.requeueAfterMs !== undefined)
      effects.push(addAfter(own.queue, key, outcome.requeueAfterMs, cause.periodic, cause.cause));
    const calls = outcome.calls ?? [];
    if (calls.length > 0) {
      const answers = calls.map(() => null);
      const methods = calls.map((what) => what.method);
      own.rounds.set(key, { waiting: calls.length, answers, methods, progress: outcome.progress });
      const context = this.context(controller, own, cause);
      calls.forEach((what, i) => {
        context.send(what, { c: controller.name, key, i }, outcome.isRoutine === true && cause.periodic);
      });
      return;
    }
    if (outcome.retry !== undefined) {
      if (controller.logsFailures && !outcome.retry.includes('the object has been modified'))
        effects.push(unhandledError(...controller.logsFailures(key, outcome.retry)));
      const isDropped = controller.maxRetries !== undefined && failuresOf(own.queue, key) >= controller.maxRetries;
      if (isDropped) forget(own.queue, key);
      else effects.push(addRateLimited(own.queue, key, cause, controller.backoff));
    } else {
      forget(own.queue, key);
    }
    done(own.queue, key);
  }

  private context(controller: Controller, own: ControllerState, cause = this.cause): Context {
    this.shared ??= new Context(this.state, this.env, this.effects, this.withWork);
    return this.shared.for(controller, own, cause);
  }
}

function reasonOf(answer: Answer): string {
  return answer.error ?? (answer.body as { message?: string } | undefined)?.message ?? String(answer.status);
}
