import { TEXT } from '../../features/runs/later-text.ts';
import type { LessonSupport } from '../../session/guide.ts';
import { say } from '../../session/said.ts';
import { restoreDetour } from '../player/detour.ts';
import { openLesson } from '../player/runner.ts';
import { placeIn } from '../player/saved-place.ts';
import { lessonAsSaved } from '../player/source.ts';
import { lessonStore, stopOf } from '../player/store.ts';
import { showColumn } from './column.ts';

export const fetchSaved: LessonSupport['fetchSaved'] = async (session, sight) => {
  const { lesson: saved } = placeIn(sight);
  const version = saved && saved.text === undefined ? await lessonAsSaved(saved.id ?? '', saved.place) : undefined;
  const source = saved?.text ?? version?.lesson;
  const release = version?.release;
  return async (loaded) => {
    const { lesson, detour } = placeIn(loaded);
    if (lesson === undefined) return;
    if (source === undefined) return say(session, TEXT.lessonGone);
    // A stop that was playing must not go on in the detour's cluster.
    const place = detour ? { ...lesson.place, phase: 'before' as const } : lesson.place;
    const isOpen = await openLesson(session, source, { id: lesson.id, release, place, auto: 'nothing' });
    if (isOpen && detour) restoreDetour(session, detour, lesson.place);
    if (release !== undefined) say(session, TEXT.lessonRewritten);
    const state = lessonStore(session).getState();
    // A question stands in the guide's column, which a small screen keeps closed.
    if (state.phase === 'before' && stopOf(state)?.question !== undefined) showColumn(session);
  };
};
