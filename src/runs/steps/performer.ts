import {
  type Act,
  FAULT_KINDS,
  type Message,
  type Outcome,
  type OutcomePoll,
  perform,
  type SimulatedCluster,
} from '../../engine/cluster.ts';
import { part } from '../../engine/kernel/parts.ts';
import type { Fault } from '../../model/cluster.ts';
import { writeFileAct } from '../../model/laptop.ts';
import type { Conditions } from '../../model/steps/conditions.ts';
import { namesFile } from '../../model/steps/names-file.ts';
import { SetbackError } from '../../model/steps/setback.ts';
import { type Files, isWait, type Step } from '../../model/steps/steps.ts';
import { asWritten } from '../../model/text/as-written.ts';
import type { UsersSpec } from '../../model/views/users.ts';
import { refusalOf } from '../history/playhead.ts';

import { TERMINAL, Watch } from './watch.ts';
import { whyPodsFail, whyUnmet } from './why-unmet.ts';

/** What has not happened after so much virtual time, or so many messages, is taken never to happen. */
export const PATIENCE_MS = 900_000;
const MOST_MESSAGES = 500_000;
/** Acts come a moment after what was shown last, so that going back there finds them undone. */
export const APART_MS = 1;
/** Conditions are looked at when an object has changed or kubectl has heard something, and otherwise this often. */
const LOOK_EVERY_MS = 200;
/** A look costs more in a larger cluster. So that time stays in proportion, it then waits for more changes. */
const FEW_OBJECTS = 1_000;
const OBJECTS_PER_CHANGE = 20;
/** Conditions that need a copy of the cluster are tried this often while waiting. */
const RETRY_MS = 2_000;
/** A cluster in which something is tried again and again is never quiet. */
const QUIET_WITHIN_MS = 30_000;

/** By then the shell has written the files that it was given. */
const WRITING_MS = 300;

/** Where a lesson is played: the page's history, or a cluster by itself. */
export interface StepHost {
  readonly cluster: SimulatedCluster;
  input(act: Act, reply: (outcome: Outcome) => void): void;
  advanceTo(target: number, stop?: (message: Message) => boolean): void;
}

/** A host that keeps no past. */
export function stepHostOf(cluster: SimulatedCluster): StepHost {
  const pending = new Map<OutcomePoll, (outcome: Outcome) => void>();
  return {
    cluster,
    input(act, reply) {
      const take = perform(cluster, act);
      if (typeof take === 'function') pending.set(take, reply);
      else reply(take);
    },
    advanceTo(target, stop) {
      cluster.advanceTo(target, stop);
      for (const [take, reply] of pending) {
        const outcome = take(cluster);
        if (outcome !== undefined && pending.delete(take)) reply(outcome);
      }
    },
  };
}

/** Plays in a copy of a cluster. Its conditions count from `start`, or else from now. */
export function performerInCopy(cluster: SimulatedCluster, start?: SimulatedCluster, files: Files = {}): Performer {
  const copy = cluster.fork();
  return new Performer(stepHostOf(copy), files, new Watch(copy, start));
}

/** Does a lesson's acts, and waits for its conditions. Throws a `SetbackError` for what is refused or never happens. */
export class Performer {
  readonly watch: Watch;
  /** Called whenever conditions are looked at. */
  onLook: (() => void) | undefined;
  /** The next time at which they are to be looked at in any case. */
  nextLook: (() => number | undefined) | undefined;
  /** Whether files that are on the laptop stay as they are, as they do for the reader. */
  keepsFiles = false;
  /** Where command lines are typed. */
  terminal = TERMINAL;
  private readonly host: StepHost;
  private readonly files: Files;
  /** What a `write` has put on the laptop takes the place of the lesson's file. */
  private readonly written = new Set<string>();
  private underWay = 0;
  private refusal: SetbackError | undefined;

  constructor(host: StepHost, files: Files, watch = new Watch(host.cluster)) {
    this.host = host;
    this.files = files;
    this.watch = watch;
    watch.retryMs = RETRY_MS;
  }

  /** Begins all acts at this moment. */
  together(steps: readonly Step[], path: string): void {
    for (const [i, step] of steps.entries()) this.start(step, `${path}[${i}]`);
  }

  /** Does each act when the one before is done; `isStrict`: a command that fails is a mistake of the lesson. */
  inTurn(steps: readonly Step[], path: string, isStrict = false): void {
    for (const [i, step] of steps.entries()) {
      const at = `${path}[${i}]`;
      this.start(step, at);
      this.until(isWait(step) ? step.wait : undefined, at);
      if (typeof step === 'object' && 'write' in step) this.pass(WRITING_MS);
      if (isStrict && typeof step === 'string' && this.host.cluster.terminal(this.terminal).status !== 0)
        throw new SetbackError({
          why: 'refused',
          path: at,
          what: this.watch.printed.at(-1)?.text ?? step,
          instead: whyPodsFail(this.watch.cluster),
        });
    }
  }

  /** Lets time pass until the commands have ended and the conditions hold; without any, until all acts are answered. */
  until(conditions: Conditions | undefined, path: string): void {
    const { watch } = this;
    const holds = (): boolean => (conditions === undefined ? this.underWay === 0 : watch.holds(conditions));
    if (this.pass(PATIENCE_MS, () => holds() && this.haveCommandsEnded)) return;
    throw this.never(conditions, path);
  }

  /** The error that says which of the conditions does not hold. */
  never(conditions: Conditions | undefined, path: string): SetbackError {
    const { watch } = this;
    watch.retryMs = 0;
    const unmet = watch.unmet(conditions);
    if (unmet === undefined) return new SetbackError({ why: 'never', path, what: watch.commands.join('; ') });
    return new SetbackError({
      why: 'never',
      path,
      what: asWritten(unmet),
      found: watch.count(unmet),
      instead: whyUnmet(watch.cluster, unmet),
    });
  }

