import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Mirror } from '../mirror.ts';

/** One of the things that are asked for: a copy, an ordinal, a completion. */
export interface Cell {
  readonly state: 'missing' | 'coming' | 'ready' | 'done' | 'failed';
  /** One or two letters in it. */
  readonly label?: string;
}

/** What the diagram shows of something that a person has asked for, in one line beside its kind and name. */
export interface Summary {
  /** How it is, in about 20 letters: `2 of 3 ready`. */
  readonly says: string;
  readonly isBad?: boolean;
  /** The first twelve are drawn. */
  readonly cells?: readonly Cell[];
  /** How many copies are asked for, where the act `scale` changes that: the edge of the cells can be dragged then. */
  readonly replicas?: number;
}

/** How one kind is shown. It is asked again after every write, and may read the mirror. */
export interface KindSummary<T extends KubernetesObject = KubernetesObject> {
  /** A shorter word for the kind. */
  readonly word?: string;
  /** Undefined for one that has no line, as what another object has made. */
  of(object: T, mirror: Mirror): Summary | undefined;
}

/** So many cells are drawn at most. */
export const MOST_CELLS = 12;

/** Cells for copies that are all alike. */
export const cellsOf = (wanted: number, made: number, ready: number): readonly Cell[] =>
  Array.from({ length: Math.min(wanted, MOST_CELLS) }, (_, i) => ({
    state: i < ready ? 'ready' : i < made ? 'coming' : 'missing',
  }));
