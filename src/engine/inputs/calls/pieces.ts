import type { RestResponse } from '../../../model/api/rest.ts';
import type { WatchEvent } from '../../api/client/messages.ts';

/** What a program outside the cluster hears of its request, piece by piece. */
export type Piece =
  /** A request that lasts has not been refused. */
  | { readonly is: 'open' }
  | { readonly is: 'events'; readonly events: readonly WatchEvent[] }
  /** Of a log that is followed, or of a session in a container. */
  | { readonly is: 'data'; readonly text: string; readonly isError?: true }
  /** Status 0: the API server could not be reached. */
  | { readonly is: 'answer'; readonly response: RestResponse }
  /** A watch or a log is over. */
  | { readonly is: 'end' };

export type Hear = (piece: Piece) => void;

/** Whether nothing follows it. */
export const isLastPiece = ({ is }: Piece): boolean => is === 'answer' || is === 'end';
