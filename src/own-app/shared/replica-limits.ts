/** Reads from a chart's templates and schema which of its workloads may have only one replica. */
import { valueAt } from '../../model/api/unvalidated.ts';
import { keyOf } from '../../model/objects/keys.ts';

/** A release's Secret has no subcharts, so an import notes their limits in this annotation. */
export const CHART_LIMIT = 'kube-orrery/chart-limit';

/** The key of a workload, and the chart's own message or line. */
export type ReplicaLimit = readonly [key: string, message: string];

interface ChartTexts {
  /** Each has its path from the top chart. */
  readonly templates: readonly { readonly name: string; readonly text: string }[];
  readonly schema: unknown;
}

const REFUSAL = /\bfail\s+(?:\(printf\s+)?"([^"\n]*replica[^"\n]*)"/gi;
const FROM_VALUES = /replicas: *\{\{/;
const OF_SECOND = /(must be( set to)?|(more|greater) than|only|exactly|at most|>) ?(1|one)\b|single|multiple/i;

export function replicaLimitsOf(
  { templates, schema }: ChartTexts,
  manifest: string,
  namespace: string,
): ReplicaLimit[] {
  const workloads = manifest.split(/^---$/m).flatMap((text) => {
    const [kind, name, source = ''] = [
      /^kind: *"?(Deployment|StatefulSet)\b/m,
      /^(?: {2}|metadata: *\{ *)name: *["']?([\w.-]+)/m,
      /^# Source: [^/]*\/(.*)/m,
    ].map((pattern) => pattern.exec(text)?.[1]);
    return kind && name ? { key: keyOf(kind, namespace, name), source } : [];
  });
  // Where other workloads take their replicas from the values, a fixed number is no oversight.
  const fixed = templates.some(({ text }) => FROM_VALUES.test(text))
    ? templates.filter(({ text }) => /^ {2}replicas: 1\b/m.test(text) && !FROM_VALUES.test(text))
    : [];
  const refused = templates.flatMap(({ name, text }) =>
    [...text.matchAll(REFUSAL)].flatMap(([, quoted = '']) => {
      const message = quoted.replace(/(\\[nt]|\s)+/g, ' ').trim();
      if (!OF_SECOND.test(message)) return [];
      const beside = workloads.filter(({ source }) => source === name || workloads.length === 1);
      return beside.length === 1 ? beside.map(({ key }) => [key, message] as const) : [];
    }),
  );
  const single = workloads.filter(({ source }) => fixed.some(({ name }) => name === source));
  const capped = workloads.flatMap(({ key, source }): ReplicaLimit[] => {
    const path = cappedValueIn(templates.find(({ name }) => name === source)?.text ?? '', schema);
    return path ? [[key, `${path}: maximum 1`]] : [];
  });
  return [...single.map(({ key }) => [key, 'replicas: 1'] as const), ...capped, ...refused];
}

/** The value from which a template takes its replicas, if the schema allows it no more than 1. */
function cappedValueIn(template: string, schema: unknown): string | undefined {
  const paths = [...template.matchAll(/^ {2}replicas: *\{\{[^}\n]*?\.Values\.([\w.]+)/gm)].map(([, path = '']) => path);
  const isCapped = (path: string): boolean =>
    valueAt(schema, ...path.split('.').flatMap((key) => ['properties', key]), 'maximum') === 1;
  return paths.every(isCapped) ? paths[0] : undefined;
}
