import { createStore } from 'zustand/vanilla';
import { type News, repeated } from '../../../classroom/wire.ts';
import type { LedRun, RunActs } from '../../../worker/protocol.ts';
import { readRun } from '../../../worker/run-file.ts';
import { camera } from '../../session/camera.ts';
import { cluster, isConnected } from '../../session/cluster.ts';
import { connectEngine } from '../../session/connect.ts';
import { direct, direction } from '../../session/direction.ts';
import { playback } from '../../session/playback.ts';
import { selectionId, view } from '../../session/view.ts';
import { lessonStore, NO_LESSON } from '../lesson/store.ts';
import type { Scene } from './scene.ts';

interface Following {
  readonly scene?: Scene;
  /** The user looks into things alone; news is kept for their return. */
  readonly isAlone: boolean;
  /** Why the run cannot be shown. */
  readonly problem?: string;
}

export const following = createStore<Following>(() => ({ isAlone: false }));

let newest: News<Scene> | undefined;
let shown: News<Scene> | undefined;

const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);

/** Shows another page's stage here; the news has all acts so far. */
export function follow(news: News<Scene>): void {
  newest = news;
  if (!isSame(news.scene, following.getState().scene)) following.setState({ scene: news.scene });
  if (following.getState().isAlone) return;
  try {
    show(news);
    shown = news;
    if (following.getState().problem !== undefined) following.setState({ problem: undefined });
  } catch (error) {
    following.setState({ problem: (error as Error).message });
  }
}

function show({ acts, lead, scene }: News<Scene>): void {
  const run = acts === shown?.acts ? undefined : checked(acts);
  if (!isConnected()) connectEngine({ options: acts.options, playing: false, speed: 'story' });
  if (run !== undefined || !isSame(lead, shown?.lead)) cluster().follow(lead, run);
  if (!isSame(scene.experiment, shown?.scene.experiment))
    lessonStore.setState({ ...NO_LESSON, ...scene.experiment }, true);
  if (!isSame(scene.direction, direction.getState())) direct(scene.direction);
  if (!isSame(scene.camera, shown?.scene.camera)) camera.setState({ shown: scene.camera, wanted: scene.camera });
  // What the user has selected stays.
  const selected = selectionId(view.getState().selection);
  const isOwn = selected !== '' && selected !== selectionId(shown?.scene.selection ?? null);
  if (!isOwn && selected !== selectionId(scene.selection)) view.setState({ selection: scene.selection });
}

/** A signature says who sent a run, not that it is sane: it has the limits of one from a link. */
function checked({ options, inputs }: RunActs): LedRun {
  const until = inputs.at(-1) ?? { at: 0, after: 0 };
  return readRun(JSON.stringify({ format: 'orrery-run', version: 2, options, inputs, until }));
}

/** From now on the cluster is the user's own. */
export function explore(): void {
  if (following.getState().isAlone) return;
  following.setState({ isAlone: true });
  lessonStore.setState(NO_LESSON, true);
  direct({});
  if (playback.getState().led !== undefined) cluster().seek(playback.getState().frameNow);
}

/** Back to what the other page shows by now. */
export function comeBack(): void {
  shown = undefined;
  cluster().compare(null);
  view.setState({ selection: null, dialog: null, contextMenu: null, presenting: false });
  following.setState({ isAlone: false });
  if (newest !== undefined) follow({ ...newest, lead: repeated(newest).lead });
}
