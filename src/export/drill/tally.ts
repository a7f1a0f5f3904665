/** The one set that the drill's page counts: its failures. The headline is the sum of the rows. */
import type { DrillReport } from '../../model/drill.ts';
import { type DrillRow, downtimeOf, isQuiet, losesQuorum } from '../../model/drill-rows.ts';
import { type DrillFailure, type FailureKind, isWhole } from '../../model/drill-survey.ts';
import { isUnderstated } from './api-server.ts';
import { longLossIn } from './degraded.ts';
import { isUncounted } from './outcomes.ts';

/**
 * A `minor` failure costs only some requests or a tool. With `unknown`, the run cannot have shown all of the harm: only
 * stand-ins went down, part of the app was missing, no requests were counted, or the app's calls to the API would fail.
 */
export type Result = 'grave' | 'minor' | 'unknown' | 'harmless' | 'unplayed';

const ORDER: readonly Result[] = ['grave', 'minor', 'unknown', 'harmless', 'unplayed'];

const isSame = (one: DrillFailure, other: DrillFailure): boolean =>
  one.kind === other.kind && one.target === other.target;

/** One for each planned failure, the harmful ones first. */
export const resultsOf = (report: DrillReport, kind?: FailureKind): Result[] =>
  report.survey.failures
    .filter((one) => kind === undefined || one.kind === kind)
    .map((one) =>
      resultOf(
        report,
        report.rows.find(({ failure }) => isSame(failure, one)),
      ),
    )
    .sort((a, b) => ORDER.indexOf(a) - ORDER.indexOf(b));

export const harmfulIn = (results: readonly Result[]): number =>
  results.filter((one) => one === 'grave' || one === 'minor').length;

function resultOf(report: DrillReport, row: DrillRow | undefined): Result {
  const { survey } = report;
  if (row === undefined) return 'unplayed';
  const isSeen = isWhole(survey) && survey.operated.length === 0 && survey.entrances.some(({ isUsed }) => isUsed);
  const isUnmeasured = row.failure.kind === 'rollout' && isUncounted(survey, row.failure.target);
  if (isQuiet(row)) return isSeen && !isUnmeasured && !isUnderstated(row, report) ? 'harmless' : 'unknown';
  if (row.dataLost.length > 0 || row.unfinished === 'blocked') return 'grave';
  if (row.down.length > 0 && row.down.every(({ workload }) => survey.standings[workload]?.isStandIn)) return 'unknown';
  return downtimeOf(row) > 0 || losesQuorum(row) || row.unfinished || longLossIn([row], survey) ? 'grave' : 'minor';
}
