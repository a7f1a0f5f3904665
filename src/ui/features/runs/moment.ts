/** A moment is a run and how it was looked at: links, files, reloads and "Open in Orrery" carry the same. */

import { isSystemKey } from '../../../model/objects/keys.ts';
import { runToPayload } from '../../../runs/file/run-file.ts';
import { clamp } from '../../../scene/kit/geometry.ts';
import { unsavedWork } from '../../kit/unsaved.ts';
import { runThatStopped } from '../../session/cluster.ts';
import { dismissMenu } from '../../session/dismissed-menu.ts';
import { type Drafts, draftsStore, hasDrafts } from '../../session/drafts.ts';
import { closeLesson, guideOf, guideStore, lessonSupport } from '../../session/guide.ts';
import { loadRun } from '../../session/load-run.ts';
import type { PlaybackState } from '../../session/playback.ts';
import { preferences } from '../../session/preferences.ts';
import { keepRowOrder, rowOrderOf } from '../../session/row-order.ts';
import type { Session } from '../../session/session.ts';
import { mayShare, SHARE, sharing } from '../../session/sharing.ts';
import { tell } from '../../session/story.ts';
import { unsentStore } from '../../session/typed.ts';
import { openView, select, setChoice } from '../../session/view.ts';
import { type Moment, readMoment, type Sight } from './read.ts';
import { TEXT } from './text.ts';

/** What is shown now; of an engine that has stopped, the run that stopped it. `isQuick`: without the digest of its end. */
export async function takeMoment(session: Session, isQuick = false): Promise<Moment> {
  const sight = sightNow(session);
  const run =
    session.playback.getState().stopped === undefined
      ? await session.source.query({ ask: 'run', isQuick, sight })
      : runThatStopped(session);
  if (!run) throw new Error('there is no run');
  return { ...run, sight };
}

/** The same with every branch and the editor's text. It is the user's own copy, and must never be shared. */
export async function takeOwnCopy(session: Session): Promise<Moment> {
  const sight = sightNow(session);
  const drafts = draftsNow(session);
  const run =
    session.playback.getState().stopped === undefined
      ? (await session.source.query({ ask: 'ownRun', sight }))?.run
      : runThatStopped(session);
  if (!run) throw new Error('there is no run');
  return { ...run, sight, drafts };
}

export function draftsNow(session: Session): Drafts | undefined {
  const drafts = draftsStore(session).getState();
  return hasDrafts(drafts) ? drafts : undefined;
}

/** A link should stay short, and a longer map scrolls anyway. */
const MOST_ROWS = 40;

function rowsOf(session: Session): Sight['rows'] {
  const { order = [] } = rowOrderOf(session);
  const own = order.filter((id) => !isSystemKey(id));
  return own.length > 1 ? own.slice(0, MOST_ROWS) : undefined;
}

export function sightNow(session: Session): Sight {
  return {
    telling: preferences.getState().telling,
    selection: session.view.getState().selection ?? undefined,
    view: session.view.getState().address,
    layers: session.view.getState().choices.layers,
    rows: rowsOf(session),
    camera: session.camera.getState().shown,
    ...guideOf(session)?.save(),
  };
}

/** The end of an address that opens a moment. */
export const fragmentOf = async (moment: Moment): Promise<string> => `#run=${await runToPayload(moment)}`;

/** Shows a saved moment, or a plain run. If that is cancelled (false) or rejects with a sentence, what was shown stays. */
export async function openMoment(session: Session, text: string, resumePoint?: string): Promise<boolean> {
  const { picture, drafts, ...moment } = readMoment(text);
  if (unsavedWork.getState().includes('run') && !confirm(TEXT.replacesUnsaved)) throw new Error(TEXT.notReplaced);
  if (sharing(session).isLive && !mayShare(moment)) throw new Error(SHARE.keptPrivate);
  session.past.setState({ picture });
  const { telling, lesson } = moment.sight;
  const openLesson = lesson === undefined ? undefined : await lessonSupport()?.fetchSaved(session, moment.sight);
  if (telling !== undefined) tell(session, telling);
  if (!(await loadRun(session, moment, resumePoint))) return false;
  if (drafts !== undefined) draftsStore(session).setState(drafts);
  // In a run of an earlier version the selected pod may have another name now.
  const sight: Sight = session.past.getState().loaded?.sight ?? moment.sight;
  keepRowOrder(session, { order: sight.rows, arrivals: sight.rows });
  closeLesson(session);
  await openLesson?.(sight);
  if (sight.view !== undefined) openView(session, sight.view);
  if (sight.layers !== undefined) setChoice(session, 'layers', sight.layers);
  select(session, sight.selection ?? null);
  dismissMenu(session);
  session.camera.setState({ shown: sight.camera, wanted: sight.camera });
  return true;
}

/** A moment is taken no more often than that; a large one less often. */
const EVERY_MS = 300;
/** While a cluster at rest only grows older. */
const AT_REST_MS = 3_000;
const LONGEST_MS = 20_000;
const SHARE_OF_TIME = 0.05;

/** Hands over the moment at once after an act and shortly after any other change, until the returned function is called. */
export const followMoment = (
  session: Session,
  take: (moment: Moment) => unknown,
  isWanted = () => true,
): (() => void) => follow(session, () => takeMoment(session, true), take, isWanted);

/** The same for whatever `ask` gives. The sight is noted before the engine answers, so `isWanted` has to hold at both times. */
export function follow<Taken>(
  session: Session,
  ask: () => Promise<Taken>,
  take: (taken: Taken) => unknown,
  isWanted: () => boolean,
): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let waitMs = EVERY_MS;
  let isTaking = false;
  let isStale = false;
  let takenAt = Number.NEGATIVE_INFINITY;
  const hand = async (): Promise<void> => {
    timer = undefined;
    if (!isWanted()) return;
    // In a large cluster the engine's share of the work counts too, and it must not be asked again before it has answered.
    isTaking = session.mirror.isCrowded;
    const asked = performance.now();
    takenAt = asked;
    const taken = await ask();
    const began = isTaking ? asked : performance.now();
    if (isWanted()) await take(taken);
    waitMs = clamp((performance.now() - began) / SHARE_OF_TIME, EVERY_MS, LONGEST_MS);
    isTaking = false;
    if (isStale) changed();
  };
  const changed = (): void => {
    isStale = isTaking;
    if (session.mirror.run > 0 && !isTaking) timer ??= setTimeout(hand, waitMs);
  };
  const acted = (): void => {
    if (session.mirror.run <= 0 || session.mirror.isCrowded || waitMs > EVERY_MS) return;
    clearTimeout(timer);
    timer = setTimeout(hand);
  };
  const played = (now: PlaybackState, before: PlaybackState): void => {
    const isOnlyOlder = now.playing && before.playing && now.frameNow >= before.newest && session.mirror.isAtRest;
    if (!isOnlyOlder || performance.now() - takenAt > AT_REST_MS) changed();
  };
  const stops = [
    ...[guideStore(session), session.view, session.camera, session.past, draftsStore(session)].map((store) =>
      store.subscribe(changed),
    ),
    unsentStore(session).subscribe(changed),
    session.playback.subscribe(played),
    session.mirror.subscribe('marks', () => {
      changed();
      acted();
    }),
  ];
  changed();
  return () => {
    isStale = false;
    clearTimeout(timer);
    for (const stop of stops) stop();
  };
}
