import type { Proposal, Scaling } from '../../../../model/api/autoscalers.ts';
import type { HorizontalPodAutoscalerSpec, HPAScalingRules } from '../../../../model/api/generated/types.ts';
import { windowsOf } from './periods.ts';

export type Series = readonly (readonly [at: number, replicas: number])[];

/** What the controller remembers of an autoscaler; it is lost when the process ends. */
export interface Memory {
  readonly selector: string;
  readonly recommendations: Series;
  /** Replicas that it has added, or taken away. */
  readonly changes: Series;
  readonly last: Scaling | null;
}

export const within = (series: Series, seconds: number, now: number): Series =>
  series.filter(([at]) => at > now - seconds * 1000);

/** From what the metrics propose to what is done. Source: pkg/controller/podautoscaler/horizontal.go (normalizeDesiredReplicas) */
export function normalize(
  spec: HorizontalPodAutoscalerSpec,
  memory: Memory,
  current: number,
  proposals: readonly Proposal[],
  now: number,
): Scaling {
  const { behavior, minReplicas = 1, maxReplicas } = spec;
  const recommended = Math.max(...proposals.map(({ replicas }) => replicas));
  const [up, down] = windowsOf(spec);
  const recent = (seconds: number): number[] => [
    recommended,
    ...within(memory.recommendations, seconds, now).map(([, replicas]) => replicas),
  ];
  const highest = Math.max(...recent(down));
  const stabilized = behavior ? Math.min(Math.max(current, Math.min(...recent(up))), highest) : highest;
  const most = behavior ? furthest(behavior.scaleUp ?? {}, 1, current, memory.changes, now) : Math.max(2 * current, 4);
  const least = behavior ? furthest(behavior.scaleDown ?? {}, -1, current, memory.changes, now) : 0;
  const desired = Math.max(least, minReplicas, Math.min(stabilized, most, maxReplicas));
  let limit: Scaling['limit'] = 'DesiredWithinRange';
  if (desired < stabilized) limit = most < maxReplicas ? 'ScaleUpLimit' : 'TooManyReplicas';
  if (desired > stabilized) limit = least > minReplicas ? 'ScaleDownLimit' : 'TooFewReplicas';
  return {
    current,
    proposals,
    recommended,
    stabilized,
    desired,
    limit,
    windowSeconds: stabilized < recommended ? up : down,
  };
}

/** How far the policies let it go one way, counted from the replicas at the start of each one's period. */
function furthest(
  { policies = [], selectPolicy }: HPAScalingRules,
  way: 1 | -1,
  current: number,
  changes: Series,
  now: number,
): number {
  if (selectPolicy === 'Disabled') return current;
  const steps = policies.map(({ type, value, periodSeconds }) => {
    const start = within(changes, periodSeconds, now).reduce((replicas, [, change]) => replicas - change, current);
    const end =
      type === 'Pods' ? start + way * value : (way > 0 ? Math.ceil : Math.trunc)(start * (1 + (way * value) / 100));
    return Math.max(0, way * (end - current));
  });
  return current + way * (selectPolicy === 'Min' ? Math.min(...steps) : Math.max(...steps));
}