  /** Lets time pass until the conditions hold, and says whether they do within so long. */
  waitFor(conditions: Conditions, ms: number): boolean {
    return this.pass(ms, () => this.watch.holds(conditions));
  }

  untilQuiet(): void {
    this.pass(QUIET_WITHIN_MS, () => this.host.cluster.settled);
  }

  /** Lets so much time pass, or less when `isThere` says so; says whether it did. */
  pass(ms: number, isThere: () => boolean = () => false): boolean {
    const { host, watch } = this;
    const { cluster } = host;
    let left = MOST_MESSAGES;
    let looked = { at: 0, revision: cluster.store()?.revision };
    const look = (): boolean => {
      looked = { at: cluster.now, revision: cluster.store()?.revision };
      this.onLook?.();
      return isThere();
    };
    const stops = (message: Message): boolean => {
      watch.see(message);
      // Outcomes of acts are only taken while time stands still.
      if (--left <= 0 || message.to.startsWith('kubectl@')) return true;
      const store = cluster.store();
      const changes = Math.abs((store?.revision ?? 0) - (looked.revision ?? 0));
      const isChanged = changes > Math.max(0, ((store?.keys.size ?? 0) - FEW_OBJECTS) / OBJECTS_PER_CHANGE);
      return (cluster.now >= looked.at + LOOK_EVERY_MS || isChanged) && look();
    };
    const end = cluster.now + Math.ceil(ms * 1024) / 1024;
    for (let target = cluster.now; ; target = Math.min(end, this.nextLook?.() ?? end)) {
      host.advanceTo(target, stops);
      if (this.refusal !== undefined) throw this.refusal;
      if (look()) return true;
      if (cluster.now >= end || left <= 0) return false;
    }
  }

  private get haveCommandsEnded(): boolean {
    const { watch, host } = this;
    if (watch.commands.length === 0) return true;
    if (host.cluster.terminal(this.terminal, Number.MAX_SAFE_INTEGER).waitsFor !== 'command') return false;
    return !host.cluster.kernel.log.acts
      .slice(-20)
      .some(({ body, dueAt }) => body.type === 'typed' && dueAt >= host.cluster.now);
  }

  private start(step: Step, path: string): void {
    if (typeof step === 'string') this.watch.commands.push(step);
    for (const act of this.actsOf(step, path)) {
      this.underWay++;
      this.host.input(act, (outcome) => {
        this.underWay--;
        const what = refusalOf(outcome);
        if (what !== undefined) this.refusal ??= new SetbackError({ why: 'refused', path, what });
      });
      if (this.refusal !== undefined) throw this.refusal;
    }
  }

  private actsOf(step: Step, path: string): Act[] {
    const { files, host } = this;
    if (typeof step === 'string')
      return [...this.filesFor(step), { act: 'type', terminal: this.terminal, text: `${step.trim()}\n` }];
    if ('apply' in step) {
      const text =
        Object.hasOwn(files, step.apply) && !this.written.has(step.apply)
          ? files[step.apply]
          : host.cluster.laptopFile(step.apply);
      return [text === undefined ? { act: 'apply', text: step.apply } : { act: 'apply', text, title: step.apply }];
    }
    if ('write' in step) {
      for (const name of Object.keys(step.write)) this.written.add(name);
      return Object.entries(step.write).map(([name, text]) => writeFileAct(name, text));
    }
    if ('break' in step) return [{ act: 'inject', fault: step.break }];
    if ('users' in step)
      return [step.users === 'stop' ? { act: 'stopAsking' } : { act: 'ask', users: this.inFull(step.users, path) }];
    if ('heal' in step) return this.healing(step.heal, path);
    return 'act' in step ? [step.act] : [];
  }

  /** `which` is `all`, a kind of fault, or a kind and a target. What is not broken needs no act. */
  private healing(which: string, path: string): Act[] {
    const { cluster } = this.host;
    const [kind = '', target] = which.split(' ');
    if (target !== undefined && FAULT_KINDS[kind]?.on === 'machine' && !cluster.kernel.machines.has(target))
      throw new SetbackError({ why: 'refused', path, what: `there is no machine named ${target}` });
    return cluster.faults
      .filter(({ fault, by }) => by === undefined && ['all', fault.kind].includes(kind))
      .filter(({ fault }) => !target || isAimedAt(fault, target))
      .map(({ id }) => ({ act: 'heal', id }));
  }

  /** Senders and targets may have plain names, which the engine does not take. */
  private inFull(users: UsersSpec, path: string): UsersSpec {
    const { cluster } = this.host;
    const { from = 'outside', to } = users;
    const hasSender = /^(outside$|\*$|Pod\/)/.test(from) || cluster.kernel.machines.has(from);
    const hasTarget = /^(Service\/.+\/|Gateway\/|dns:|\w+:\/\/)/.test(to);
    return hasSender && hasTarget && !users.fromWorkload ? users : part('queries').usersIn(cluster, users, path);
  }

  /** The files that a command names are put on the laptop first, at a terminal that nobody sees. */
  private filesFor(command: string): Act[] {
    return Object.entries(this.files)
      .filter(([name]) => namesFile(command, name) && !this.written.has(name))
      .filter(([name]) => !this.keepsFiles || this.host.cluster.laptopFile(name) === undefined)
      .map(([name, text]) => writeFileAct(name, text));
  }
}

/** A component may be named without its machine, and without `kube-`. */
export function isAimedAt(fault: Fault, target: string): boolean {
  const plain = (name = ''): string => `${name.replace(/^kube-/, '')}@`;
  return [fault.target].flat().some((one) => plain(one).startsWith(plain(target)));
}
