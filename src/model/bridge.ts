/** The messages between the bridge and a cluster that carry the requests of real programs. */

import type { RestRequest, RestResponse } from './api/rest.ts';
import type { WatchEvent } from './api/watch.ts';

export type BridgeRequest = { readonly id: number } & (
  | { readonly do: 'open'; readonly request: RestRequest }
  /** A line for a session; without text, the end of its input. */
  | { readonly do: 'type'; readonly text?: string }
  | { readonly do: 'close' }
);

/** One piece of the response to a real program's request. */
export type Piece =
  /** A streaming request was accepted. */
  | { readonly is: 'open' }
  | { readonly is: 'events'; readonly events: readonly WatchEvent[] }
  /** Of a log that is followed, or of a session in a container. */
  | { readonly is: 'data'; readonly text: string; readonly isError?: true }
  /** Status 0: the API server could not be reached. */
  | { readonly is: 'answer'; readonly response: RestResponse }
  /** A watch or a log is over. */
  | { readonly is: 'end' };

export interface BridgeResponse {
  readonly id: number;
  readonly piece: Piece;
}

/** What the bridge says to a page. */
export type ToPage =
  /** `isYours`: no other page is the cluster. */
  { readonly do: 'greet'; readonly isYours: boolean; readonly exportLine: string } | BridgeRequest;
