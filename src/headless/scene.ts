/** From a cluster in this thread to the scene of any view. It needs no browser, so it works in Node and in a worker. */
import type { SimulatedCluster } from '../engine/cluster.ts';
import type { ClusterState } from '../model/cluster-state.ts';
import { FIRST_VIEW, isViewAddress, VIEW_LIST, viewFor } from '../model/view-addresses.ts';
import { answeredScene } from '../scene/answered.ts';
import type { Focus } from '../scene/focus.ts';
import type { Size } from '../scene/geometry.ts';
import type { Scene, View } from '../scene/scene.ts';
import { loadView } from '../scene/views.ts';
import { Mirror } from '../ui/session/mirror.ts';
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
  const { view = FIRST_VIEW, size = { width: 1200, height: 640 }, focus } = options;
  if (typeof view === 'string' && !isViewAddress(view))
    throw new Error(`There is no view "${view}". The views are ${VIEW_LIST}.`);
  const draw = typeof view === 'string' ? await loadView(viewFor(view, watched.state)) : view;
  watched.cluster.publish();
  return answered(draw, watched, { hasControls: false, ...focus }, size);
}

/** A view's scene once the engine has answered all its queries, as on the stage. */
export const answered = (view: View, { cluster, state }: WatchedCluster, focus: Focus, size: Size): Scene =>
  answeredScene(
    (query) => {
      if (query.ask === 'acts' || query.ask === 'lesson') throw new Error(`A view cannot ask for ${query.ask}.`);
      return answerOf(query, cluster, () => {
        throw new Error('A view cannot ask for the run.');
      });
    },
    ...([view, state, focus, size] as const),
  );
