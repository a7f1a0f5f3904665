/** What the page and the worker exchange while a reader plays with a figure. */

import type { Run, RunInput } from '../../model/runs/run.ts';
import type { Names, Step } from '../../model/steps/steps.ts';
import type { FilmFrame, FilmRequest, TouchAct } from './film.ts';

/** Something that the reader does. Buttons and settings are known by their places in the figure's lists. */
export type Move =
  | { readonly button: number }
  | { readonly setting: number; readonly value: number }
  | { readonly touch: TouchAct; readonly label: string }
  | { readonly step: Step };

/** The actions of one move, which run in turn. */
export interface Sequence {
  readonly label: string;
  /** Where its actions stand in the text. */
  readonly path: string;
  readonly steps: readonly Step[];
  /** The number of its move. */
  readonly move: number;
  /** The ids of the faults that were there before it. */
  readonly faults: readonly string[];
  /** The value that its setting returns to if it fails. */
  readonly undo?: { readonly setting: number; readonly value: number };
  /** The action that is under way, and when that began. */
  index: number;
  begunAt?: number;
  /** Where its command runs. */
  terminal?: { readonly id: string; readonly command: string };
}

/**
 * The moment that the reader sees. A worker that no longer has the cluster rebuilds it from this. A frame of a film
 * lacks the optional fields.
 */
export interface LiveMoment extends Pick<FilmFrame, 'position' | 'caption' | 'moves' | 'isDone'> {
  /** From the empty cluster on. Those after the position are ignored. */
  readonly inputs: readonly RunInput[];
  readonly values?: readonly number[];
  readonly hasLeftScript?: boolean;
  readonly names?: Names;
  readonly sequences?: readonly Sequence[];
}

export interface TickOrder {
  /** Tells the live runs of a page apart. */
  readonly id: number;
  /** Without it, the run begins at the first frame. */
  readonly from?: LiveMoment;
  readonly move?: Move;
}

/** The next frame of a live run. */
export interface Tick {
  readonly frame: Omit<FilmFrame, 'startMs'>;
  readonly moment: LiveMoment;
  readonly options: Run['options'];
  /** A sample of the requests that have ended since the last frame. */
  readonly requests: readonly Omit<FilmRequest, 'endMs'>[];
  /** How long the frame is shown. */
  readonly shownMs: number;
  /** The cluster's time since the first frame. */
  readonly elapsedMs: number;
  /** A setting may differ from the reader's choice, because its action has failed or something has undone it. */
  readonly hasOverruled: boolean;
  /** Nothing more is expected until the reader's next move. */
  readonly isAtRest: boolean;
}
