import { DONT_KNOW } from '../../../../model/lessons/lesson.ts';
import { runAction } from '../../../features/actions/actions.ts';
import {
  answer,
  goTo,
  next,
  previous,
  previousStep,
  setAuto,
  skip,
  solveTask,
} from '../../../features/lesson/runner.ts';
import { isAsking, playsWithoutBeats } from '../../../features/lesson/standing.ts';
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
import { isAheadOfUsers, isStillAhead, statesResult } from './ahead.ts';
import { isMeantFor, type Press } from './presses.ts';
import { slideNow, turnPage } from './slide.ts';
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
  const state = lessonStore(session).getState();
  // Acting is what a stop with tasks asks for, and the story of a solution may arrive after the task is ticked off.
  if (stopOf(state)?.tasks) return false;
  const { visits, index, phase, isBusy } = state;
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

const questionOf = perSession((): { shownAt?: number } => ({}));

/** Notes that a question has come onto the wall. What comes back ends this. */
export function showQuestion(session: Session): () => void {
  const question = questionOf(session);
  question.shownAt = performance.now();
  return () => {
    question.shownAt = undefined;
  };
}

const waitOf = perSession((): { endedAt?: number } => ({}));

/** Notes that "Time passes…" has given way to a sentence, which a press that was meant for the wait must not skip. */
export function endWait(session: Session): void {
  waitOf(session).endedAt = performance.now();
}

/** Whether the room has yet to see the sentence of the step that is playing. */
function isSentenceToCome(session: Session): boolean {
  const state = lessonStore(session).getState();
  const { beat } = state;
  if (beat === undefined || playsWithoutBeats(state)) return false;
  if (isStillAhead(beat, session.mirror.now) || isAheadOfUsers(beat, session.mirror)) return true;
  const { told, story } = session.story.getState();
  const isShown = told?.isShown && story?.beats[told.beat]?.to === beat.to;
  return statesResult(beat.fact) && !isShown && wallStore(session).getState().hurried !== beat;
}

function goBack(session: Session): Promise<void> {
  const state = lessonStore(session).getState();
  const stop = stopOf(state);
  if (state.phase === 'before' || stop?.tasks) return previous(session);
  if (stop?.stepwise && state.visits[state.index]?.stopRun) return previousStep(session);
  return (stop?.question ?? (stop?.do && stop.intro)) ? goTo(session, state.index) : previous(session);
}

/** One press of a clicker: through the pages of a slide, the beats of its story, and on to the next stop. The first only ends a blank. */
export function move(session: Session, to: Move, press: Press = { timeStamp: performance.now(), repeat: false }): void {
  const { isBlank } = wallStore(session).getState();
  if (isBlank || to === 'blank') {
    setBlank(session, !isBlank);
    return;
  }
  wallStore(session).setState({ spot: undefined, tool: undefined });
  explainNothing();
  const state = lessonStore(session).getState();
  const { lesson, phase, index } = state;
  const stop = stopOf(state);
  // The head of a stop that is being prepared is on the wall already, so End is meant for that stop.
  const { preparing = -1 } = state;
  const coming = lesson?.stops[preparing];
  if (to === 'result' && coming?.do && !coming.question && !press.repeat) void goTo(session, preparing, 'reached');
  // A press is meant for the slide that is seen. Kept for later, it would run past a question or a result.
  if (state.isBusy || wallStore(session).getState().isSkipping) return;
  const wouldAnswer = to !== 'previous' && slideNow(session).page === 'question';
  if (wouldAnswer && !isMeantFor(questionOf(session).shownAt, press)) return;
  if (phase === 'playing' && to !== 'result' && to !== 'previous') {
    if (isSentenceToCome(session)) {
      wallStore(session).setState({ hurried: state.beat });
      return;
    }
    const { endedAt } = waitOf(session);
    if (endedAt !== undefined && !isMeantFor(endedAt, { timeStamp: press.timeStamp, repeat: false })) return;
  }
  if (to === 'result' && phase !== 'playing') {
    if (phase === 'before' && (stop?.do ?? stop?.until)) void goTo(session, index, 'reached');
    return;
  }
  if (turnPage(session, to === 'previous' ? -1 : 1)) return;
  if (to === 'next') setAuto(session, 'beats');
  if (lesson === undefined) runAction(session, to === 'previous' ? 'step-back' : 'step');
  else if (to === 'previous') void goBack(session);
  else if (to === 'beat' && isAside(session) && hasNextBeat(session.story.getState())) session.source.beat('next');
  else if (isAtEnd(state)) say(session, TEXT.over);
  else if (stop?.tasks && isAsking(state)) void answer(session, DONT_KNOW, true);
  else if (stop?.tasks && phase === 'before') void solveTask(session, openTaskOf(state));
  else if (to === 'result') {
    wallStore(session).setState({ isSkipping: true });
    void skip(session);
  } else void next(session);
}

/** Notes when a skipped stop has reached its result. What comes back ends this. */
export function watchSkipping(session: Session): () => void {
  const end = (): void => wallStore(session).setState({ isSkipping: false });
  const unsubscribe = lessonStore(session).subscribe(({ phase, problems }) => {
    if (phase !== 'playing' || problems.length > 0) end();
  });
  return () => {
    unsubscribe();
    end();
  };
}

/** A lesson that was paused and then stepped to the end of a stop goes on by itself again, without starting the clock. */
export function playOrPause(session: Session): void {
  const { phase, auto } = lessonStore(session).getState();
  const { playing } = session.playback.getState();
  if (!playing && phase !== 'playing' && auto === 'nothing') setAuto(session, 'beats');
  else runAction(session, 'play-pause');
}
