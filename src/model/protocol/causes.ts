import type { Fact } from '../../words/facts.ts';
import type { Address } from '../machines/address.ts';

/** One link of a chain of causes, nearest first. */
export interface Cause {
  readonly messageId: number;
  readonly at: number;
  /** When it arrived. */
  readonly dueAt: number;
  /** Component, or `user@outside` for an act or fault. */
  readonly from: Address;
  readonly to: Address;
  /** Who in the component, for example `deployment-controller`. */
  readonly actor?: string;
  /** What it was, as on the diagram: `POST pods`. */
  readonly label: string;
  /** What it means. */
  readonly fact: Fact;
  /** Whether it is worth showing by itself: it has a caption, or is an act or a fault. */
  readonly told: boolean;
  /** Keys (`Kind/namespace/name`) of the objects that it is about. */
  readonly objects?: readonly string[];
  /** Up to three earlier messages that requested the same work. */
  readonly also?: readonly number[];
  /** On the last link only: why the chain ends with it. */
  readonly end?: CauseEnd;
  /** The interval of a repeating timer. */
  readonly everyMs?: number;
}

/**
 * The root of a chain of causes: a user's act, a fault, a machine or process that started, a repeating timer, or a
 * message older than the log.
 */
export type CauseEnd = 'act' | 'fault' | 'boot' | 'timer' | 'forgotten';

/** Something that a message, an object's changes or an act led to. */
export interface Consequence extends Cause {
  /** How many `told` consequences lie between it and the root. */
  readonly depth: number;
  /** The index of its parent in the list; -1 for the root. */
  readonly parent: number;
}

/** Consequences in the order of time. When there are too many, the list has the oldest. */
export interface Consequences {
  readonly list: readonly Consequence[];
  /** How many more there are than the list holds. */
  readonly more: number;
}

/** A span of a trace: an interval in which one process did one thing. */
export interface Span {
  readonly id: number;
  /** 0 for the beginning. */
  readonly parent: number;
  readonly messageId: number;
  readonly kind: 'act' | 'request' | 'serve' | 'message' | 'wait';
  readonly service: Address;
  readonly actor?: string;
  /** Of a message: its label. */
  readonly name?: string;
  /** Of a request or a message: the process that receives it. */
  readonly to?: Address;
  /** Of a request that was answered: the label of the response. */
  readonly response?: string;
  /** What an act or a wait means. */
  readonly fact?: Fact;
  readonly start: number;
  readonly end: number;
  readonly failed?: boolean;
  readonly objects?: readonly string[];
  /** Whether it is on the path from the root to the traced object or message. */
  readonly onPath: boolean;
  /** Other spans that requested the same work. */
  readonly links?: readonly number[];
}

/** All that followed from the beginning of a chain of causes, as spans in the order of time. */
export interface Trace {
  /** What it begins with. */
  readonly fact: Fact;
  readonly spans: readonly Span[];
  /** Messages that are not in it, because there were too many. */
  readonly dropped: number;
}
