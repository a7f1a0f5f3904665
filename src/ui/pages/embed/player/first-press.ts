import { isExercise, stagingAt } from '../../../lessons/guide/in-frame.ts';
import { lessonStore, stopOf } from '../../../lessons/player/store.ts';
import { sceneNow } from '../../../session/scene-now.ts';
import type { Session } from '../../../session/session.ts';
import { select } from '../../../session/view.ts';
import { when } from '../../../session/when.ts';
import { STILL_SIZES } from '../picture.ts';
import type { Director } from './director.ts';
import { isStory, showingStore } from './show.ts';
import { touch } from './touch.ts';

/** Repeats a press on the still picture in the live one. Where that has no such part, the story plays instead. */
export async function repeatPress(session: Session, director: Director, id: string, isResumed: boolean): Promise<void> {
  const stop = stopOf(lessonStore(session).getState());
  // Going on would solve an exercise, or give away an answer.
  if (isExercise(stop) || stop?.question !== undefined) return;
  session.view.setState({ ledBy: 'frame', staging: stagingAt(stop) });
  if (!isResumed && isStory(session)) await showFirstStep(session, director);
  const box = (await sceneNow(session, STILL_SIZES.wide)).boxes.find((one) => one.id === id);
  if (box?.action !== undefined) await touch(session, director, box.action);
  else if (box?.selects !== undefined) select(session, box.selects);
  else director.show.setPlaying(true);
}

/** That is the moment which a still picture shows. */
async function showFirstStep(session: Session, { show }: Director): Promise<void> {
  if (session.story.getState().beat === undefined) show.next();
  await Promise.race([
    when(session.story, ({ beat, told }) => beat !== undefined && told?.isShown === true),
    when(lessonStore(session), ({ lesson, phase }) => lesson !== undefined && phase === 'reached'),
    when(showingStore(session), ({ isOver }) => isOver),
  ]);
}
