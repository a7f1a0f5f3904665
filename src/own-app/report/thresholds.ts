/** Holds a report to the thresholds of a pull-request check. Only the command does that, so these sentences are English. */

import type { DrillReport } from '../../model/drill/protocol.ts';
import type { DrillRow } from '../../model/drill/rows.ts';
import { outageOf } from '../../model/drill/rows.ts';
import { Namer } from './names.ts';
import type { Measure } from './questions.ts';
import { ofOperators, questionsOf, unselectedIn } from './questions.ts';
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

export interface Check {
  /** 1 if the whole app ran and exceeded a threshold, and otherwise 2 if something that a threshold depends on was not measured. */
  readonly exitCode: 0 | 1 | 2;
  readonly reasons: readonly string[];
}

export function checkOf(report: DrillReport, thresholds: Thresholds): Check {
  const { survey, rows } = report;
  const say = new Namer(survey);
  if (survey.obstacle) return { exitCode: 2, reasons: [`${TEXT.headline[survey.obstacle]}.`] };
  const flags = (Object.keys(MEASURES) as (keyof Thresholds)[]).filter((flag) => (thresholds[flag] ?? false) !== false);
  if (flags.length === 0) return { exitCode: 0, reasons: [] };
  const exceeded = rows.flatMap((row) =>
    excessesOf(row, thresholds, say).map((excess) => `${say.failure(row.failure)}: ${excess}.`),
  );
  const gaps = [...warningsOf(survey, say), ...when(rows.length === 0, () => `${TEXT.headline.unplayed}.`)];
  const canStick = rows.some(({ failure }) => failure.kind === 'drain' || failure.kind === 'rollout');
  const unmeasured = [
    ...gaps.map((gap) => `No threshold can pass. ${gap}`),
    ...when(
      thresholds['fail-if-stuck'] && !canStick,
      () => '--fail-if-stuck needs a drain or a rollout, and none was played.',
    ),
    ...questionsOf(report, say, Infinity).flatMap(({ question, answer, affects }) => {
      const flag = flags.find((one) => affects.includes(MEASURES[one]));
      return flag ? `--${flag} depends on an open question. ${question} ${answer}` : [];
    }),
  ];
  const reasons = [...exceeded, ...unmeasured].map(plain);
  // The part that is missing may be the cause of an excess.
  const isWhole = !survey.undeployed?.length && survey.unready.length === 0;
  const isCertain = (row: DrillRow): boolean => ofOperators(survey, [row]).length + unselectedIn([row]).length === 0;
  if (isWhole && rows.some((row) => excessesOf(row, thresholds, say).length > 0 && isCertain(row)))
    return { exitCode: 1, reasons };
  return reasons.length > 0 ? { exitCode: 2, reasons } : { exitCode: 0, reasons: ['Every threshold holds.'] };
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
