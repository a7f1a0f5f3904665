/** The interface between the kernel and the components. */

import type { Address } from '../../model/machines/address.ts';

export { type Address, componentOf, hostOf } from '../../model/machines/address.ts';

/**
 * Every type of message body, by the module that defines it. The kernel imports none of those modules: each adds its
 * own line with `declare module`, as components/etcd/messages.ts does.
 */
export interface Bodies {
  kernel: KernelBody | TerminateBody;
}

/** What a message carries. Checking `type` narrows it to the body of that type. */
export type Body = Bodies[keyof Bodies];

/** The body of messages of one type. */
export type BodyOf<Type extends Body['type']> = Body & { readonly type: Type };

export type MessageOf<Type extends Body['type']> = Message<BodyOf<Type>>;

/** The fields that all bodies share. */
export interface BaseBody {
  readonly type: string;
  /** Set on requests: a request that reaches a closed port is answered with `connectionRefused`. */
  readonly requestId?: number;
  readonly reply?: boolean;
}

/** Something on its way from one component to another; the diagram draws it at `(now - sentAt) / (dueAt - sentAt)`. */
export interface Message<B extends BaseBody = Body> {
  readonly id: number;
  readonly from: Address;
  readonly to: Address;
  readonly sentAt: number;
  readonly dueAt: number;
  /** Id of the message that made its sender send this one; 0 for the start of a chain (see `Cause`). */
  readonly cause: number;
  /** Heartbeats, probes, resyncs and what they cause without changing anything a viewer can see. */
  readonly periodic: boolean;
  readonly body: B;
  /** When it was first sent, if the connection could not be made at once. */
  readonly dialledAt?: number;
}

/** The cause of a repeating timer whose earlier rounds were skipped. No log has it. */
export const FORGOTTEN = -1;

/** A timer is a message to oneself. */
export interface TimerBody extends BaseBody {
  readonly type: 'timer';
  readonly key: string;
}

/** SIGTERM: the process is asked to finish its work and exit. */
export interface TerminateBody extends BaseBody {
  readonly type: 'terminate';
}

/** First message of every process. */
export interface StartBody extends BaseBody {
  readonly type: 'start';
}

/**
 * The host answered that nobody listens, or has no power and did not answer at all for 30 s: the request was not seen by
 * anyone.
 */
export interface ConnectionRefusedBody extends BaseBody {
  readonly type: 'connectionRefused';
  readonly requestId: number;
  readonly peer: Address;
}

/**
 * A long-lived connection to `peer` is gone, because its process died (at once) or its host did not answer pings (after
 * 45 s, or when the process starts anew before that), without power or behind a cut wire.
 */
export interface ConnectionLostBody extends BaseBody {
  readonly type: 'connectionLost';
  readonly peer: Address;
  /** When the link was cut. The message is dropped if the link heals before it is due. */
  readonly since?: number;
  /** The peer's host lost its power: nobody sent this, the connection was given up when nothing answered. */
  readonly silent?: true;
}

/** A process that this component started has ended by itself or was killed by a fault. */
export interface ProcessExitedBody extends BaseBody {
  readonly type: 'processExited';
  readonly address: Address;
  readonly tag: string;
  readonly exitCode: number;
}

export type KernelBody = TimerBody | StartBody | ConnectionRefusedBody | ConnectionLostBody | ProcessExitedBody;

/** What a step asks for. The kernel gives each a due time; equal times run in the order in which they were made. */
export type Effect =
  | {
      readonly effect: 'send';
      readonly to: Address;
      readonly body: Body;
      /** Wait before sending (client-side rate limit, work that takes time), in ms. */
      readonly delayMs?: number;
      readonly periodic?: boolean;
      readonly cause?: number;
      /** Further causes of this message. They change nothing, but `why` reports them. */
      readonly also?: readonly number[];
    }
  | {
      readonly effect: 'timer';
      readonly key: string;
      readonly afterMs: number;
      readonly periodic?: boolean;
      readonly cause?: number;
    }
  | { readonly effect: 'cancel'; readonly key: string }
  /** Start a process on this component's own host; `processExited` comes back with the same tag when it ends. */
  | { readonly effect: 'startProcess'; readonly component: string; readonly config: object; readonly tag: string }
  | { readonly effect: 'stopProcess'; readonly component: string }
  /** A line on the process's standard output, which whoever started it may keep. It is not a message. */
  | { readonly effect: 'log'; readonly line: string }
  /** The process ends itself; nothing after this effect is performed. */
  | { readonly effect: 'exit'; readonly exitCode: number };

