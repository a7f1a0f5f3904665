import type { Piece } from '../../../model/visit.ts';

export type { Piece };

export type Hear = (piece: Piece) => void;

/** Whether nothing follows it. */
export const isLastPiece = ({ is }: Piece): boolean => is === 'answer' || is === 'end';
