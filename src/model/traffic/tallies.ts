import type { SecondTally, Tally } from '../views/users.ts';

/** Requests that were lost, refused, or answered with an error. */
export const unansweredOf = ({ failed, refused, lost }: Tally): number => failed + refused + lost;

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
    if (unansweredOf(second) > 0)
      [answered, unanswered, inARow] = [answered + inARow, unanswered + unansweredOf(second), 0];
    else if (inARow >= IN_A_ROW) break;
  }
  if (unanswered === 0) return inARow === 0 ? undefined : 100;
  return Math.min(99, Math.round((100 * answered) / (answered + unanswered)));
}
