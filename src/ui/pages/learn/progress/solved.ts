/** Which stops of a lesson the reader has done. A lesson is done once none of its tasks is left. */

import type { Lesson } from '../../../../lessons/format/lesson.ts';
import { revisionOf } from '../../../../lessons/released/released-texts.ts';
import { isAtEnd, type LessonState } from '../../../lessons/player/store.ts';
import { areAllDone } from '../../../lessons/player/task-stops.ts';
import { note, progress, progressIdOf, schedule } from './progress.ts';
import { earnedIn, starId } from './stars.ts';

/** By stop: whether its question was answered rightly. Answers from before a restart of the browser are in the progress. */
export function predictionsIn(state: LessonState): Record<number, boolean> {
  const { lesson, answers } = state;
  const { predicted, revision } = progress.getState().lessons[progressIdOf(state)] ?? {};
  const earlier = lesson && revision === revisionOf(lesson) ? predicted : undefined;
  const made = (lesson?.stops ?? []).flatMap(({ question }, i) => {
    const answer = answers[i];
    const isRight = answer === undefined ? earlier?.[i] : question?.answers[answer]?.right === true;
    return question && isRight !== undefined ? [[i, isRight] as const] : [];
  });
  return Object.fromEntries(made);
}

/** The stops whose questions were not answered rightly. */
function missedOf(state: LessonState): number[] {
  const predictions = predictionsIn(state);
  return state.lesson?.stops.flatMap(({ question }, i) => (question && !predictions[i] ? i : [])) ?? [];
}

/** The stops whose tasks the reader has done, now or on an earlier visit. */
function solvedIn(state: LessonState): number[] {
  const { isDone, solved, stop = 0 } = progress.getState().lessons[progressIdOf(state)] ?? {};
  return (state.lesson?.stops ?? []).flatMap(({ tasks }, i) => {
    const { marks, isSkipped } = state.visits[i] ?? {};
    const wasSolved = isDone || (solved?.includes(i) ?? i < stop);
    return tasks && (wasSolved || (areAllDone(marks) && !isSkipped)) ? i : [];
  });
}

/** The stops with tasks that the reader has never done. */
export function unsolvedIn(state: LessonState): number[] {
  const solved = solvedIn(state);
  return (state.lesson?.stops ?? []).flatMap(({ tasks }, i) => (tasks && !solved.includes(i) ? i : []));
}

/** For a reader who starts another revision of a lesson, whose stops are others. What they have earned stays. */
export const forgetStops = (id: string, lesson: Lesson): void =>
  note(id, { revision: revisionOf(lesson), stop: 0, solved: [], predicted: {} });

/** Brings the saved progress up to date with a change of the lesson's state. */
export function noteProgress(now: LessonState, before: LessonState): void {
  const { lesson, index, phase, moves, answers } = now;
  if (lesson === undefined || (index === before.index && phase === before.phase && answers === before.answers)) return;
  const id = progressIdOf(now);
  const { isDone, sawEnd, moves: best, earned = [] } = progress.getState().lessons[id] ?? {};
  const [unsolved] = unsolvedIn(now);
  note(id, {
    revision: revisionOf(lesson),
    solved: solvedIn(now),
    predicted: predictionsIn(now),
    earned: [...new Set([...earned, ...earnedIn(now).map((feat) => starId(index, feat))])],
    ...(now.id !== undefined && index !== before.index && { stop: index }),
    ...(isAtEnd(now) && { sawEnd: true, stop: unsolved ?? 0 }),
  });
  if (unsolved !== undefined || !(isAtEnd(now) || (sawEnd && !isDone))) return;
  note(id, {
    isDone: true,
    stop: 0,
    ...(moves === undefined && { missed: missedOf(now), ...schedule(0) }),
    // A copied solution sets no record.
    ...(moves !== undefined && !now.sawSolution && { moves: Math.min(moves, best ?? moves) }),
  });
}
