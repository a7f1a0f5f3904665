/** What a change leads to: the difference between a run with it and a run without it. */

import type { AnswerFact, Weight } from '../../words/facts.ts';
import type { Beat } from './story.ts';

/** One thing that an answer can say. */
export interface Clause {
  readonly fact: AnswerFact;
  /** The virtual time from which it is true. */
  readonly at: number;
  readonly weight: Weight;
  /** It holds only for a while: a later step, or the end of a fault, puts an end to it. */
  readonly isPassing?: true;
  /** It had to wait for a later step, which has repaired something. */
  readonly isOverdue?: true;
  /** The keys of the objects that it is about. */
  readonly objects: readonly string[];
  /** The ids of the messages that have brought it about, for `why`. What does not happen has none. */
  readonly messages: readonly number[];
}

export interface Answer {
  /** Everything that is worth saying, in the order of time. src/model/answers/parts.ts chooses what fits. */
  readonly clauses: readonly Clause[];
  /** The virtual times of the first step, and at which the copy of the cluster was last looked at. */
  readonly from: number;
  readonly until: number;
  /** The ids of the findings that the change brings about, or that its answer takes into account. */
  readonly findings: readonly string[];
  /** No step has even tried to change the cluster. */
  readonly onlyReads?: true;
}

/** What the page is to say about the reader's last action, at the moment that it shows. */
export interface StandingAnswer {
  /** Absent if that action gets none, or while it is worked out. */
  readonly answer?: Answer | undefined;
  /** The steps that lead to it, while the clock runs at a fixed speed and tells no stories. */
  readonly beats?: readonly Beat[] | undefined;
  /** The error of Orrery's own that has prevented the answer. */
  readonly failure?: string | undefined;
}
