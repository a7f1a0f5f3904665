/** Records a story as a movie. It replays the run in a second engine, so the reader's cluster does not move. */

import { openLine } from '../../../../client/client.ts';
import { FRAME_MS, type MovieOptions, movieOf } from '../../../../client/export/movie.ts';
import { storyFrames } from '../../../../client/export/story-frames.ts';
import { lessonSteps } from '../../../../lessons/walk/lesson-steps.ts';
import { Replay } from '../../../../replay/replay.ts';
import { beginningsOf, type Step, storySteps } from '../../../../replay/steps.ts';
import { lessonStore } from '../../../lessons/player/store.ts';
import { preferences } from '../../../session/preferences.ts';
import type { Session } from '../../../session/session.ts';
import { readingMs } from '../../../session/story.ts';

export type Scope = 'story' | 'run' | 'lesson';

export async function record(session: Session, scope: Scope, options: MovieOptions): Promise<Blob> {
  const { address: view, choices, selection } = session.view.getState();
  const focus = { choices, selection, only: session.direction.getState().only, hasControls: false };
  const replay = new Replay(openLine, options.signal);
  try {
    const filming = { view, focus, size: options.size, frameMs: FRAME_MS[options.format], readingMs };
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
