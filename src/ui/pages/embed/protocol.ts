/** What an embed and the page around it say to each other; docs/authors/embed-protocol.md. Version 1 may grow, but never changes. */
import type { Still } from './picture.ts';

export const VERSION = 1;

export type Command =
  | { readonly command: 'hello' | 'still' | 'play' | 'pause' | 'next' | 'previous' }
  /** To a stop of a lesson, by name or number, or to a second of a run. At its `end`, the stop has happened. */
  | { readonly command: 'seek'; readonly to: string | number; readonly at?: 'start' | 'end' }
  /** A command line, or an act as a saved run has it. */
  | { readonly command: 'act'; readonly act: string | object }
  | { readonly command: 'theme'; readonly theme: 'light' | 'dark' | 'auto'; readonly background?: string }
  /** Gives up its engine, unless it has started later than `since`. */
  | { readonly command: 'rest'; readonly since?: number };

export type EmbedEvent =
  | { readonly event: 'ready'; readonly title: string }
  | { readonly event: 'start'; readonly since: number }
  | {
      readonly event: 'beat';
      readonly place: number;
      readonly count?: number;
      readonly sentence: string;
      readonly seconds: number;
      readonly picture: Still;
    }
  | { readonly event: 'stop'; readonly place: number; readonly name: string; readonly picture: Still }
  | { readonly event: 'answered'; readonly stop: string; readonly answer: string | null; readonly right: boolean }
  /** The reader has done a task of a stop; `place` counts from 1. */
  | {
      readonly event: 'task';
      readonly stop: string;
      readonly place: number;
      readonly count: number;
      readonly text: string;
    }
  | { readonly event: 'goal'; readonly stop: string; readonly text: string; readonly moves: number }
  /** The answer to the command `still`: the picture of this moment, with its scene. */
  | { readonly event: 'still'; readonly picture: Still }
  | { readonly event: 'end' }
  | { readonly event: 'height'; readonly height: number }
  | { readonly event: 'error'; readonly message: string };

/** The room for a question, or for tasks and their terminal, which would otherwise be taken from the picture. */
const roomForAsking = (width: number): number => (width < 600 ? 400 : 200);

/** The height in which the stage says all, in CSS pixels. Below 600 the sentence stands under the picture. */
export const heightFor = (width: number, isAsking = false): number =>
  (width < 760 ? 600 : 560) + (isAsking ? roomForAsking(width) : 0);
