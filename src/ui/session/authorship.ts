/**
 * Whose run it is. A run or a lesson from somebody else can define shell functions and aliases, so in it even a line
 * that the reader types may do what its author wants.
 */
import { perSession } from './per-session.ts';
import type { Session } from './session.ts';

/** Runs are numbered as they replace each other; those from this number on were made by the reader alone. */
const authorshipOf = perSession(() => ({ firstOwnRun: 0 }));

export const isOwnRun = (session: Session, run = session.mirror.run): boolean =>
  run >= authorshipOf(session).firstOwnRun;

/** For the run that is shown, and for the one that is about to replace it. */
export function markForeign(session: Session): void {
  authorshipOf(session).firstOwnRun = Number.POSITIVE_INFINITY;
}

export function markOwnFrom(session: Session, run: number): void {
  const authorship = authorshipOf(session);
  authorship.firstOwnRun = Math.min(authorship.firstOwnRun, run);
}
