/** A change to a Helm release belongs in its values, because the next upgrade would undo a patch. */
import type { ChartField } from '../../model/chart-values.ts';
import type { Survey } from '../../model/drill-survey.ts';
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

/** Names the values that set these fields of the workloads, as far as the import has found any. */
export function chartAdviceOf(
  { standings }: Survey,
  workloads: readonly string[],
  fields: readonly ChartField[],
): string[] {
  const settings = fields.flatMap((field) =>
    workloads
      .flatMap((key) => standings[key]?.chartValues[field] ?? [])
      .map((path) => code(path + (ENDINGS[field] ?? ''))),
  );
  return when(settings.length, () => TEXT.inChart(listOf([...new Set(settings)], MOST_SETTINGS)));
}
