import { type News, repeated } from '../../../classroom/wire.ts';
import type { LedRun, RunActs } from '../../../model/runs/run.ts';
import { isViewAddress } from '../../../model/view-addresses.ts';
import { readRun } from '../../../runs/file/run-file.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { lessonStore, NO_LESSON } from '../../lessons/player/store.ts';
import type { TeachersScreen } from '../../lessons/teach/scene.ts';
import { markForeign } from '../../session/authorship.ts';
import { createCluster } from '../../session/cluster.ts';
import { direct } from '../../session/direction.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import { openView, selectionId } from '../../session/view.ts';

interface Following {
  readonly scene?: TeachersScreen;
  /** The user looks into things alone; news is kept for their return. */
  readonly isAlone: boolean;
  /** Why the run cannot be shown. */
  readonly problem?: string;
}

export const followingStore = perSession(() => createImmerStore<Following>({ isAlone: false }));

interface Received {
  newest?: News<TeachersScreen>;
  shown?: News<TeachersScreen>;
}

const receivedOf = perSession((): Received => ({}));

const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);

/** Shows another page's stage here; the news has all acts so far. */
export function follow(session: Session, news: News<TeachersScreen>): void {
  const received = receivedOf(session);
  received.newest = news;
  if (!isSame(news.scene, followingStore(session).getState().scene))
    followingStore(session).setState({ scene: news.scene });
  if (followingStore(session).getState().isAlone) return;
  try {
    show(session, news);
    received.shown = news;
    if (followingStore(session).getState().problem !== undefined)
      followingStore(session).setState({ problem: undefined });
  } catch (error) {
    followingStore(session).setState({ problem: (error as Error).message });
  }
}

function show(session: Session, { acts, lead, scene }: News<TeachersScreen>): void {
  const received = receivedOf(session);
  const run = acts === received.shown?.acts ? undefined : checked(acts);
  if (!session.source.isConnected()) createCluster(session, acts.options, { playing: false, speed: 'story' });
  markForeign(session);
  if (run !== undefined || !isSame(lead, received.shown?.lead)) session.source.follow(lead, run);
  if (!isSame(scene.experiment, received.shown?.scene.experiment))
    lessonStore(session).setState({ ...NO_LESSON, ...scene.experiment }, true);
  if (!isSame(scene.direction, session.direction.getState())) direct(session, scene.direction);
  if (scene.view && isViewAddress(scene.view.address) && !isSame(scene.view, received.shown?.scene.view)) {
    openView(session, scene.view.address);
    session.view.setState({ choices: { ...scene.view.choices } });
  }
  if (!isSame(scene.camera, received.shown?.scene.camera))
    session.camera.setState({ shown: scene.camera, wanted: scene.camera });
  // What the user has selected stays.
  const selected = selectionId(session.view.getState().selection);
  const isOwn = selected !== '' && selected !== selectionId(received.shown?.scene.selection ?? null);
  if (!isOwn && selected !== selectionId(scene.selection)) session.view.setState({ selection: scene.selection });
}

/** A signature says who sent a run, not that it is sane: it has the limits of one from a link. */
function checked({ options, inputs, choices }: RunActs): LedRun {
  const until = inputs.at(-1) ?? { at: 0, after: 0 };
  return readRun(
    JSON.stringify({
      format: 'orrery-run',
      version: 2,
      release: 2,
      options,
      inputs,
      until,
      choices,
    }),
  );
}

/** From now on the cluster is the user's own. */
export function explore(session: Session): void {
  if (followingStore(session).getState().isAlone) return;
  followingStore(session).setState({ isAlone: true });
  lessonStore(session).setState(NO_LESSON, true);
  direct(session, {});
  if (session.playback.getState().led !== undefined) session.source.seek(session.playback.getState().frameNow);
}

/** Back to what the other page shows by now. */
export function comeBack(session: Session): void {
  const received = receivedOf(session);
  received.shown = undefined;
  session.source.compare(null);
  session.view.setState({ selection: null, dialog: null, contextMenu: null, presenting: false });
  followingStore(session).setState({ isAlone: false });
  if (received.newest !== undefined) follow(session, { ...received.newest, lead: repeated(received.newest).lead });
}
