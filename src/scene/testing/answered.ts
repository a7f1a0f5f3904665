import type { Query } from '../../model/query.ts';
import { answerOf } from '../../worker/answers.ts';
import type { Focus } from '../focus.ts';
import type { Size } from '../geometry.ts';
import { queryId } from '../questions.ts';
import type { Scene, View } from '../scene.ts';
import type { Watched } from './clusters.ts';

/** A view's scene once the engine has answered all its queries, as on the stage. */
export function answered(view: View, { cluster, state }: Watched, focus: Focus, size: Size): Scene {
  const answers: Record<string, unknown> = {};
  const answer = (query: Query): unknown => {
    if (query.ask === 'acts' || query.ask === 'lesson') throw new Error(`A view cannot ask for ${query.ask}.`);
    return answerOf(query, cluster, () => {
      throw new Error('A view cannot ask for the run.');
    });
  };
  for (;;) {
    const scene = view(state, { ...focus, answers }, size);
    const open = (scene.queries ?? []).filter((query) => !(queryId(query) in answers));
    if (open.length === 0) return scene;
    for (const query of open) answers[queryId(query)] = answer(query);
  }
}
