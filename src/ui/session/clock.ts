import { guideOf } from './guide.ts';
import { noteReaderPause } from './reader-pause.ts';
import type { Session } from './session.ts';

/** Pauses whatever moves the clock, or lets it go on. */
export function toggleClock(session: Session): void {
  const guide = guideOf(session);
  const isRunning = session.playback.getState().playing || guide?.movesClock === true;
  noteReaderPause(session, isRunning);
  if (isRunning) session.source.pause();
  if (guide?.setPaused) guide.setPaused(isRunning);
  else if (!isRunning) session.source.play();
}
