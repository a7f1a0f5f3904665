/** A detour is free play in a branch that leaves a slide. The lesson is held meanwhile, and goes on as if it had never been. */

import type { DetourStart, LeftBySlides } from '../../../model/protocol/detour.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { direct } from '../../session/direction.ts';
import { perSession } from '../../session/per-session.ts';
import { preferences } from '../../session/preferences.ts';
import { hasReaderPaused, noteReaderPause } from '../../session/reader-pause.ts';
import type { Session } from '../../session/session.ts';
import { openView } from '../../session/view.ts';
import { when } from '../../session/when.ts';
import { bringUsers } from './detour-users.ts';
import { type HeldPlace, holdLesson, resumeLesson } from './runner.ts';
import { type LessonPlace, type LessonState, lessonStore } from './store.ts';

/** All that the way back needs, as plain JSON. */
export interface Detour extends Pick<LessonState, 'auto' | 'beat'> {
  readonly start: DetourStart;
  readonly held: HeldPlace;
  readonly wasPaused: boolean;
  readonly leftBySlides?: LeftBySlides;
}

export const detourStore = perSession(
  () => createImmerStore<{ readonly detour?: Detour }>({}),
  // Another lesson ends a detour too.
  (session): void => {
    lessonStore(session).subscribe(({ isHeld }, before) => {
      if (before.isHeld && !isHeld) detourStore(session).setState({ detour: undefined });
    });
  },
);

const queueOf = perSession(() => ({ last: Promise.resolve() }));

/** Leaving and returning take turns, however quickly they are asked for. */
function inTurn(session: Session, task: () => Promise<void>): Promise<void> {
  const queue = queueOf(session);
  queue.last = queue.last.then(task, task);
  return queue.last;
}

/** Leaves the slide for the map. It does nothing without a lesson, or during a detour. */
export const beginDetour = (session: Session): Promise<void> =>
  inTurn(session, async () => {
    const { lesson, isHeld, auto, beat } = await when(lessonStore(session), ({ isBusy }) => !isBusy);
    if (lesson === undefined || isHeld || session.playback.getState().stopped) return;
    const wasPaused = hasReaderPaused(session);
    const place = holdLesson(session);
    noteReaderPause(session, false);
    openView(session, 'map');
    const start = await branchOff(session);
    direct(session, { commandsFrom: start.at });
    const { faults, etcdRevision } = session.mirror;
    const leftBySlides = { faults: faults.map(({ id }) => id), etcdRevision };
    await bringUsers(session);
    session.source.detour?.({ do: 'open' });
    // The engine may have been a frame ahead of the page, and a selection belongs to the detour that it has begun.
    const held = { ...place, at: start.at, view: { ...place.view, selection: null } };
    detourStore(session).setState({ detour: { start, held, wasPaused, auto, beat, leftBySlides } });
  });

function branchOff({ source }: Session): Promise<DetourStart> {
  return new Promise((resolve) => {
    const stop = source.subscribe((event) => {
      if (event.type !== 'detourBegun') return;
      stop();
      resolve(event.start);
    });
    source.detour?.({ do: 'begin' });
  });
}

/** Returns to the slide as it was left. It does nothing outside a detour. */
export const endDetour = (session: Session): Promise<void> =>
  inTurn(session, async () => {
    const { detour } = detourStore(session).getState();
    if (detour === undefined) return;
    preferences.setState({ dockOpen: false });
    session.view.setState({ selection: null, sheet: null, connecting: null, refusal: null });
    session.source.detour?.({ do: 'return', to: detour.start });
    await resumeLesson(session, detour.held);
    noteReaderPause(session, detour.wasPaused);
  });

/** Goes on with a detour after a reload. Only its own branch was saved, so the lesson forgets what came after the slide. */
export function restoreDetour(session: Session, detour: Detour, { index, phase }: LessonPlace): void {
  const { auto, beat, start } = detour;
  holdLesson(session);
  direct(session, { commandsFrom: start.at });
  const visits = lessonStore(session)
    .getState()
    .visits.slice(0, index + 1)
    .map((visit, i) => (i === index && phase === 'before' ? { ...visit, stopRun: undefined } : visit));
  lessonStore(session).setState({ phase, visits, auto, beat });
  detourStore(session).setState({ detour: { ...detour, start: { ...start, branch: undefined } } });
  session.view.setState({ presenting: true, dialog: null });
}