/** The part of `Choices` (choices.ts) that components use. */
export interface Chooser {
  choose(by: Address, key: string, drawn: string, isPossible?: (value: string) => boolean): string;
  isReserved(key: string, value: string): boolean;
  tentatively<T>(make: () => T, isKept: (result: T) => boolean): T;
}

/** The part of `Heartbeats` (heartbeats.ts) that components use. A heartbeat has one name at both of its ends. */
export interface HeartbeatSkipping {
  /** Asked when a heartbeat is due, with the outcome of the previous one. True: send nothing, and count it as a success. */
  skip(name: string, hasSucceeded: boolean): boolean;
  /**
   * Asked after a skip: how long until the sender's timer has to fire. In a large cluster that is many periods, whose
   * heartbeats all count as skipped; an interruption sets the timer back to its next period.
   */
  sleep(name: string, address: Address, key: string, periodMs: number): number;
  /** Sets the timers that were put off to when they would fire next. */
  wake(): void;
  /** When the heartbeat was last skipped; minus infinity if never. */
  skippedAt(name: string): number;
  /** Something may make a heartbeat fail, so all are sent again, by default for a minute. */
  interrupt(forMs?: number): void;
  /** The same for something that does no harm by itself, for which a large cluster does not end its quiet. */
  interruptIfSmall(): void;
  /** Somebody watches what heartbeats write, so none is skipped any more. */
  watch(): void;
  /** Absent unless Leases were read since the last skip. `listedAt` is the revision of the first such list. */
  shown: { readonly listedAt?: number } | undefined;
  /** Somebody has read or watched Endpoints, so the changes of a large Service are no longer collected. */
  areEndpointsRead: boolean;
  /** The Services whose changes are being collected, each with the time by which its Endpoints will be written. */
  readonly delayedEndpoints: Map<string, number>;
}

/** A write that waits in the backlog, with its time and the program that made it. */
export interface Deferred {
  readonly at: number;
  readonly by: string;
  /** The message that led to it. */
  readonly cause: number;
  readonly value: object;
  /** The first of the ids that are kept free for its messages. */
  readonly id: number;
  /** The sender of those messages and its server, if they are known. */
  readonly from?: Address;
  readonly to?: Address;
  /** It has been written since, and is kept only for its cause. */
  readonly isWritten?: true;
}

/** The part of `Backlog` (backlog.ts) that components use. */
export interface Deferring {
  /** Hundreds of writes have come in a row, nothing is disturbed, and nobody watches. */
  readonly isBusy: boolean;
  /** Offers a write that nobody waits for. True: the backlog keeps it, and nothing has to be sent. */
  defer(subject: string, from: Address, to: Address, by: string, cause: number, value: object): boolean;
  subjects(): string[];
  /** The writes about one subject, oldest first. */
  of(subject: string): Deferred[];
  markWritten(subject: string, lastId?: number): void;
  /** Somebody watches, so the cluster never counts as busy again. */
  watch(): void;
}

/** What a step knows besides its state and the message. */
export interface Env {
  /**
   * Virtual milliseconds since 2026-01-01T00:00:00Z: the monotonic clock, for how long something takes. A whole number
   * of ticks (time.ts), so that sums and differences are exact.
   */
  readonly now: number;
  /** What the host's clock says, right or wrong: for times that are written down for others to read. */
  readonly wallNow: number;
  readonly self: Address;
  readonly host: string;
  /** The version of the program that this process runs; see `Process`. */
  readonly version?: string | undefined;
  /** Id of the message being handled: the default cause of every effect. */
  readonly messageId: number;
  readonly periodic: boolean;
  /** Next number of this component's own stream, in [0, 1). */
  random(): number;
  /**
   * A computer with what its components keep on its disk; undefined without power. Programs that share a disk need no
   * messages for it: the kubelet, a shell on a node, and the containers there.
   */
  machineAt?(host: string): { readonly config: object; diskOf(component: string): unknown } | undefined;
  /**
   * The state of another process on this machine, only for reading. It saves the messages of health checks that never
   * leave the machine. A runtime names another host, the laptop, to see what has been pushed to registries.
   */
  localState?(component: string, host?: string): unknown;
  /** The configuration of every computer, with or without power, for resolving names and addresses. */
  machineConfigs?(): object[];
  /** For `choose` in choices.ts. A component that is tested by itself has none. */
  readonly choices?: Chooser;
  /** Absent in a cluster that takes no shortcuts. A component uses this and `backlog` only in its `shortcuts`. */
  readonly heartbeats?: HeartbeatSkipping | undefined;
  readonly backlog?: Deferring | undefined;
  /** How many objects the cluster may hold, if there is a limit. */
  readonly objectLimit?: number | undefined;
}

