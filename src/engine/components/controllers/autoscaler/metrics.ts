import { METRIC_FIELDS, type MetricType, type Proposal } from '../../../../model/api/autoscalers.ts';
import type { MetricSpec, MetricStatus } from '../../../../model/api/generated/types.ts';
import { type Answer, isSuccess } from '../../../api/client/messages.ts';
import type { PodMetrics } from '../../../api/metrics.ts';
import { errorOf } from '../pod-control.ts';
import { propose, type Seen, type Source } from './formula.ts';

/** The reading of one metric. `name` is how upstream's messages refer to it. */
export type Reading =
  | { readonly name: string; readonly proposal: Proposal; readonly status: MetricStatus }
  | { readonly name: string; readonly reason: string; readonly error: string };

const NOT_FOUND = 'the server could not find the requested resource';
const NO_ADAPTER =
  'unable to fetch metrics from custom metrics API: no custom metrics API (custom.metrics.k8s.io) registered';

/** One metric, from the answer of the metrics API. Source: pkg/controller/podautoscaler/horizontal.go (computeReplicasForMetric) */
export function read(spec: MetricSpec, answer: Answer, namespace: string, seen: Omit<Seen, 'metrics'>): Reading {
  const reason = `FailedGet${spec.type}Metric`;
  const source: Source | undefined = spec.resource ?? spec.containerResource;
  if (source === undefined) return { reason, ...withoutAdapter(spec, namespace) };
  const { target, ...named } = source;
  const { name, container } = named;
  const isPercent = target.averageUtilization !== undefined;
  const metrics = metricsIn(answer);
  const result =
    typeof metrics === 'string'
      ? `unable to get metrics for resource ${name}: ${metrics}`
      : propose(source, { ...seen, metrics });
  if (typeof result === 'string')
    return {
      reason,
      name: `${name} ${container ? 'container' : 'resource'}`,
      error: `failed to get ${name} ${isPercent ? 'utilization' : 'usage'}: ${result}`,
    };
  return {
    name: isPercent
      ? `${name} ${container ? 'container ' : ''}resource utilization (percentage of request)`
      : `${name} resource`,
    proposal: result.proposal,
    status: { type: spec.type, [METRIC_FIELDS[spec.type as MetricType]]: { ...named, current: result.value } },
  };
}

function metricsIn(answer: Answer): readonly PodMetrics[] | string {
  if (isSuccess(answer)) {
    const { items } = answer.body as { items: readonly PodMetrics[] };
    return items.length > 0 ? items : 'no metrics returned from resource metrics API';
  }
  const known = { 404: NOT_FOUND, 503: 'the server is currently unable to handle the request' }[answer.status];
  return `unable to fetch metrics from resource metrics API: ${known ? `${known} (get pods.metrics.k8s.io)` : errorOf(answer)}`;
}

/** Other metrics come from an adapter, such as that of Prometheus; none runs here. */
function withoutAdapter({ pods, object, external }: MetricSpec, namespace: string): { name: string; error: string } {
  if (pods) return { name: 'pods', error: `unable to get metric ${pods.metric.name}: ${NO_ADAPTER}` };
  if (object) {
    const { kind, name } = object.describedObject;
    return {
      name: 'object',
      error: `unable to get metric ${object.metric.name}: ${kind} on ${namespace} ${name}/${NO_ADAPTER}`,
    };
  }
  const name = external?.metric.name;
  return {
    name: `${name} external`,
    error: `unable to get external metric ${namespace}/${name}/nil: unable to fetch metrics from external metrics API: ${NOT_FOUND} (get ${name}.external.metrics.k8s.io)`,
  };
}
