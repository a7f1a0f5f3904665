import { perSession } from './per-session.ts';
import { isPast } from './playback.ts';
import type { Session } from './session.ts';

interface Seeking {
  /** Where the playhead was last asked to go; only one seek is under way at a time. */
  wanted?: number;
  underWay: boolean;
  epochThen: number;
  /** Time was running when the reader left the newest moment. */
  wasPlaying?: boolean;
}

const seekingOf = perSession((): Seeking => ({ underWay: false, epochThen: -1 }), subscribe);

function subscribe(session: Session): void {
  // After the frame that a seek asked for has been drawn the next one is sent.
  session.playback.subscribe(() => {
    if (!seekingOf(session).underWay || session.mirror.epoch === seekingOf(session).epochThen) return;
    seekingOf(session).underWay = false;
    if (seekingOf(session).wanted !== undefined) requestAnimationFrame(() => send(session));
  });
}

/** Shows another time of the branch; of many in a row the last one counts. */
export function seek(session: Session, at: number): void {
  const seeking = seekingOf(session);
  seeking.wanted = Math.max(0, Math.min(at, session.playback.getState().newest));
  if (!seeking.underWay) send(session);
}

function send(session: Session): void {
  const seeking = seekingOf(session);
  if (seeking.wanted === undefined) return;
  seeking.underWay = true;
  seeking.epochThen = session.mirror.epoch;
  const { newest } = session.playback.getState();
  session.source.seek(seeking.wanted >= newest ? Number.MAX_VALUE : seeking.wanted);
  seeking.wanted = undefined;
}

/** Stops time for a look into the past. */
export function pauseToLookBack(session: Session): void {
  if (!isInPast(session)) seekingOf(session).wasPlaying = session.playback.getState().playing;
  session.source.pause();
}

/** Time goes on there if only the look into the past has stopped it. */
export function returnToNewest(session: Session): void {
  const seeking = seekingOf(session);
  seek(session, Number.MAX_VALUE);
  if (seeking.wasPlaying) session.source.play();
  seeking.wasPlaying = false;
}

/** To the moment at which the last visible message before this one arrived. */
export function stepBack(session: Session): void {
  const { frameNow } = session.playback.getState();
  const before = session.mirror.record.messages.findLast(({ dueAt }) => dueAt < frameNow);
  seek(session, before?.dueAt ?? frameNow - 1000);
}

/** To the moment at which the next visible message after this one arrived, as far as that is known. */
export function stepOn(session: Session): void {
  const { frameNow } = session.playback.getState();
  const next = session.mirror.record.messages.find(({ dueAt }) => dueAt > frameNow);
  if (next !== undefined) seek(session, next.dueAt);
}

export const isInPast = (session: Session): boolean => isPast(session.playback.getState());
