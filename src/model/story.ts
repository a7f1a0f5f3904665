import type { BeatFact, Counted } from '../words/beat-facts.ts';
import type { Address } from './address.ts';
import type { MessageView } from './frame.ts';

/** How much of a story is told: the gist of it, what every part does, or every message. */
export type Telling = 'gist' | 'parts' | 'messages';

/** One thing that happened, told with one sentence. */
export interface Beat {
  readonly fact: BeatFact;
  /** Virtual time at which it begins, and at which all of it has happened. */
  readonly from: number;
  readonly to: number;
  /** Who does what the sentence says, the first before all. */
  readonly actors: readonly Address[];
  /** They, and whoever they talk with. */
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
  /** Time before it in which there was nothing to tell, when that is worth saying: "47 seconds later". */
  readonly laterMs?: number;
  /** What became of the requests of that time. */
  readonly meanwhile?: Counted;
  /** It tells of users, and no part of the control plane acts. */
  readonly isOfRequests?: true;
}

/** What follows from an act, cut into beats before it is shown. */
export interface Story {
  /** Grows with every look ahead. */
  readonly id: number;
  readonly telling: Telling;
  readonly beats: readonly Beat[];
  /** False while the rest of it is still being looked at. */
  readonly isWhole: boolean;
}

/** Where in a story the cluster is. */
export interface Told {
  readonly story: number;
  readonly beat: number;
  /** All of the beat has happened, and time stands still until the next one is asked for. */
  readonly isShown: boolean;
}
