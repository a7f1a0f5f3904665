/** Where the reader stands in a stop with tasks. */
import type { TaskQuestion } from '../../../lessons/format/calls.ts';
import type { TaskMark } from '../../../lessons/format/tasks.ts';
import { stopDataOf, type Visit } from '../../../lessons/walk/visits.ts';
import type { Session } from '../../session/session.ts';
import { type LessonState, lessonStore, stopOf } from './store.ts';

const NO_MARKS: readonly TaskMark[] = [];

export const marksOf = ({ visits, index }: LessonState): readonly TaskMark[] => visits[index]?.marks ?? NO_MARKS;

/** About all tasks of the present stop, or about the first `count`. */
export function taskQuestionOf(state: LessonState, count?: number): TaskQuestion {
  const { stop, ...rest } = stopDataOf(state, state.index);
  return {
    stopData: { ...rest, stop: { ...stop, tasks: stop.tasks?.slice(0, count) } },
    since: state.visits[state.index]?.at ?? 0,
    marks: marksOf(state),
  };
}

/** The index of the first task that is not done; -1 if there is none. */
export const openTaskOf = (state: LessonState): number =>
  stopOf(state)?.tasks?.findIndex((_, i) => !marksOf(state)[i]?.isDone) ?? -1;

export const areAllDone = (marks: readonly TaskMark[] = []): boolean =>
  marks.length > 0 && marks.every(({ isDone }) => isDone);

/** Keeps the marks of the present stop, which is reached when all of its tasks are done. */
export function keepMarks(session: Session, reported: readonly TaskMark[]): void {
  const state = lessonStore(session).getState();
  if (state.isHeld) return;
  // A report that was asked for earlier may not know of a task that has been done since.
  const marks = reported.map((mark, i) => (marksOf(state)[i]?.isDone ? { isDone: true } : mark));
  if (JSON.stringify(marks) === JSON.stringify(marksOf(state))) return;
  lessonStore(session).setState({
    visits: state.visits.map((visit, i) => (i === state.index ? { ...visit, marks } : visit)),
    phase: areAllDone(marks) ? 'reached' : 'before',
  });
}

export function noteInVisit(session: Session, changes: Partial<Visit>): void {
  const { visits, index } = lessonStore(session).getState();
  lessonStore(session).setState({ visits: visits.map((visit, i) => (i === index ? { ...visit, ...changes } : visit)) });
}
