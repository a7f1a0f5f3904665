/** How the reader's cluster differs from the one that a lesson's sentences were written for. */

import type { Names } from '../../model/steps/steps.ts';
import type { Lesson } from './lesson.ts';

/** One thing that a sentence can speak of. */
export interface Observation {
  readonly what:
    | 'exists'
    | 'wanted'
    | 'ready'
    | 'image'
    | 'endpoints'
    | 'nodesOff'
    | 'cordoned'
    | 'running'
    | 'served'
    | 'failed'
    | 'condition';
  readonly kind: string;
  /** Of the object or the component, or those of the nodes. */
  readonly name: string;
  readonly value: number | string;
}

export interface Difference extends Observation {
  readonly expected: number | string;
  /** The stop's solution changes this, so another right solution may leave it otherwise. */
  readonly isChoice?: boolean;
}

export interface StopPlace {
  readonly index: number;
  /** When the stop was entered, and with which names. */
  readonly at: number;
  readonly names: Names;
}

export interface ComparisonQuestion {
  readonly lesson: Lesson;
  /** The first stop in which the reader could act. Up to its beginning, the run is the script. */
  readonly first: StopPlace;
  readonly present: StopPlace;
  readonly isOver: boolean;
  /** The stop is about to be over. Asking now plays the script's end, which makes the question that counts quick. */
  readonly isEarly?: boolean;
}

export interface Comparison {
  /** What may make the stop's introduction untrue, and once the stop is over, its conclusion. */
  readonly opening: readonly Difference[];
  readonly ending: readonly Difference[];
  /** What would still differ if the stop were started again and done as its solution says. */
  readonly inherited: readonly Difference[];
  /** The present values of the stop's live variables. */
  readonly names: Names;
  /** The keys of the objects that were created or changed in this stop. */
  readonly made: readonly string[];
}
