import type { SecondTally, Tally, UsersView } from '../views/users.ts';

/** Requests that were lost, refused, or answered with an error. */
export const unansweredOf = ({ failed, refused, lost }: Tally): number => failed + refused + lost;

/** The same as users see it, with stalled requests. Faces, totals, stories and the timeline count these. */
export const unservedOf = (tally: Tally): number => unansweredOf(tally) + (tally.stalled ?? 0);

/** Whether a request has gone unserved in the last two seconds that had any. */
export const isFailingNow = ({ isAsking, seconds }: UsersView): boolean =>
  isAsking && seconds.slice(-2).some((second) => unservedOf(second) > 0);

/** After so many answers in a row, or failures, what was before is over. */
const IN_A_ROW = 20;

/**
 * The share that is answered now, in per cent: since the present trouble began, or all when there is none. Undefined
 * before any request has ended.
 */
export function percentNow(seconds: readonly SecondTally[]): number | undefined {
  let answered = 0;
  let unanswered = 0;
  let inARow = 0;
  for (const second of seconds.toReversed()) {
    if (answered === 0 && unanswered >= IN_A_ROW) return 0;
    inARow += second.answered;
    const bad = unansweredOf(second) + (second.stalled ?? 0);
    if (bad > 0) [answered, unanswered, inARow] = [answered + inARow, unanswered + bad, 0];
    else if (inARow >= IN_A_ROW) break;
  }
  if (unanswered === 0) return inARow === 0 ? undefined : 100;
  return Math.min(99, Math.round((100 * answered) / (answered + unanswered)));
}

const idOf = ({ name, since }: UsersView): string => `${name} ${since}`;

/** The present counts, for a later call of `lossesOf`. */
export const unservedBy = (all: readonly UsersView[]): Record<string, number> =>
  Object.fromEntries(all.map((users) => [idOf(users), unservedOf(users.total)]));

/** The requests that have failed since `before`, and those that are stuck but may still be answered. */
export function lossesOf(
  users: UsersView,
  before: Readonly<Record<string, number>> = {},
): { readonly failed: number; readonly waiting: number } {
  const earlier = before[idOf(users)] ?? 0;
  const failed = Math.max(0, users.unserved - earlier);
  return { failed, waiting: Math.max(0, unservedOf(users.total) - earlier - failed) };
}
