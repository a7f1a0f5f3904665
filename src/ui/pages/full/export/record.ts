/** Records a story as a movie. It replays the run in a second engine, so the reader's cluster does not move. */

import { openLine } from '../../../../client/client.ts';
import { FRAME_MS, type MovieOptions, movieOf } from '../../../../client/export/movie.ts';
import { storyFrames } from '../../../../client/export/story-frames.ts';
import { lessonSteps } from '../../../../lessons/walk/lesson-steps.ts';
import { Replay } from '../../../../replay/replay.ts';
import { beginningsOf, type Step, storySteps } from '../../../../replay/steps.ts';
import type { Focus } from '../../../../scene/kit/focus.ts';
import { withoutSwitches } from '../../../features/export/use-picture.ts';
import { lessonStore } from '../../../lessons/player/store.ts';
import { preferences } from '../../../session/preferences.ts';
import type { Session } from '../../../session/session.ts';

export type Scope = 'story' | 'run' | 'lesson';

/** `shown` is how the page draws its view, so that the movie shows the same. */
export async function record(session: Session, scope: Scope, shown: Focus, options: MovieOptions): Promise<Blob> {
  const view = session.view.getState().address;
  // The page's failures are counted from its last action, and a movie may begin before that.
  const focus = { ...withoutSwitches(shown), memory: shown.memory && { ...shown.memory, baseline: undefined } };
  const replay = new Replay(openLine, options.signal);
  try {
    const filming = {
      view,
      focus,
      size: options.size,
      frameMs: FRAME_MS[options.format],
      pace: preferences.getState().pace,
    };
    return await movieOf(storyFrames(replay, await stepsOf(session, scope, replay), filming), options);
  } finally {
    replay.close();
  }
}

async function stepsOf(session: Session, scope: Scope, replay: Replay): Promise<Iterable<Step> | AsyncIterable<Step>> {
  const { telling } = preferences.getState();
  const { lesson } = lessonStore(session).getState();
  if (scope === 'lesson' && lesson !== undefined) return lessonSteps(replay, lesson, telling);
  const current = session.story.getState().story?.since;
  const run = await session.source.query({ ask: 'run', isQuick: true });
  await replay.load({ ...run, shown: undefined });
  const beginnings = scope === 'story' && current !== undefined ? [current] : beginningsOf(run);
  const steps = await storySteps(replay, beginnings, telling);
  await replay.seek(beginnings[0] ?? 0);
  return steps;
}
