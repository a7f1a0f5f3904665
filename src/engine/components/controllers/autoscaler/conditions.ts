import type { Scaling } from '../../../../model/api/autoscalers.ts';
import type { HorizontalPodAutoscalerStatus as Status } from '../../../../model/api/generated/types.ts';
import { toRFC3339 } from '../../../api/time.ts';

export type Said = readonly [
  type: 'AbleToScale' | 'ScalingActive' | 'ScalingLimited' | 'ScaledToZero',
  isTrue: boolean,
  reason: string,
  message: string,
];

/** Scaling to zero needs an object or external metric, and the model has no adapter that serves one. */
export const NOT_SCALED_TO_ZERO: Said = [
  'ScaledToZero',
  false,
  'NotScaledToZero',
  'the HPA controller did not scale the workload to zero',
];

const LIMITS: Readonly<Record<Scaling['limit'], string>> = {
  DesiredWithinRange: 'the desired count is within the acceptable range',
  TooFewReplicas: 'the desired replica count is less than the minimum replica count',
  TooManyReplicas: 'the desired replica count is more than the maximum replica count',
  ScaleUpLimit: 'the desired replica count is increasing faster than the maximum scale rate',
  ScaleDownLimit: 'the desired replica count is decreasing faster than the maximum scale rate',
};

/** What the conditions say of a calculation. Source: pkg/controller/podautoscaler/horizontal.go */
export function saidOf({ recommended, stabilized, limit }: Scaling, metric: string): Said[] {
  const [way, were, applied] = stabilized > recommended ? ['Down', 'higher', 'highest'] : ['Up', 'lower', 'lowest'];
  return [
    stabilized === recommended
      ? ['AbleToScale', true, 'ReadyForNewScale', 'recommended size matches current size']
      : [
          'AbleToScale',
          true,
          `Scale${way}Stabilized`,
          `recent recommendations were ${were} than current one, applying the ${applied} recent recommendation`,
        ],
    [
      'ScalingActive',
      true,
      'ValidMetricFound',
      `the HPA was able to successfully calculate a replica count from ${metric}`,
    ],
    ['ScalingLimited', limit !== 'DesiredWithinRange', limit, LIMITS[limit]],
  ];
}

/** The status with what was said last of each condition. */
export function withConditions(before: Status, said: readonly Said[], now: number): Status {
  const byType = new Map(before.conditions?.map((one) => [one.type, one]));
  for (const [type, isTrue, reason, message] of said) {
    const status = isTrue ? 'True' : 'False';
    const old = before.conditions?.find((one) => one.type === type && one.status === status);
    byType.set(type, { type, status, lastTransitionTime: old?.lastTransitionTime ?? toRFC3339(now), reason, message });
  }
  return { ...before, conditions: [...byType.values()] };
}
