import type { Piece } from '../../../model/protocol/bridge.ts';

export type { Piece };

export type PieceListener = (piece: Piece) => void;

/** Whether nothing follows it. */
export const isLastPiece = ({ is }: Piece): boolean => is === 'answer' || is === 'end';
