import type { HandIn } from '../../../lessons/format/homework.ts';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { openBackgroundEngine } from '../../session/background-engine.ts';
import { loadRun } from '../../session/load-run.ts';
import type { Session } from '../../session/session.ts';
import { type Opening, openLesson } from '../player/runner.ts';
import { areAllDone } from '../player/task-stops.ts';

/**
 * Replays a student's work against a lesson, and shows its end. A student's reload and a teacher's look at the work are
 * the same replay as the one that marks it. `source` is the lesson's text, if it has one. `upTo` is the stop
 * to end at instead of the last.
 */
export async function showWork(
  session: Session,
  lesson: Lesson,
  work: HandIn,
  { source, upTo = work.stops.length, ...opening }: Opening & { readonly source?: string; readonly upTo?: number },
  isStillWanted = (): boolean => true,
): Promise<void> {
  const engine = openBackgroundEngine();
  const shown = { ...work, stops: work.stops.slice(0, upTo + 1) };
  const { run, visits } = await engine
    .call('teaching', 'grade', { lesson, work: shown, withRun: true })
    .finally(engine.close);
  if (!isStillWanted()) return;
  const opened = source ?? lesson;
  const index = visits.length - 1;
  const stop = lesson.stops[index];
  const visit = visits[index];
  if (run === undefined || stop === undefined || visit === undefined) {
    await openLesson(session, opened, { ...opening, seed: work.seed });
    return;
  }
  const given = work.stops.flatMap(({ answer }, i) => (answer === undefined ? [] : [[i, answer] as const]));
  const answers = Object.fromEntries(given);
  const isOver =
    visit.stopRun !== undefined || index in answers || !(stop.do ?? stop.until ?? stop.question ?? stop.control);
  const phase = (visit.marks ? areAllDone(visit.marks) : isOver) ? 'reached' : 'before';
  const value = index in answers ? stop.control?.asked : undefined;
  if (!(await loadRun(session, run))) return;
  session.past.setState({ loaded: undefined });
  await openLesson(session, opened, {
    ...opening,
    place: { edition: 2, index, phase, answers, visits, value },
  });
}
