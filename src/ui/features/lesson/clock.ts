import { noteReaderPause } from '../../session/reader-pause.ts';
import type { Session } from '../../session/session.ts';
import { type LessonState, lessonStore } from './store.ts';

/** While a stop plays, its lesson moves the clock, although the engine itself is paused. */
export const movesClock = ({ phase, auto, isHeld }: LessonState): boolean =>
  phase === 'playing' && auto !== 'nothing' && !isHeld;

/** Pauses whatever moves the clock, or lets it go on. */
export function toggleClock(session: Session): void {
  const lesson = lessonStore(session).getState();
  const isRunning = session.playback.getState().playing || movesClock(lesson);
  noteReaderPause(session, isRunning);
  if (isRunning) session.source.pause();
  if (lesson.phase === 'playing' && !lesson.isHeld)
    void import('./runner.ts').then(({ setAuto }) => setAuto(session, isRunning ? 'nothing' : 'beats'));
  else if (!isRunning) session.source.play();
}
