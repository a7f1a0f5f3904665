/** The last results of a probe as the bits of one number: a leading 1, then 1 for each that passed, oldest first. */
import { PROBE_HISTORY } from '../../../model/protocol/node-details.ts';

const NO_RESULTS = 1;
const FULL = 1 << PROBE_HISTORY;
const EARLIER_RUNS = 3;

/** The results for one run of a container, and when the last of them was asked for. */
export interface ProbedRun {
  readonly bits: number;
  readonly probedAt: number;
}

/** Only a container that has restarted needs more than the number. */
export type ProbeRecord = number | { readonly bits: number; readonly earlier: readonly ProbedRun[] };

const bitsOf = (record: ProbeRecord = NO_RESULTS): number => (typeof record === 'number' ? record : record.bits);

export function withResult(record: ProbeRecord | undefined, hasPassed: boolean): ProbeRecord {
  const longer = 2 * bitsOf(record) + Number(hasPassed);
  const bits = longer < 2 * FULL ? longer : FULL + (longer % FULL);
  return typeof record === 'object' ? { bits, earlier: record.earlier } : bits;
}

export const resultsIn = (record?: ProbeRecord): boolean[] =>
  [...bitsOf(record).toString(2).slice(1)].map((bit) => bit === '1');

interface Probed {
  readonly forDisplay?: ProbeRecord;
  readonly probedAt: number;
}

export const probedRuns = ({ forDisplay, probedAt }: Probed): ProbedRun[] => [
  ...(typeof forDisplay === 'object' ? forDisplay.earlier : []),
  { bits: bitsOf(forDisplay), probedAt },
];

/** The record with which a probe begins, given the same probe of the container's previous run. */
export const recordAfter = (previous: Probed | undefined): ProbeRecord =>
  previous === undefined ? NO_RESULTS : { bits: NO_RESULTS, earlier: probedRuns(previous).slice(-EARLIER_RUNS) };
