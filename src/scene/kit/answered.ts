/** Runs a view without a stage, until the engine has answered all that it asks. */

import type { Query } from '../../model/channel/query.ts';
import { asShown } from '../../model/pods/as-shown.ts';
import type { ClusterState } from '../../model/state/cluster-state.ts';
import { spendWork } from '../../model/work.ts';
import type { Focus } from './focus.ts';
import type { Size } from './geometry.ts';
import { queryId } from './questions.ts';
import type { Scene, View } from './scene.ts';

type Drawn = [view: View, state: ClusterState, focus: Focus, size: Size];

function draw(...[view, state, focus, size]: Drawn): Scene {
  spendWork('scene');
  spendWork('drawn', state.keysOfKind('Pod').length + state.keysOfKind('Node').length);
  return drawShown(view, state, focus, size);
}

/** Every picture is drawn by this, so that none shows the effect of a step that is still to come. */
export const drawShown = (...[view, state, focus, size]: Drawn): Scene =>
  view(asShown(state, focus.heldBack ?? focus.step?.heldBack), focus, size);

/** An engine in the same thread answers while the view draws, so once is enough. */
export function answeredScene(answer: (query: Query) => unknown, ...[view, state, focus, size]: Drawn): Scene {
  const known = new Map<string, unknown>();
  const answerNow = (query: Query): unknown => {
    const id = queryId(query);
    if (!known.has(id)) known.set(id, answer(query));
    return known.get(id);
  };
  return draw(view, state, { ...focus, answerNow }, size);
}

/** For an engine behind a `ClusterSource`. An answer may lead to another question. */
export async function askedScene(
  ask: (query: Query) => Promise<unknown>,
  ...[view, state, focus, size]: Drawn
): Promise<Scene> {
  const answers: Record<string, unknown> = {};
  for (;;) {
    const scene = draw(view, state, { ...focus, answers }, size);
    const open = (scene.queries ?? []).filter((query) => !(queryId(query) in answers));
    if (open.length === 0) return scene;
    const given = await Promise.all(open.map(ask));
    for (const [i, query] of open.entries()) answers[queryId(query)] = given[i];
  }
}
