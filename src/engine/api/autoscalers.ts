import type { MetricSpec, MetricStatus, MetricTarget, MetricValueStatus } from './generated/types.ts';

/** The field that holds a metric of each type, in the order in which the server looks for them. */
export const METRIC_FIELDS = {
  Object: 'object',
  External: 'external',
  Pods: 'pods',
  Resource: 'resource',
  ContainerResource: 'containerResource',
} as const;
export type MetricType = keyof typeof METRIC_FIELDS;

/** A metric's name, target and last value as text; `current` is undefined while there is none. */
export function metricFigures(
  spec: MetricSpec,
  status: MetricStatus | undefined,
): { name: string; target: string; current: string | undefined } {
  const field = METRIC_FIELDS[spec.type as MetricType];
  const source = spec[field];
  if (source === undefined) return { name: spec.type, target: '', current: undefined };
  const { target } = source;
  const figure = (of: MetricTarget | MetricValueStatus | undefined): string | undefined => {
    if (target.averageValue !== undefined) return of?.averageValue;
    return of?.averageUtilization === undefined ? of?.value : `${of.averageUtilization}%`;
  };
  return {
    name: 'metric' in source ? source.metric.name : source.name,
    target: figure(target) ?? '<auto>',
    current: figure(status?.[field]?.current),
  };
}
