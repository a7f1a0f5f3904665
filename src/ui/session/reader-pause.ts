/** A lesson or an address may hold the clock until the reader acts. A pause that the reader has asked for outlasts acts. */
import { createImmerStore } from '../kit/immer-store.ts';
import { perSession } from './per-session.ts';
import type { Session } from './session.ts';

export const readerPauseStore = perSession(
  () => createImmerStore({ isPaused: false }),
  (session): void => {
    session.playback.subscribe(({ playing }, before) => {
      // An example runs the clock while it is being set up.
      const isPreparing = session.view.getState().choices.preparing !== undefined;
      if (playing && !before.playing && !isPreparing) noteReaderPause(session, false);
    });
  },
);

export const noteReaderPause = (session: Session, isPaused: boolean): void =>
  readerPauseStore(session).setState({ isPaused });

export const hasReaderPaused = (session: Session): boolean => readerPauseStore(session).getState().isPaused;

export function playUnlessPaused(session: Session): void {
  if (!hasReaderPaused(session)) session.source.play();
}
