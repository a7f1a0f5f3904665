/** Holds a report to the thresholds and the baseline of a pull-request check. Only the command does that, so these sentences are English. */

import type { DrillReport } from '../../model/drill/protocol.ts';
import { type DrillRow, outageOf } from '../../model/drill/rows.ts';
import { Namer } from './names.ts';
import type { Check, Comparison } from './outline.ts';
import { type Measure, ofOperators, questionsOf, unselectedIn } from './questions.ts';
import { warningsOf } from './warnings.ts';
import { plain, TEXT, when } from './words.ts';

export interface Thresholds {
  readonly 'max-lost'?: number;
  readonly 'max-outage'?: number;
  readonly 'max-down'?: number;
  readonly 'fail-if-stuck'?: boolean;
  readonly 'fail-if-data-lost'?: boolean;
}

const MEASURES: Readonly<Record<keyof Thresholds, Measure>> = {
  'max-lost': 'requests',
  'max-outage': 'requests',
  'max-down': 'downtime',
  'fail-if-stuck': 'progress',
  'fail-if-data-lost': 'data',
};

/** Undefined if there is nothing to check. `mistakes` in the answers fail any drill. */
export function checkOf(
  report: DrillReport,
  thresholds: Thresholds,
  mistakes: readonly string[] = [],
  baseline?: Comparison,
): Check | undefined {
  const flags = (Object.keys(MEASURES) as (keyof Thresholds)[]).filter((flag) => (thresholds[flag] ?? false) !== false);
  const { worse = [], gaps = [] } = baseline ?? {};
  const own = thresholdsIn(report, thresholds, flags);
  const reasons = [
    ...worse.map((one) => `Worse than the baseline. ${one}`),
    ...own.reasons,
    ...gaps.map((one) => `The comparison cannot pass. ${one}`),
    ...mistakes,
  ].map(plain);
  if (worse.length > 0)
    return { exitCode: 1, headline: 'Your app is worse off than in the baseline', reasons, baseline };
  const headline = gaps.length > 0 ? 'It is not known whether anything is worse than in the baseline' : undefined;
  if (reasons.length > 0) return { exitCode: own.isExceeded ? 1 : 2, headline, reasons, baseline };
  const passed = [
    ...when(baseline, () => 'Nothing is worse than in the baseline'),
    ...when(flags.length, () => 'Every threshold holds'),
  ];
  if (passed.length === 0) return undefined;
  const open = questionsOf(report, new Namer(report.survey)).filter(({ affects }) => affects.length > 0);
  const caveat = when(baseline && open.length, () => 'What depends on the open questions was not measured.');
  return {
    exitCode: 0,
    headline: passed.join('. '),
    reasons: [...passed.map((one) => `${one}.`), ...caveat],
    baseline,
  };
}

/** A threshold counts as exceeded only if the whole app ran. */
function thresholdsIn(
  report: DrillReport,
  thresholds: Thresholds,
  flags: readonly (keyof Thresholds)[],
): Pick<Check, 'reasons'> & { readonly isExceeded?: boolean } {
  const { survey, rows } = report;
  const say = new Namer(survey);
  const warnings = warningsOf(survey, say);
  if (survey.obstacle) return { reasons: [...warnings, `${TEXT.headline[survey.obstacle]}.`] };
  if (flags.length === 0) return { reasons: [] };
  const exceeded = rows.flatMap((row) =>
    excessesOf(row, thresholds, say).map((excess) => `${say.failure(row.failure)}: ${excess}.`),
  );
  const gaps = [...warnings, ...when(rows.length === 0, () => `${TEXT.headline.unplayed}.`)].map(
    (gap) => `No threshold can pass. ${gap}`,
  );
  const canStick = rows.some(({ failure }) => failure.kind === 'drain' || failure.kind === 'rollout');
  const open = [
    ...when(
      thresholds['fail-if-stuck'] && !canStick,
      () => '--fail-if-stuck needs a drain or a rollout, and none was played.',
    ),
    ...questionsOf(report, say, Infinity).flatMap(({ found, question, answer, affects }) => {
      const flag = flags.find((one) => affects.includes(MEASURES[one]));
      return flag ? `--${flag} depends on an open question. ${found.join(' ')} ${question} ${answer}` : [];
    }),
  ];
  // The part that is missing may be the cause of an excess.
  const isWhole = !survey.undeployed?.length && survey.unready.length === 0;
  const isCertain = (row: DrillRow): boolean => ofOperators(survey, [row]).length + unselectedIn([row]).length === 0;
  return {
    reasons: survey.unready.length > 0 ? [...gaps, ...exceeded, ...open] : [...exceeded, ...gaps, ...open],
    isExceeded: isWhole && rows.some((row) => excessesOf(row, thresholds, say).length > 0 && isCertain(row)),
  };
}

function excessesOf(row: DrillRow, thresholds: Thresholds, say: Namer): string[] {
  const {
    'max-lost': mostLost = Infinity,
    'max-outage': mostSeconds = Infinity,
    'max-down': mostDown = Infinity,
  } = thresholds;
  const { seconds } = outageOf(row);
  const down = row.down.filter((one) => one.seconds > mostDown);
  const ofRequests = [
    ...when(row.lost > mostLost, () => `lost requests: ${row.lost}, and --max-lost is ${mostLost}`),
    ...when(seconds > mostSeconds, () => `the outage lasts ${seconds} s, and --max-outage is ${mostSeconds}`),
  ];
  const stillFails = row.isLasting && Math.min(mostLost, mostSeconds) < Infinity;
  const isStillDown = row.down.some(({ isLasting }) => isLasting) && mostDown < Infinity;
  return [
    ...when(
      thresholds['fail-if-data-lost'] && row.dataLost.length > 0,
      () => 'data is lost, and --fail-if-data-lost is set',
    ),
    ...ofRequests,
    ...when(stillFails && ofRequests.length === 0, () => 'requests still fail when the run ends'),
    ...down.map((one) => `${say.name(one.workload)} is down for ${one.seconds} s, and --max-down is ${mostDown}`),
    ...when(isStillDown && down.length === 0, () => 'a workload is still down when the run ends'),
    ...when(
      thresholds['fail-if-stuck'] && row.unfinished !== undefined,
      () => 'it gets stuck, and --fail-if-stuck is set',
    ),
  ];
}
