import { DONT_KNOW } from '../../../../model/lessons/lesson.ts';
import { runAction } from '../../../features/actions/actions.ts';
import { answer, goTo, next, previous, setAuto, skip, solveTask } from '../../../features/lesson/runner.ts';
import { isAsking } from '../../../features/lesson/standing.ts';
import { isAtEnd, lessonStore, stopOf } from '../../../features/lesson/store.ts';
import { openTaskOf } from '../../../features/lesson/task-steps.ts';
import type { Move } from '../../../features/teach/notes-line.ts';
import { isUndirected } from '../../../features/teach/scene.ts';
import { wallStore } from '../../../features/teach/wall.ts';
import { explainNothing } from '../../../kit/terms/explaining.ts';
import { direct } from '../../../session/direction.ts';
import { perSession } from '../../../session/per-session.ts';
import { say } from '../../../session/said.ts';
import type { Session } from '../../../session/session.ts';
import { hasNextBeat } from '../../../session/story.ts';
import { turnPage } from './slide.ts';
import { TEXT } from './text.ts';

interface Pause {
  /** Lets time go on as it did before the screen was blanked. */
  resume?: () => void;
}

const pauseOf = perSession((): Pause => ({}));

/** A blank screen stops time, also in the middle of a beat. */
export function setBlank(session: Session, isBlank: boolean): void {
  const pause = pauseOf(session);
  if (isBlank === wallStore(session).getState().isBlank) return;
  wallStore(session).setState({ isBlank });
  session.source.visible(!isBlank);
  if (!isBlank) {
    pause.resume?.();
    return;
  }
  const { playing } = session.playback.getState();
  const { auto } = lessonStore(session).getState();
  setAuto(session, 'nothing');
  if (playing) session.source.pause();
  pause.resume = () => {
    setAuto(session, auto);
    if (playing) session.source.play();
  };
}

/** Whether what is told follows from something that the teacher did between the lesson's stops. */
function isAside(session: Session): boolean {
  const { visits, index, phase, isBusy } = lessonStore(session).getState();
  const visit = visits[index];
  const since = session.story.getState().story?.since ?? -1;
  if (visit === undefined || phase === 'playing' || isBusy || since === visit.stopRun?.since) return false;
  const at = phase === 'reached' ? (visit.stopRun?.end ?? visit.at) : visit.at;
  return since >= at && session.playback.getState().frameNow > at;
}

/** Then the stage tells that, with all its parts, until the lesson goes on; what comes back ends this. */
export const tellAsides = (session: Session): (() => void) =>
  session.story.subscribe(() => {
    // What has prepared the stop stays out of sight.
    const { commandsFrom } = session.direction.getState();
    if (!isUndirected(session) && isAside(session)) direct(session, { commandsFrom });
  });

/** One press of a clicker: through the pages of a slide, and then from stop to stop in a lesson, or else from beat to beat. The first only ends a blank. */
export function move(session: Session, to: Move): void {
  const { isBlank, presses = 0 } = wallStore(session).getState();
  if (isBlank || to === 'blank') {
    setBlank(session, !isBlank);
    return;
  }
  wallStore(session).setState({ spot: undefined, tool: undefined });
  explainNothing();
  const state = lessonStore(session).getState();
  const { lesson, phase, index } = state;
  const stop = stopOf(state);
  if (isWaiting(session)) {
    // A single step of a story that has to wait would come too late.
    if (to !== 'beat' || phase !== 'playing')
      wallStore(session).setState({ presses: presses + (to === 'previous' ? -1 : 1) });
    return;
  }
  if (turnPage(session, to === 'previous' ? -1 : 1)) return;
  if (to === 'next') setAuto(session, 'beats');
  if (lesson === undefined) runAction(session, to === 'previous' ? 'step-back' : 'step');
  else if (to === 'previous')
    void (phase !== 'before' && stop?.question && !stop.tasks ? goTo(session, index) : previous(session));
  else if (to === 'beat' && isAside(session) && hasNextBeat(session.story.getState())) session.source.beat('next');
  else if (isAtEnd(state)) say(session, TEXT.over);
  else if (stop?.tasks && isAsking(state)) void answer(session, DONT_KNOW, true);
  else if (stop?.tasks && phase === 'before') void solveTask(session, openTaskOf(state));
  else if (to === 'next' && phase === 'playing' && !stop?.stepwise) {
    wallStore(session).setState({ isSkipping: true });
    void skip(session);
  } else void next(session);
}

const isWaiting = (session: Session): boolean =>
  lessonStore(session).getState().isBusy || wallStore(session).getState().isSkipping === true;

/** Takes the presses that have waited, each on the slide that the one before has brought. What comes back ends this. */
export function takeWaitingPresses(session: Session): () => void {
  const wall = wallStore(session);
  let timer: ReturnType<typeof setTimeout> | undefined;
  const takeSoon = (): void => {
    clearTimeout(timer);
    timer = setTimeout(() => {
      const { presses = 0, isBlank } = wall.getState();
      if (presses === 0 || isBlank || isWaiting(session)) return;
      wall.setState({ presses: presses - Math.sign(presses) });
      move(session, presses > 0 ? 'next' : 'previous');
      takeSoon();
    });
  };
  const unsubscribe = lessonStore(session).subscribe(({ lesson, phase, problems }, before) => {
    if (lesson !== before.lesson || problems.length > 0) wall.setState({ isSkipping: false, presses: 0 });
    else if (phase !== 'playing') wall.setState({ isSkipping: false });
    takeSoon();
  });
  return () => {
    unsubscribe();
    clearTimeout(timer);
    wall.setState({ isSkipping: false, presses: 0 });
  };
}

/** Within a stop it is the lesson that lets the beats go on. */
export function playOrPause(session: Session): void {
  const { phase, auto } = lessonStore(session).getState();
  if (phase === 'playing' || auto === 'nothing') setAuto(session, auto === 'nothing' ? 'beats' : 'nothing');
  else runAction(session, 'play-pause');
}
