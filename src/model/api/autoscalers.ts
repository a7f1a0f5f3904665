import type {
  HorizontalPodAutoscaler,
  MetricSpec,
  MetricStatus,
  MetricTarget,
  MetricValueStatus,
} from './generated/types.ts';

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

/** How one metric led to a number of replicas. */
export interface Proposal {
  readonly resource: string;
  /** `average` and `target` are percentages of the pods' requests; otherwise millicores or bytes. */
  readonly isPercent: boolean;
  readonly average: number;
  readonly target: number;
  /** Pods that the average is of, and those of them whose use is only assumed, on the careful side. */
  readonly pods: number;
  readonly assumed: number;
  /** Why the replicas stay as they are, whatever the formula says. */
  readonly kept: 'tolerance' | 'doubt' | null;
  readonly tolerance: number;
  readonly replicas: number;
}

/** An autoscaler's last calculation, step by step. */
export interface Scaling {
  readonly current: number;
  readonly proposals: readonly Proposal[];
  /** The largest proposal, what the recent ones leave of it, and what the limits leave of that. */
  readonly recommended: number;
  readonly stabilized: number;
  readonly desired: number;
  /** How far back recommendations count. */
  readonly windowSeconds: number;
  readonly limit: 'DesiredWithinRange' | 'TooFewReplicas' | 'TooManyReplicas' | 'ScaleUpLimit' | 'ScaleDownLimit';
}

/** Whether one of its conditions gives this reason. */
export const saysReason = ({ status }: HorizontalPodAutoscaler, reason: string): boolean =>
  status?.conditions?.some((one) => one.reason === reason) === true;

/** Whether it will scale down if the load stays as low as it is. */
export const isHoldingBack = (scaler: HorizontalPodAutoscaler): boolean =>
  saysReason(scaler, 'ScaleDownStabilized') &&
  (scaler.status?.desiredReplicas ?? 0) > (scaler.spec.minReplicas ?? 1) &&
  !isAboveTarget(scaler);

function isAboveTarget({ spec, status }: HorizontalPodAutoscaler): boolean {
  return (spec.metrics ?? []).some(
    ({ resource }, i) =>
      (status?.currentMetrics?.[i]?.resource?.current.averageUtilization ?? 0) >
      (resource?.target.averageUtilization ?? 0),
  );
}
