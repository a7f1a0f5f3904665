import type { Lesson } from '../../../lessons/format/lesson.ts';
import { type LessonVersion, revisionOf, textOfProgress } from '../../../lessons/released/released-texts.ts';
import { migrateReleased } from '../../features/runs/clusters.ts';
import { keeperOf } from '../../features/runs/keep.ts';
import { workToResume } from '../../features/runs/kept.ts';
import { readMoment } from '../../features/runs/read.ts';
import { openLesson } from '../../lessons/player/runner.ts';
import { placeIn } from '../../lessons/player/saved-place.ts';
import { lessonAsSaved, releasedTextsOf, versionOfText } from '../../lessons/player/source.ts';
import { loadRun } from '../../session/load-run.ts';
import type { Session } from '../../session/session.ts';
import { progress } from './progress/progress.ts';
import { forgetStops } from './progress/solved.ts';

/** The lesson of the course that a page is about, and the stop that its address names. */
interface Asked {
  readonly id: string;
  readonly lesson: Lesson;
  readonly index: number;
}

/**
 * Goes on with the work that this tab has kept for the address; false when there is none that fits. It rejects if the
 * work's lesson cannot be loaded, so that no new run replaces that work.
 */
export async function resume(session: Session, asked?: Asked): Promise<boolean> {
  await migrateReleased();
  const { id } = workToResume() ?? {};
  return id !== undefined && (await keeperOf(session).open(id, (text) => show(session, text, asked))) === 'shown';
}

async function show(session: Session, kept: string, asked: Asked | undefined): Promise<boolean> {
  const moment = await unlessDamaged(() => readMoment(kept));
  if (!moment) return false;
  const { sight, drafts: _, ...run } = moment;
  const { text, place, id = asked?.id } = placeIn(sight).lesson ?? {};
  if (place === undefined || (asked && asked.index !== place.index)) return false;
  const version = text === undefined ? await lessonAsSaved(id ?? '', place, asked?.lesson) : undefined;
  const source = text ?? version?.lesson;
  if (source === undefined) return false;
  return unlessDamaged(async () => {
    if (!(await loadRun(session, run))) return false;
    return openLesson(session, source, { id, release: version?.release, place, saysOnStage: false });
  });
}

async function unlessDamaged<T>(task: () => T | Promise<T>): Promise<T | false> {
  try {
    return await task();
  } catch (error) {
    // The reader can still play the lesson from its beginning.
    console.error(error);
    return false;
  }
}

/** The version to start at a stop. A reader who comes back to where they left an earlier revision goes on in that. */
export async function versionToStart({ id, lesson, index }: Asked): Promise<LessonVersion> {
  const { revision, stop = 0, solved = [] } = progress.getState().lessons[id] ?? {};
  const hasBegun = stop > 0 || solved.length > 0;
  if (!hasBegun || (revision ?? 1) === revisionOf(lesson)) return { lesson };
  const text = textOfProgress(await releasedTextsOf(id), revision);
  if (text === undefined || text.lesson.revision === lesson.revision) return { lesson };
  if (index > 0 && index === stop) return versionOfText(text);
  forgetStops(id, lesson);
  return { lesson };
}
