import type { BeatFact, Counted } from '../../words/beat-facts.ts';
import type { Address } from '../machines/address.ts';
import type { MessageView } from '../state/frame.ts';
import type { HeldBack } from './held-back.ts';
import type { WaitReason } from './wait.ts';

/**
 * The detail of a story: its main steps (`gist`, as saved preferences name it), each component's steps, or every
 * message.
 */
export type Telling = 'gist' | 'parts' | 'messages';

/** One step of a story: something that happened, told in one sentence. */
export interface Beat {
  readonly fact: BeatFact;
  /** Virtual time at which it begins, and at which all of it has happened. */
  readonly from: number;
  readonly to: number;
  /**
   * Who does what the sentence says: `user`, `users`, a component such as `kubelet`, or a controller such as
   * `replicaset-controller`. Several controllers are `controller-manager`. A step that only sums up has no actor.
   */
  readonly actor?: string;
  /** The actor's processes, such as three kubelets. */
  readonly actors: readonly Address[];
  /** The processes that pass the change on within the step, as kube-proxy does when a pod has become ready. */
  readonly followers?: readonly Address[];
  /** The actors, and the processes that they exchange messages with. */
  readonly parts: readonly Address[];
  /** Which controllers act inside those processes, by their service accounts: `replicaset-controller`. */
  readonly controllers?: readonly string[];
  /**
   * Keys (`Kind/namespace/name`) of the objects that it is about: first those that change, then their owners, Services and
   * nodes, and whatever else the sentence names. One may not exist, such as the Secret that a pod waits for.
   */
  readonly objects: readonly string[];
  /** The messages that made it, in the order in which they were sent: only they are drawn and labelled. */
  readonly messages: readonly MessageView[];
  /** The few messages that a picture shows one after the other. */
  readonly hops?: readonly Hop[];
  /** Virtual time at which the step's message is shown to arrive. Nothing that the step does is seen before. */
  readonly arrivesAt?: number;
  /** What has happened in the cluster during the step, but is not shown yet. */
  readonly heldBack?: readonly HeldBack[];
  /** Time before it in which there was nothing to tell, when that is worth saying: "47 seconds later". */
  readonly laterMs?: number;
  /** The reason for that time, if it is known. */
  readonly wait?: WaitReason;
  /** What became of the requests of that time, unless they failed for a reason that the step does not tell of. */
  readonly meanwhile?: Counted;
  /** The step is about users' requests, and the control plane has no part in it. */
  readonly isOfRequests?: true;
}

/** Messages of one kind that are shown together, each on its wire, such as the reports of three kubelets. */
export interface Hop {
  readonly messages: readonly MessageView[];
  /** How many such messages its only wire carries in the step, if there are several. */
  readonly count?: number;
  /** Virtual time at which they are shown to leave and to arrive, which is not when they did. */
  readonly from: number;
  readonly to: number;
  /** It comes after the step's effect. */
  readonly isAnswer?: true;
}

/** The processes that change something in a step. */
export const involvedIn = ({ actors, followers = [] }: Pick<Beat, 'actors' | 'followers'>): readonly Address[] => [
  ...actors,
  ...followers,
];

/** The steps that were over when something else was done. One that was under way may never come true. */
export const beatsUntil = (beats: readonly Beat[], at: number): readonly Beat[] =>
  beats.filter(({ from, to }) => from < at && to <= at);

/** What a command that only reads leaves of the story before: its steps, and in its middle also the last one's sentence. */
export type Kept = 'steps' | 'sentence';

/** The consequences of an act, divided into steps before they are shown. */
export interface Story {
  /** Grows with every look ahead. */
  readonly id: number;
  readonly telling: Telling;
  readonly beats: readonly Beat[];
  /** False while the engine is still computing later steps. */
  readonly isWhole: boolean;
}

/** A story that was computed at once, for an export. */
export interface WholeStory {
  readonly beats: readonly Beat[];
  /** Virtual time at which nothing is left to happen. */
  readonly endsAt: number;
}

/** Where in a story the cluster is. */
export interface Told {
  readonly story: number;
  readonly beat: number;
  /** All of the beat has happened, and time stands still until the next one is asked for. */
  readonly isShown: boolean;
  /** Time has gone on or jumped, and more has happened since the beat. Its sentence may no longer be true. */
  readonly isOutdated?: true;
  /**
   * The beat is part of a burst, which plays through under the sentence of the beat at this place. `isShown` is then false
   * until the whole burst is over.
   */
  readonly burstFrom?: number;
  /** The reader has asked for the story's end, and not for its last step. */
  readonly isRushed?: true;
  /** The clock has jumped to the end of a command that waited, past steps that were not shown. */
  readonly isOverrun?: true;
}

/**
 * The reader asks for a beat, or for the one at a place. With `onward`, the story goes on because its sentence has been
 * read, and with `skip`, because the reader does not want to wait for the end of a countdown.
 */
export type BeatWanted = 'next' | 'previous' | 'onward' | 'skip' | number;

/** A command ends a moment after its write. The steps that it has passed by no more than this are still told. */
export const LATE_STEP_MS = 100;

/** These are told at the end of a story. They report no change, and are no link in its chain. */
export const AFTERWORDS: ReadonlySet<Beat['fact']['say']> = new Set([
  'requests-counted',
  'only-retries',
  'nothing-changed',
]);

/** These steps sum up what stands in the way. The diagnosis follows that to its cause. */
export const ENDINGS: ReadonlySet<Beat['fact']['say']> = new Set(['app-stuck', 'calls-broken', 'only-retries']);
