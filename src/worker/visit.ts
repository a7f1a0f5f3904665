/** What the bridge and a cluster say to each other about the requests of real programs. */

import type { Piece } from '../engine/inputs/calls/pieces.ts';
import type { RestRequest } from '../model/api/rest.ts';

export type Visit = { readonly id: number } & (
  | { readonly do: 'open'; readonly request: RestRequest }
  /** A line for a session; without text, the end of its input. */
  | { readonly do: 'type'; readonly text?: string }
  | { readonly do: 'close' }
);

export interface VisitPiece {
  readonly id: number;
  readonly piece: Piece;
}

/** What the bridge says to a page. */
export type ToPage =
  /** `isYours`: no other page is the cluster. */
  { readonly do: 'greet'; readonly isYours: boolean; readonly exportLine: string } | Visit;
