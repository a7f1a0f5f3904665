/** The one set that the drill's page counts: its failures. The headline is the sum of the rows. */
import type { DrillReport } from '../../model/drill.ts';
import { type DrillRow, downtimeOf, isQuiet, losesQuorum } from '../../model/drill-rows.ts';
import type { DrillFailure, FailureKind, Survey } from '../../model/drill-survey.ts';
import { longLossIn } from './degraded.ts';

/** A `minor` failure costs only some requests or a tool. With `unknown`, only stand-ins went down, which says nothing about the real charts. */
export type Result = 'grave' | 'minor' | 'unknown' | 'harmless' | 'unplayed';

const ORDER: readonly Result[] = ['grave', 'minor', 'unknown', 'harmless', 'unplayed'];

const isSame = (one: DrillFailure, other: DrillFailure): boolean =>
  one.kind === other.kind && one.target === other.target;

/** One for each planned failure, the harmful ones first. */
export const resultsOf = ({ survey, rows }: Pick<DrillReport, 'survey' | 'rows'>, kind?: FailureKind): Result[] =>
  survey.failures
    .filter((one) => kind === undefined || one.kind === kind)
    .map((one) =>
      resultOf(
        survey,
        rows.find(({ failure }) => isSame(failure, one)),
      ),
    )
    .sort((a, b) => ORDER.indexOf(a) - ORDER.indexOf(b));

export const harmfulIn = (results: readonly Result[]): number =>
  results.filter((one) => one === 'grave' || one === 'minor').length;

function resultOf(survey: Survey, row: DrillRow | undefined): Result {
  if (row === undefined) return 'unplayed';
  if (isQuiet(row)) return 'harmless';
  if (row.dataLost.length > 0 || row.unfinished === 'blocked') return 'grave';
  if (row.down.length > 0 && row.down.every(({ workload }) => survey.standings[workload]?.isStandIn)) return 'unknown';
  return downtimeOf(row) > 0 || losesQuorum(row) || row.unfinished || longLossIn([row], survey) ? 'grave' : 'minor';
}
