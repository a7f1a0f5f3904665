/** From a cluster in this thread to the scene of any view. It needs no browser, so it works in Node and in a worker. */

import type { SimulatedCluster } from '../engine/cluster.ts';
import type { ClusterState } from '../model/state/cluster-state.ts';
import {
  FIRST_VIEW,
  IDEAS,
  isViewAddress,
  parseViewAddress,
  VIEW_LIST,
  VIEW_NAMES,
  viewFor,
} from '../model/view-addresses.ts';
import { Mirror } from '../replay/mirror/mirror.ts';
import { answeredScene } from '../scene/kit/answered.ts';
import type { Focus } from '../scene/kit/focus.ts';
import type { Size } from '../scene/kit/geometry.ts';
import type { Scene, View } from '../scene/kit/scene.ts';
import { loadView, loadViewMaker, type ViewMaker } from '../scene/views.ts';
import { answerOf } from '../worker/answers.ts';

/** A cluster, and its state as a page would know it. */
export interface WatchedCluster {
  readonly cluster: SimulatedCluster;
  readonly state: ClusterState;
}

/** Call it before anything is done to the cluster: views also show what has just happened. */
export function watchCluster(cluster: SimulatedCluster): WatchedCluster & { readonly state: Mirror } {
  const state = new Mirror();
  cluster.observe((frame) => state.apply(frame));
  cluster.publish();
  return { cluster, state };
}

export interface SceneOptions {
  /** An address such as `apps` or `pod/default/web-0`, or a view itself. */
  readonly view?: string | View;
  /** The room that the view gets. A scene that needs more is larger. */
  readonly size?: Size;
  /** Controls are left out, unless `hasControls` is set. */
  readonly focus?: Focus;
}

/** The scene of the cluster as it is now. */
export async function sceneOf(watched: WatchedCluster, options: SceneOptions = {}): Promise<Scene> {
  const { view = FIRST_VIEW } = options;
  return sceneIn(typeof view === 'string' ? await loadView(addressOf(view, watched)) : view, watched, options);
}

/** The same, without waiting. */
export function sceneAmong(views: Views, watched: WatchedCluster, options: SceneOptions): Scene {
  const { view = FIRST_VIEW } = options;
  return sceneIn(typeof view === 'string' ? views(addressOf(view, watched)) : view, watched, options);
}

function addressOf(view: string, { state }: WatchedCluster): string {
  if (!isViewAddress(view)) throw new Error(`There is no view "${view}". The views are ${VIEW_LIST}.`);
  return viewFor(view, state);
}

function sceneIn(view: View, watched: WatchedCluster, options: SceneOptions): Scene {
  const { size = { width: 1200, height: 640 }, focus } = options;
  watched.cluster.publish();
  return answered(view, watched, { hasControls: false, ...focus }, size);
}

/** Gives the view at an address, as `loadView` does. */
export type Views = (address: string) => View;

/** Loads all views, for code that draws in the middle of a run and cannot wait for a script there. */
export async function loadAllViews(): Promise<Views> {
  const makers = new Map<string | undefined, ViewMaker>();
  for (const view of VIEW_NAMES) if (view !== 'idea/NAME') makers.set(view, await loadViewMaker(view));
  for (const idea of IDEAS) makers.set(`idea/${idea}`, await loadViewMaker('idea/NAME', idea));
  return (address) => {
    const { view = FIRST_VIEW, names = [] } = parseViewAddress(address) ?? {};
    const maker = makers.get(view === 'idea/NAME' ? `idea/${names[0]}` : view) as ViewMaker;
    return maker(...names);
  };
}

/** A view's scene once the engine has answered all its queries, as on the stage. */
export const answered = (view: View, { cluster, state }: WatchedCluster, focus: Focus, size: Size): Scene =>
  answeredScene(
    (query) => {
      if (
        query.ask === 'acts' ||
        query.ask === 'call' ||
        query.ask === 'ownRun' ||
        query.ask === 'resumePoint' ||
        query.ask === 'runUpToHere'
      )
        throw new Error(`A view cannot ask for ${query.ask}.`);
      return answerOf(query, cluster, () => {
        throw new Error('A view cannot ask for the run.');
      });
    },
    ...([view, state, focus, size] as const),
  );
