/** What the reader can earn in a lesson. A star that was missed can be earned on a later visit. */
import type { Goal, Lesson, Stop } from '../../../../lessons/format/lesson.ts';
import type { LessonState } from '../../../lessons/player/store.ts';
import { areAllDone } from '../../../lessons/player/task-stops.ts';

export type Feat = 'predicted' | 'solved' | 'reasoned' | 'fixed' | 'unaided' | 'par';

export function featsOf({ question, tasks, goal, cook }: Stop): Feat[] {
  if (goal) return ['fixed', 'unaided', 'par'];
  // In a puzzle nobody says what to do, so it is worth more than a stop with instructions.
  if (tasks && cook?.defeat && !question) return ['solved', 'reasoned'];
  return [...(question ? (['predicted'] as const) : []), ...(tasks ? (['solved'] as const) : [])];
}

/** The moves that earn a star. A place that an earlier version has saved does not have them. */
export const parOf = ({ solution }: Goal, par?: number): number => par ?? solution.length;

/** The name under which progress keeps a star. */
export const starId = (index: number, feat: Feat): string => `${index}/${feat}`;

export const starsOf = ({ stops }: Lesson): string[] =>
  stops.flatMap((stop, i) => featsOf(stop).map((feat) => starId(i, feat)));

/** What the present stop has earned. Before its end a star would give away whether the prediction is right. */
export function earnedIn({ lesson, index, phase, answers, visits, moves = 0, par, sawSolution }: LessonState): Feat[] {
  const stop = lesson?.stops[index];
  const visit = visits[index];
  if (stop === undefined || visit === undefined || phase !== 'reached' || visit.isSkipped) return [];
  const solved = areAllDone(visit.marks) && !visit.sawSolution;
  const isEarned: Record<Feat, boolean> = {
    predicted: stop.question?.answers[answers[index] ?? -1]?.right === true,
    solved,
    reasoned: solved,
    fixed: true,
    unaided: !sawSolution,
    par: !sawSolution && stop.goal !== undefined && moves <= parOf(stop.goal, par),
  };
  return featsOf(stop).filter((feat) => isEarned[feat]);
}

/** Whether the last task of a lesson or a challenge is solved. A prediction often breaks the shop, which is nothing to cheer. */
export function isWon(state: LessonState): boolean {
  const last = state.lesson?.stops.findLastIndex(({ tasks, goal, question }) => (tasks ?? goal) && !question);
  return state.index === last && earnedIn(state).length > 0;
}
