/** A change to a Helm release belongs in its values, because the next upgrade would undo a patch. */

import type { DrillReport } from '../../model/drill/protocol.ts';
import type { ChartField, Survey } from '../../model/drill/survey.ts';
import { Namer } from './names.ts';
import { code, listOf, TEXT, when } from './words.ts';

const ENDINGS: Readonly<Partial<Record<ChartField, string>>> = {
  replicas: '=2',
  storage: '=true',
  budget: '=true',
  policy: '=true',
  requests: '.requests',
  'pre-stop': '.preStop',
};

const MOST_SETTINGS = 7;

function settingsOf({ standings }: Survey, workloads: readonly string[], fields: readonly ChartField[]): string[] {
  const settings = fields.flatMap((field) =>
    workloads
      .flatMap((key) => standings[key]?.chartValues[field] ?? [])
      .map((path) => code(path + (ENDINGS[field] ?? ''))),
  );
  return when(settings.length, () => listOf([...new Set(settings)], MOST_SETTINGS));
}

/** Names the values that set these fields of the workloads, as far as the import has found any. */
export function chartAdviceOf(survey: Survey, workloads: readonly string[], fields: readonly ChartField[]): string[] {
  const pathsOf = (key: string): string[] => fields.flatMap((field) => survey.standings[key]?.chartValues[field] ?? []);
  const paths = workloads.flatMap(pathsOf);
  const others = survey.workloads.filter(
    (key) => !workloads.includes(key) && pathsOf(key).some((path) => paths.includes(path)),
  );
  const warning = when(others.length, () => TEXT.alsoChanges(new Namer(survey).names(others)));
  return settingsOf(survey, workloads, fields).map((settings) => [TEXT.inChart(settings), ...warning].join(' '));
}

/** A chart's own policies are recommended only if they were tried, and have blocked nothing. */
export function policyAdviceOf({ survey, exposure }: DrillReport, workloads: readonly string[], say: Namer): string[] {
  const { calls = 0, blocked = [], closed = [] } = exposure.chartPolicies ?? {};
  const words = TEXT.network;
  const pairs = [...new Set(blocked.map(({ from, to }) => `${say.name(from)} → ${say.name(to)}`))];
  const harms = [
    ...when(pairs.length, () => words.wouldBlock(listOf(pairs))),
    ...when(closed.length, () => words.wouldClose(say.names(closed))),
  ];
  return settingsOf(survey, workloads, ['policy']).map((settings) => {
    if (harms.length > 0) return [words.chartHarms(settings), ...harms].join(' ');
    return calls > 0 ? words.chartPasses(settings) : words.chartUnchecked(settings);
  });
}
