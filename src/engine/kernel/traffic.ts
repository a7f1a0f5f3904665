import { type Draft, produce } from 'immer';
import { Agenda } from './agenda.ts';
import type { Backlog } from './backlog.ts';
import { Choices } from './choices.ts';
import type { Disturbances } from './disturbances.ts';
import type { Heartbeats } from './heartbeats.ts';
import { MessageLog } from './message-log.ts';
import { draw, hash32, type Stream } from './random.ts';
import {
  type Address,
  type Body,
  type ComponentDefinition,
  type Definitions,
  EngineError,
  type Machine,
  type Message,
  type MessageOf,
  type Process,
} from './types.ts';
import { arrivalOn, type Link, nextDraw, Wires } from './wires.ts';

const USER = 'user@outside';

/** The lowest layer of the kernel: the clock, the processes, and the messages in flight between them. */
export class Traffic {
  now: number;
  readonly seed: number;
  readonly definitions: Definitions;
  agenda = new Agenda();
  readonly machines = new Map<string, Machine>();
  readonly processes = new Map<Address, Process>();
  /** Counts up whenever `processes` gains or loses one. Snapshots do not keep it. */
  turnover = 0;
  readonly streams = new Map<Address, Stream>();
  wires: Wires;
  /** Cut or bad wires, wrong clocks, slow processes; null until there is the first. */
  disturbances: Disturbances | null = null;
  /** Both are undefined in a cluster that takes no shortcuts. */
  heartbeats: Heartbeats | undefined;
  backlog: Backlog | undefined;
  /** The machines whose disks or clocks were reached from outside since the last message. */
  readonly visited = new Set<string>();
  nextMessageId = 1;
  /** The messages that were sent, from which causes are traced. */
  log = new MessageLog();
  /** How many objects the cluster may hold; undefined for no limit. */
  objectLimit: number | undefined;
  choices: Choices = new Choices(this);
  /** The id of the message or act that is being handled, and so the cause of what is sent now; 0 when there is none. */
  current = 0;

  constructor(definitions: Definitions, seed: number, now: number) {
    this.definitions = definitions;
    this.seed = seed;
    this.now = now;
    this.wires = new Wires(seed);
  }

  /** Nothing runs, and nothing is on its way. */
  clear(): void {
    this.agenda = new Agenda();
    this.processes.clear();
    this.turnover++;
    this.streams.clear();
    this.wires = new Wires(this.seed);
    this.disturbances = null;
    this.current = 0;
  }

  post(
    from: Address,
    to: Address,
    body: Body,
    dueAt: number,
    cause: number,
    periodic: boolean,
    sentAt = this.now,
  ): Message {
    const message: Message = { id: this.nextMessageId++, from, to, sentAt, dueAt, cause, periodic, body };
    this.agenda.push(message);
    this.log.remember(message);
    return message;
  }

  /** Replaces the process's timer of that key. */
  setTimer(address: Address, key: string, dueAt: number, cause: number, periodic: boolean): void {
    this.agenda.cancel(address, key);
    this.agenda.set(this.post(address, address, { type: 'timer', key }, dueAt, cause, periodic) as MessageOf<'timer'>);
  }

  /** Queues a message from the user, due now. */
  submit(to: Address, body: Body): Message {
    const message = this.post(USER, to, body, this.now, this.current, false);
    if (this.current === 0) this.log.rememberAct(message);
    this.heartbeats?.interruptIfSmall();
    return message;
  }

  /**
   * Logs an act that changes the machines directly, such as a fault, as a delivered message. It is the cause of all
   * that `run` does.
   */
  act(to: Address, body: Body, run: () => void, cause = 0): Message {
    const { now } = this;
    const act: Message = {
      id: this.nextMessageId++,
      from: USER,
      to,
      sentAt: now,
      dueAt: now,
      cause,
      periodic: false,
      body,
    };
    const { current } = this;
    this.log.remember(act);
    this.current = act.id;
    try {
      run();
    } catch (error) {
      // It could not be done: nothing has happened.
      this.nextMessageId = act.id;
      this.log.forget(act);
      throw error;
    } finally {
      this.current = current;
    }
    this.log.rememberAct(act);
    this.heartbeats?.interrupt();
    return act;
  }

  /** Queues a message that was held back, as if it were sent at the given time. */
  resend(message: Message, leaves: number): void {
    const { from, to, sentAt, dueAt } = message;
    const { now } = this;
    // A message that has not left yet keeps its time, but arrives after those already in flight.
    if (sentAt > now)
      this.agenda.push({ ...message, dueAt: Math.max(dueAt, this.wires.link(from, to, now).lastDueAt) });
    else this.agenda.push({ ...message, sentAt: now, dueAt: this.arrival(from, to, Math.max(leaves, now)) });
  }

  /** Sends a message later, without ordering it with the messages that are sent in the meantime. */
  sendAgain(message: Message, leaves: number): void {
    const { from, to, body } = message;
    const dueAt = this.arrivalOn(this.wires.link(from, to, leaves), from, leaves, false, body.type);
    this.agenda.push({ ...message, sentAt: leaves, dueAt });
  }

  /** When a message that is sent now arrives. It never overtakes an earlier one on the same link. */
  arrival(from: Address, to: Address, leaves: number): number {
    return this.arrivalOn(this.wires.link(from, to, leaves), from, leaves, true, '');
  }

  arrivalOn(link: Link, from: Address, leaves: number, isInLine: boolean, type: string): number {
    const late = this.disturbances === null ? 0 : this.disturbances.delay(from, link.to, type, nextDraw(link));
    return arrivalOn(link, leaves + late, isInLine);
  }

  /** The time on a host's own clock, which may be wrong. */
  wallNow(host: string): number {
    return this.disturbances === null ? this.now : this.now + this.disturbances.skew(host);
  }

  definition(component: string): ComponentDefinition {
    const definition = this.definitions[component];
    if (definition === undefined) throw new EngineError(`no component ${component}`);
    return definition;
  }

  randomOf(address: Address): number {
    let stream = this.streams.get(address);
    if (stream === undefined) {
      stream = { position: hash32(address, this.seed) | 0 };
      this.streams.set(address, stream);
    }
    return draw(stream);
  }

  state<S>(address: Address): S | undefined {
    return this.processes.get(address)?.state as S | undefined;
  }

  /** Changes a process's state between its steps. A state that went through a draft is frozen, except for its tables. */
  update<S>(address: Address, change: (draft: Draft<S>) => void): void {
    const process = this.processes.get(address);
    if (process === undefined) return;
    if (this.definition(process.component).inPlace) change(process.state as Draft<S>);
    else process.state = produce(process.state as S, change);
  }

  /** A message of the past or on its way, while it is kept. */
  message(id: number): Message | undefined {
    return this.log.get(id);
  }
}
