/** The one set that the drill's page counts: its failures. The headline is the sum of the rows. */
import type { DrillReport } from '../../model/drill.ts';
import { type DrillRow, isQuiet } from '../../model/drill-rows.ts';
import type { DrillFailure, FailureKind, Survey } from '../../model/drill-survey.ts';

/** With `unknown`, only stand-ins went down, which says nothing about the real charts. */
export type Result = 'harmful' | 'unknown' | 'harmless' | 'unplayed';

const ORDER: readonly Result[] = ['harmful', 'unknown', 'harmless', 'unplayed'];

export const isSame = (one: DrillFailure, other: DrillFailure): boolean =>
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

export const countOf = (results: readonly Result[], wanted: Result): number =>
  results.filter((one) => one === wanted).length;

function resultOf({ standings }: Survey, row: DrillRow | undefined): Result {
  if (row === undefined) return 'unplayed';
  if (isQuiet(row)) return 'harmless';
  const isOfStandIns = row.down.length > 0 && row.down.every(({ workload }) => standings[workload]?.isStandIn);
  return isOfStandIns && row.dataLost.length === 0 && row.unfinished !== 'blocked' ? 'unknown' : 'harmful';
}
