import { metricFigures } from '../../../../model/api/autoscalers.ts';
import type {
  HorizontalPodAutoscaler,
  HPAScalingRules,
  MetricSpec,
  MetricStatus,
} from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { type DescribeWriter, longTime } from './sheet.ts';

/** Source: staging/src/k8s.io/kubectl/pkg/describe/describe.go (describeHorizontalPodAutoscalerV2) */
export function describeAutoscaler(sheet: DescribeWriter, object: KubernetesObject): void {
  const { metadata, spec, status } = object as HorizontalPodAutoscaler;
  const { kind, name } = spec.scaleTargetRef;
  sheet.head(object);
  sheet.marks(metadata);
  sheet.field('CreationTimestamp', longTime(metadata.creationTimestamp));
  sheet.field('Reference', `${kind}/${name}`);
  sheet.field('Metrics', '( current / target )');
  for (const [i, metric] of (spec.metrics ?? []).entries())
    sheet.line(1, metricLine(metric, status?.currentMetrics?.[i]));
  sheet.field('Min replicas', spec.minReplicas);
  sheet.field('Max replicas', spec.maxReplicas);
  if (spec.behavior) {
    sheet.line(0, 'Behavior:');
    rules(sheet, 'Scale Up', spec.behavior.scaleUp);
    rules(sheet, 'Scale Down', spec.behavior.scaleDown);
  }
  sheet.field(`${kind} pods`, `${status?.currentReplicas ?? 0} current / ${status?.desiredReplicas ?? 0} desired`);
  if (!status?.conditions?.length) return;
  sheet.line(0, 'Conditions:');
  sheet.line(1, 'Type\tStatus\tReason\tMessage');
  sheet.line(1, '----\t------\t------\t-------');
  for (const one of status.conditions) sheet.line(1, `${one.type}\t${one.status}\t${one.reason}\t${one.message}`);
}

function metricLine(metric: MetricSpec, status: MetricStatus | undefined): string {
  const { name, target, current = '<unknown>' } = metricFigures(metric, status);
  const { object, external, pods, containerResource } = metric;
  const figures = `:\t${current} / ${target}`;
  if (pods) return `"${name}" on pods${figures}`;
  const on = object ? `on ${object.describedObject.kind}/${object.describedObject.name} ` : '';
  if (object || external)
    return `"${name}" ${on}(target ${(object ?? external)?.target.averageValue ? 'average ' : ''}value)${figures}`;
  const what = `resource ${name} ${containerResource ? `of container "${containerResource.container}" ` : ''}on pods`;
  if (!target.endsWith('%')) return what + figures;
  const raw = (status?.resource ?? status?.containerResource)?.current.averageValue;
  return `${what}  (as a percentage of request):\t${current}${raw ? ` (${raw})` : ''} / ${target}`;
}

function rules(
  sheet: DescribeWriter,
  title: string,
  { stabilizationWindowSeconds: seconds, selectPolicy, policies = [] }: HPAScalingRules = {},
): void {
  sheet.line(1, `${title}:`);
  if (seconds !== undefined) sheet.line(2, `Stabilization Window: ${seconds} seconds`);
  sheet.line(2, `Select Policy: ${selectPolicy}`);
  sheet.line(2, 'Policies:');
  for (const { type, value, periodSeconds } of policies)
    sheet.line(3, `- Type: ${type}\tValue: ${value}\tPeriod: ${periodSeconds} seconds`);
}
