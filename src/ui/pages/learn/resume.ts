import type { Lesson } from '../../../model/lessons/lesson.ts';
import { openLesson } from '../../features/lesson/runner.ts';
import { lessonNamed } from '../../features/lesson/source.ts';
import { isPlaceIn } from '../../features/lesson/standing.ts';
import { workToResume } from '../../features/runs/kept.ts';
import { readMoment } from '../../features/runs/read.ts';
import { markOwnFrom } from '../../session/authorship.ts';
import { loadRun } from '../../session/load-run.ts';
import type { Session } from '../../session/session.ts';

/** The lesson of the course that a page is about, and the stop that its address names. */
interface Asked {
  readonly id: string;
  readonly lesson: Lesson;
  readonly index: number;
}

/** Goes on with the work that this tab has kept for the address; false when there is none that fits. */
export async function resume(session: Session, asked?: Asked): Promise<boolean> {
  const kept = workToResume();
  if (kept === undefined) return false;
  try {
    const { sight, ...run } = readMoment(kept.moment);
    const { text, place, id = asked?.id } = sight.lesson ?? {};
    const source = text ?? asked?.lesson ?? (await lessonNamed(id ?? ''));
    if (source === undefined || place === undefined || (asked && asked.index !== place.index)) return false;
    if (!isPlaceIn(place, source)) return false;
    if (!(await loadRun(session, run))) return false;
    if (kept.isOwn) markOwnFrom(session, session.mirror.run);
    return await openLesson(session, source, { id, place, saysOnStage: false });
  } catch (error) {
    // The reader can still play the lesson from its beginning.
    console.error(error);
    return false;
  }
}
