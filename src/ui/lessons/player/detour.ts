/** A detour is free play in a branch that leaves a stop. The lesson is held meanwhile, and goes on as if it had never been. */

import { Queue } from '../../../client/queue.ts';
import type { DetourStart } from '../../../model/protocol/detour.ts';
import { unservedBy } from '../../../model/traffic/tallies.ts';
import { stepperOf } from '../../session/calls.ts';
import { putToolsAway } from '../../session/dock.ts';
import { perSession } from '../../session/per-session.ts';
import { hasReaderPaused, noteReaderPause } from '../../session/reader-pause.ts';
import type { Session } from '../../session/session.ts';
import { openView } from '../../session/view.ts';
import { when } from '../../session/when.ts';
import { type Detour, detourStore, type HeldPlace } from './detour-store.ts';
import { bringUsers } from './detour-users.ts';
import { goOnInTime, interrupt, tell, walkOf } from './runner.ts';
import { keepsPicture } from './stop-view.ts';
import { type LessonPlace, lessonStore, visitsSoFar } from './store.ts';

/** Leaving and returning take turns. They have a queue of their own, because the lesson ignores presses meanwhile. */
const queueOf = perSession(() => new Queue());

/** Leaves the stop, whose picture stays if it has one. It does nothing without a lesson, or during a detour. */
export const beginDetour = (session: Session): Promise<void> =>
  queueOf(session).add(async () => {
    const { lesson, isHeld, auto, beat } = await when(lessonStore(session), ({ isBusy }) => !isBusy);
    if (lesson === undefined || isHeld || session.playback.getState().stopped) return;
    const wasPaused = hasReaderPaused(session);
    const place = holdLesson(session);
    noteReaderPause(session, false);
    if (!keepsPicture(session)) openView(session, 'map');
    const start = await branchOff(session);
    session.direction.setState({ commandsFrom: start.at });
    const { faults, etcdRevision, users } = session.mirror;
    const leftBySlides = { faults: faults.map(({ id }) => id), etcdRevision, unserved: unservedBy(users) };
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

/** Returns to the stop as it was left. It does nothing outside a detour. */
export const endDetour = (session: Session): Promise<void> =>
  queueOf(session).add(async () => {
    const { detour } = detourStore(session).getState();
    if (detour === undefined) return;
    putToolsAway(session);
    session.view.setState({ selection: null, sheet: null, connecting: null, refusal: null });
    session.source.detour?.({ do: 'return', to: detour.start });
    await resumeLesson(session, detour.held);
    noteReaderPause(session, detour.wasPaused);
  });

/** Goes on with a detour after a reload. A run may have only the detour's own branch, so the lesson forgets what came after the stop. */
export function restoreDetour(session: Session, detour: Detour, { index, phase }: LessonPlace): void {
  const { auto, beat, start } = detour;
  holdLesson(session);
  session.direction.setState({ commandsFrom: start.at });
  const visits = visitsSoFar({ ...lessonStore(session).getState(), index, phase });
  lessonStore(session).setState({ phase, visits, auto, beat });
  detourStore(session).setState({ detour: { ...detour, start: { ...start, branch: undefined } } });
  session.view.setState({ presenting: true, dialog: null });
}

/** Pauses the cluster and leaves it to free play. Until the lesson is resumed, it directs nothing and ignores presses. */
export function holdLesson(session: Session): HeldPlace {
  const { frameNow, speed, playing } = session.playback.getState();
  const { address, choices, outer, map, selection } = session.view.getState();
  const telling = interrupt(session);
  session.source.pause();
  lessonStore(session).setState({ isHeld: true });
  return { at: frameNow, telling, view: { address, choices, outer, map, selection }, speed, playing };
}

/** Goes on where the lesson was held. The engine has to be on the lesson's branch again, or on its way there. */
export async function resumeLesson(session: Session, held: HeldPlace): Promise<void> {
  const store = lessonStore(session);
  if (!store.getState().isHeld) return;
  const mine = walkOf(session).opened;
  session.source.pause();
  session.source.speed(held.speed);
  session.source.seek(held.at);
  await stepperOf(session).passTo(held.at);
  if (mine !== walkOf(session).opened || !store.getState().isHeld) return;
  walkOf(session).branch = session.mirror.branch;
  openView(session, held.view.address);
  session.view.setState(held.view);
  store.setState({ isHeld: false });
  if (store.getState().phase === 'playing') tell(session, held.telling, store.getState().beat);
  else if (held.playing) session.source.play();
  goOnInTime(session);
}
