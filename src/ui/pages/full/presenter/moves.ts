import { DONT_KNOW } from '../../../../lessons/format/lesson.ts';
import { progressOf } from '../../../../scene/health/what-is-said.ts';
import { runAction } from '../../../features/actions/actions.ts';
import { createImmerStore } from '../../../kit/immer-store.ts';
import { explainNothing } from '../../../kit/terms/explaining.ts';
import { endDetour } from '../../../lessons/player/detour.ts';
import { detourStore } from '../../../lessons/player/detour-store.ts';
import {
  answer,
  goTo,
  next,
  previous,
  previousStep,
  setAuto,
  skip,
  solveTask,
} from '../../../lessons/player/runner.ts';
import { isAsking, playsWithoutBeats } from '../../../lessons/player/standing.ts';
import { isAtEnd, lessonStore, stopOf } from '../../../lessons/player/store.ts';
import { openTaskOf } from '../../../lessons/player/task-stops.ts';
import type { Move } from '../../../lessons/teach/notes-line.ts';
import { wallStore } from '../../../lessons/teach/wall.ts';
import { call } from '../../../session/calls.ts';
import { skipWait } from '../../../session/countdown.ts';
import { perSession } from '../../../session/per-session.ts';
import { say } from '../../../session/said.ts';
import type { Session } from '../../../session/session.ts';
import { hasNextBeat } from '../../../session/story.ts';
import { foldTerminal } from './dock-height.ts';
import { isMeantFor, type Press } from './presses.ts';
import { shownStop, turnPage } from './shown-stop.ts';
import { TEXT } from './text.ts';
import { isLive } from './what-if.ts';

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
  return beat !== undefined && !playsWithoutBeats(state) && progressOf(beat, session.mirror) === 'ahead';
}

function goBack(session: Session): Promise<void> {
  const state = lessonStore(session).getState();
  const stop = stopOf(state);
  if (state.phase === 'before' || stop?.tasks) return previous(session);
  if (stop?.stepwise && state.visits[state.index]?.stopRun) return previousStep(session);
  return (stop?.question ?? (stop?.do && stop.intro)) ? goTo(session, state.index) : previous(session);
}

/** One press of a clicker: through the pages of a stop, the beats of its story, and on to the next one. The first only ends a blank. */
export function move(session: Session, to: Move, press: Press = { timeStamp: performance.now(), repeat: false }): void {
  const { isBlank } = wallStore(session).getState();
  if (isBlank || to === 'blank') {
    setBlank(session, !isBlank);
    return;
  }
  wallStore(session).setState({ spot: undefined, tool: undefined });
  explainNothing();
  const state = lessonStore(session).getState();
  if (isLive(state) || to === 'return') {
    moveInStory(session, to);
    return;
  }
  const { lesson, phase, index } = state;
  const stop = stopOf(state);
  // The head of a stop that is being prepared is on the wall already, so End is meant for that stop.
  const { preparing = -1 } = state;
  const coming = lesson?.stops[preparing];
  if (to === 'result' && coming?.do && !coming.question && !press.repeat) void goTo(session, preparing, 'reached');
  // A press is meant for the stop that is seen. Kept for later, it would run past a question or a result.
  if (state.isBusy || wallStore(session).getState().isSkipping) return;
  const wouldAnswer = to !== 'previous' && shownStop(session).page === 'question';
  if (wouldAnswer && !isMeantFor(questionOf(session).shownAt, press)) return;
  if (phase === 'playing' && to !== 'result' && to !== 'previous') {
    if (isSentenceToCome(session)) return;
    const { endedAt } = waitOf(session);
    if (endedAt !== undefined && !isMeantFor(endedAt, { timeStamp: press.timeStamp, repeat: false })) return;
  }
  if (to === 'result' && phase !== 'playing') {
    if (phase === 'before' && (stop?.do ?? stop?.until)) void goTo(session, index, 'reached');
    return;
  }
  if (turnPage(session, to === 'previous' ? -1 : 1)) return;
  if (to === 'next') setAuto(session, 'beats');
  if (to === 'previous') void goBack(session);
  else if (isAtEnd(state)) say(session, TEXT.over);
  else if (stop?.tasks && isAsking(state)) void answer(session, DONT_KNOW, true);
  else if (stop?.tasks && phase === 'before') void solveTask(session, openTaskOf(state));
  else if (to === 'result') {
    wallStore(session).setState({ isSkipping: true });
    void skip(session);
  } else void next(session);
}

/** The story whose last step the presenter has left for its answer. */
export const passedStore = perSession(() => createImmerStore<{ readonly story?: number }>({}));

/** Outside a lesson, the clicker steps through the story. */
function moveInStory(session: Session, to: Exclude<Move, 'blank'>): void {
  const { story, told, list, beat } = session.story.getState();
  const { frameNow, rate, playing, countdown } = session.playback.getState();
  const { detour } = detourStore(session).getState();
  const coming = told?.isShown && story?.beats[told.beat + 1];
  foldTerminal(session);
  const passed = passedStore(session);
  const isAtLastStep = told?.isShown && !hasNextBeat(session.story.getState());
  const leadsToAnswer = to !== 'previous' && to !== 'return' && (to === 'result' || isAtLastStep);
  const wasPassed = passed.getState().story === told?.story;
  passed.setState({ story: leadsToAnswer ? told?.story : undefined });
  if (to !== 'result' && leadsToAnswer && !wasPassed) return;
  if (to === 'return') void endDetour(session);
  // The page may not have heard yet of the story that a command has begun, so only the worker knows what is left.
  else if (to === 'result') session.source.runUntilIdle();
  else if (to === 'previous') {
    // Whoever steps back wants to talk about that step.
    session.source.pause();
    // What was told before a detour belongs to its stop.
    const hasEarlier =
      (told?.beat ?? 0) > 0 ||
      list.some(({ since }) => since >= (detour?.start.at ?? 0) && since < (story?.since ?? frameNow));
    if (!detour || hasEarlier) runAction(session, 'step-back');
  } else if (told?.isShown === false && beat && progressOf(beat, session.mirror) === 'ahead') {
    // The room has yet to see this step's sentence. Only a paused step can be finished without beginning the next.
    session.source.pause();
    session.source.beat(told.beat, true);
    if (playing) session.source.play();
  } else if (countdown !== undefined && !countdown.isEnding) skipWait(session);
  // While the clock runs in real time for a command, the story only keeps up with it.
  else if (coming && rate === 1) void call(session, 'run', 'pass', coming.to);
  else runAction(session, 'step');
}

export async function goToStop(session: Session, index: number): Promise<void> {
  if (lessonStore(session).getState().isHeld) await endDetour(session);
  await goTo(session, index);
}

/** Notes when a skipped stop has reached its result. What comes back ends this. */
export function watchSkipping(session: Session): () => void {
  const end = (): void => wallStore(session).setState({ isSkipping: false });
  const unsubscribe = lessonStore(session).subscribe(({ phase, problems, isHeld }) => {
    if (isHeld || phase !== 'playing' || problems.length > 0) end();
  });
  return () => {
    unsubscribe();
    end();
  };
}

/** A lesson that was paused and then stepped to the end of a stop goes on by itself again, without starting the clock. */
export function playOrPause(session: Session): void {
  const state = lessonStore(session).getState();
  const { phase, auto } = state;
  const { playing } = session.playback.getState();
  if (!isLive(state) && !playing && phase !== 'playing' && auto === 'nothing') setAuto(session, 'beats');
  else runAction(session, 'play-pause');
}
