/** The page's thread is busy for as long as it reads a message, so a frame with many objects travels in pieces. */

import type { FromWorker } from '../../model/channel/messages.ts';
import type { Frame } from '../../model/state/frame.ts';

const OBJECTS_PER_PIECE = 60;

/** Objects of the frame that follows, or any other message. */
export type Piece = Frame['objects'] | FromWorker;

export function piecesOf(message: FromWorker): Piece[] {
  if (!('frame' in message) || message.frame.objects.length <= OBJECTS_PER_PIECE) return [message];
  const { objects } = message.frame;
  const pieces = Array.from({ length: Math.ceil(objects.length / OBJECTS_PER_PIECE) }, (_, i) =>
    objects.slice(i * OBJECTS_PER_PIECE, (i + 1) * OBJECTS_PER_PIECE),
  );
  return [...pieces, { ...message, frame: { ...message.frame, objects: [] } }];
}

/** Puts the pieces together again, and passes on whole messages. */
export function joinPieces(hear: (message: FromWorker) => void): (piece: Piece) => void {
  const waiting: Frame['objects'][] = [];
  return (piece) => {
    if (!('type' in piece)) waiting.push(piece);
    else if (!('frame' in piece) || waiting.length === 0) hear(piece);
    else hear({ ...piece, frame: { ...piece.frame, objects: waiting.splice(0).flat() } });
  };
}
