/** The last results of a probe as the bits of one number: a leading 1, then 1 for each that passed, oldest first. */
import { PROBE_HISTORY } from '../../../model/node-details.ts';

export const NO_RESULTS = 1;
const FULL = 1 << PROBE_HISTORY;

export function withResult(history: number | undefined, hasPassed: boolean): number {
  const longer = 2 * (history ?? NO_RESULTS) + Number(hasPassed);
  return longer < 2 * FULL ? longer : FULL + (longer % FULL);
}

export const resultsIn = (history: number = NO_RESULTS): boolean[] =>
  [...history.toString(2).slice(1)].map((bit) => bit === '1');
