/** Runs a view without a stage, until the engine has answered all that it asks. */

import type { ClusterState } from '../model/cluster-state.ts';
import type { Query } from '../model/query.ts';
import { spendWork } from '../model/work.ts';
import type { Focus } from './focus.ts';
import type { Size } from './geometry.ts';
import { queryId } from './questions.ts';
import type { Scene, View } from './scene.ts';

/** An answer may lead to another question, so this yields the open queries and takes their answers until none is left. */
function* drawing(view: View, state: ClusterState, focus: Focus, size: Size): Generator<Query[], Scene, unknown[]> {
  const answers: Record<string, unknown> = {};
  for (;;) {
    spendWork('scene');
    spendWork('drawn', state.keysOfKind('Pod').length + state.keysOfKind('Node').length);
    const scene = view(state, { ...focus, answers }, size);
    const open = (scene.queries ?? []).filter((query) => !(queryId(query) in answers));
    if (open.length === 0) return scene;
    const given = yield open;
    for (const [i, query] of open.entries()) answers[queryId(query)] = given[i];
  }
}

type Drawn = Parameters<typeof drawing>;

/** For an engine in the same thread. */
export function answeredScene(answer: (query: Query) => unknown, ...what: Drawn): Scene {
  const steps = drawing(...what);
  let step = steps.next();
  while (!step.done) step = steps.next(step.value.map(answer));
  return step.value;
}

/** For an engine behind a `ClusterSource`. */
export async function askedScene(ask: (query: Query) => Promise<unknown>, ...what: Drawn): Promise<Scene> {
  const steps = drawing(...what);
  let step = steps.next();
  while (!step.done) step = steps.next(await Promise.all(step.value.map(ask)));
  return step.value;
}
