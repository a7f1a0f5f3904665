import type { HorizontalPodAutoscaler, Job, JobCondition, MetricTarget } from './generated/types.ts';

/** The condition with which a Job has ended; undefined while it has not. */
export const endOf = ({ status }: Job): JobCondition | undefined =>
  status?.conditions?.find(({ type }) => type === 'Complete' || type === 'Failed');

/** In a word of Kubernetes' own: the newest condition that holds. */
export const jobStatusWord = ({ status }: Job): string =>
  status?.conditions?.findLast((one) => one.status === 'True')?.type ?? 'Running';

const figure = ({
  averageUtilization: percent,
  averageValue,
  value,
}: Partial<MetricTarget> = {}): string | undefined => (percent === undefined ? (averageValue ?? value) : `${percent}%`);

/** Each metric of an autoscaler, with its target and its last figure. */
export function usesOf({
  spec: { metrics = [] },
  status,
}: HorizontalPodAutoscaler): { name: string; target: string; current: string | undefined }[] {
  return metrics.map(({ resource, containerResource: part, pods, object, external }, i) => {
    const other = pods ?? object ?? external;
    const found = status?.currentMetrics?.[i];
    return {
      name: resource?.name ?? other?.metric.name ?? `${part?.container}/${part?.name}`,
      target: figure((resource ?? part ?? other)?.target) ?? '',
      current: figure((found?.resource ?? found?.containerResource)?.current),
    };
  });
}