export type Step<State, B extends Body = Body> = (state: State, message: Message<B>, env: Env) => Effect[];

/** One row of components.ts: everything that the kernel knows of a component. */
export interface ComponentDefinition<State = unknown, B extends Body = Body, Config = object> {
  /** First part of its address. */
  readonly component: string;
  /**
   * The step changes its state in place instead of through an immer draft. Only for a component whose drafts would
   * cost more than 2 % of starting 1,000 pods or of a large cluster's boot (see draft.ts).
   */
  readonly inPlace?: boolean;
  /** State of a fresh process; `disk` is what `save` kept when the last one on this host ended. */
  create(config: Config, disk: unknown, host: string, version?: string): State;
  readonly step: Step<State, B>;
  /** Types of the messages to it that a bad wire loses silently; all others travel over TCP. */
  readonly datagrams?: readonly string[];
  /** Called when the process ends, before `save`. Only for a component that changes its state in place. */
  ending?(state: State, now: number): void;
  /** What survives on the machine's disk when the process ends, however it ends. */
  save?(state: State): unknown;
  /**
   * For a program on the user's computer, which nothing would restart: handles a message at which `step` has thrown.
   */
  readonly failed?: Step<State, B>;
  /** Takes a line that a process which it started has logged. Only for a component that changes its state in place. */
  output?(state: State, tag: string, line: string, wallNow: number): Effect[];
  /** Peers with an open connection, who are told when this process ends. */
  peers?(state: State): Address[];
  /** What the inspector shows: small, bounded, plain JSON. */
  view?(state: State, now: number): object;
}

/** Every component that a kernel can run, by name. */
export type Definitions = Readonly<Record<string, ComponentDefinition>>;

/** A computer: while it has power its processes run; its disks outlive them. */
export interface Machine {
  readonly name: string;
  readonly config: object;
  powered: boolean;
  /** It has power, but its system is not up yet: it answers nobody. */
  booting: boolean;
  boots: number;
  /** What each component kept on disk when its last process ended, by component; a running process has it instead. */
  readonly disks: Record<string, unknown>;
  /** Components that have run here. */
  readonly ran: Set<string>;
  /** Processes that ended while their parent did not run: it learns of them when it is back. */
  exits: readonly { readonly parent: Address; readonly exit: ProcessExitedBody }[];
}

export interface Process {
  readonly address: Address;
  readonly host: string;
  readonly component: string;
  state: unknown;
  readonly parent: Address | undefined;
  readonly tag: string;
  readonly startedAt: number;
  /** The `version` in the configuration that it was started with, or else in its machine's. */
  readonly version?: string;
}

/** All effects of a kind have the same fields, which lets the kernel read them several times faster. */
export const send = (
  to: Address,
  body: Body,
  options?: { delayMs?: number; periodic?: boolean; cause?: number; also?: readonly number[] },
): Effect => ({
  effect: 'send',
  to,
  body,
  delayMs: options?.delayMs,
  periodic: options?.periodic,
  cause: options?.cause,
  also: options?.also,
});

/** The same key replaces: a component has at most one timer of a key. */
export const timer = (key: string, afterMs: number, options?: { periodic?: boolean; cause?: number }): Effect => ({
  effect: 'timer',
  key,
  afterMs,
  periodic: options?.periodic,
  cause: options?.cause,
});

/** `{klog}`, `{klogWarning}`, `{klogError}` or `{iso}` in the line stands for the time, in that format. */
export const log = (line: string): Effect => ({ effect: 'log', line });

export const cancel = (key: string): Effect => ({ effect: 'cancel', key });

/** Narrows a whole message by the type of its body. */
export const hasType = <Type extends Body['type']>(message: Message, type: Type): message is MessageOf<Type> =>
  message.body.type === type;

/** A request for which a connection may have to be made first. */
export const isRequest = (body: Body): body is Body & { readonly requestId: number } =>
  body.requestId !== undefined && !body.reply && body.type !== 'connectionRefused';

export function assert(condition: unknown, text: string): asserts condition {
  if (!condition) throw new EngineError(text);
}

/** We are wrong: a program stops here; the page goes on where it can, and offers the run to copy. */
export class EngineError extends Error {
  override name = 'EngineError';
}

/** A component has failed at a message. What it has done with it until then counts for nothing. */
export class ComponentError extends EngineError {
  override name = 'ComponentError';
  /** At which it failed. */
  readonly at: Message;

  constructor(at: Message, cause: unknown) {
    super(`${at.to} failed at ${at.body.type}: ${cause instanceof Error ? cause.message : String(cause)}`, { cause });
    this.at = at;
  }
}
