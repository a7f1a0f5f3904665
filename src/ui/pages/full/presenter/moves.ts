import { runAct } from '../../../features/acts/acts.ts';
import { goTo, next, previous, setAuto, skip } from '../../../features/lesson/runner.ts';
import { isAtEnd, lessonStore, stopOf } from '../../../features/lesson/store.ts';
import type { Move } from '../../../features/teach/notes-line.ts';
import { wall } from '../../../features/teach/wall.ts';
import { cluster } from '../../../session/cluster.ts';
import { direct, direction } from '../../../session/direction.ts';
import { playback } from '../../../session/playback.ts';
import { say } from '../../../session/said.ts';
import { hasNextBeat, story } from '../../../session/story.ts';
import { TEXT } from './text.ts';

/** Lets time go on as it did before the screen was blanked. */
let resume: (() => void) | undefined;

/** A blank screen stops time, also in the middle of a beat. */
export function setBlank(isBlank: boolean): void {
  if (isBlank === wall.getState().isBlank) return;
  wall.setState({ isBlank });
  cluster().visible(!isBlank);
  if (!isBlank) {
    resume?.();
    return;
  }
  const { playing } = playback.getState();
  const { auto } = lessonStore.getState();
  setAuto('nothing');
  if (playing) cluster().pause();
  resume = () => {
    setAuto(auto);
    if (playing) cluster().play();
  };
}

/** Whether what is told follows from something that the teacher did between the lesson's stops. */
function isAside(): boolean {
  const { visits, index, phase, isBusy } = lessonStore.getState();
  const visit = visits[index];
  const since = story.getState().story?.since ?? -1;
  if (visit === undefined || phase === 'playing' || isBusy || since === visit.leg?.since) return false;
  const at = phase === 'reached' ? (visit.leg?.end ?? visit.at) : visit.at;
  return since >= at && playback.getState().frameNow > at;
}

/** Then the stage tells that, with all its parts, until the lesson goes on; what comes back ends this. */
export const tellAsides = (): (() => void) =>
  story.subscribe(() => {
    if (Object.keys(direction.getState()).length > 0 && isAside()) direct({});
  });

/** One press of a clicker: from stop to stop in a lesson, otherwise from beat to beat. The first only ends a blank. */
export function move(to: Move): void {
  const { isBlank } = wall.getState();
  if (isBlank || to === 'blank') {
    setBlank(!isBlank);
    return;
  }
  wall.setState({ spot: undefined, tool: undefined });
  const state = lessonStore.getState();
  const { lesson, phase, index } = state;
  if (to === 'next') setAuto('beats');
  if (lesson === undefined) runAct(to === 'previous' ? 'step-back' : 'step');
  else if (to === 'previous') void (phase !== 'before' && stopOf(state)?.question ? goTo(index) : previous());
  else if (to === 'beat' && isAside() && hasNextBeat(story.getState())) cluster().beat('next');
  else if (isAtEnd(state)) say(TEXT.over);
  else void (to === 'next' && phase === 'playing' ? skip() : next());
}

/** Within a stop it is the lesson that lets the beats go on. */
export function playOrPause(): void {
  const { phase, auto } = lessonStore.getState();
  if (phase === 'playing' || auto === 'nothing') setAuto(auto === 'nothing' ? 'beats' : 'nothing');
  else runAct('play-pause');
}
