import type {
  AutoscalerV1,
  HorizontalPodAutoscaler,
  MetricSpec,
  MetricStatus,
} from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { FieldReader } from '../../field-reader.ts';
import { parseJson } from '../../json.ts';
import { DecodeError } from '../../scalars.ts';
import { fill, put } from '../../share.ts';
import { type Kind, kind } from '../kind.ts';
import { laterChecks } from '../later-checks.ts';
import { fillIn, horizontalPodAutoscaler as v2, withGeneration } from './index.ts';

/** What this version has no field for travels in annotations. */
const PREFIX = 'autoscaling.alpha.kubernetes.io/';

/** The first version, which knows only a target for CPU; many manifests still have it. Source: pkg/apis/autoscaling/v1/conversion.go */
export const autoscalerV1 = kind<AutoscalerV1>('autoscaling/v1', 'HorizontalPodAutoscaler', {
  struct: 'AutoscalerV1',
  shortNames: v2.shortNames,
  categories: v2.categories,
  subresources: v2.subresources,
  isSeldom: true,
  conversion: { toServed, toStored },
  defaults: (scaler) => put(scaler, 'spec', fill(scaler.spec, { minReplicas: 1 })),
  prepareForCreate: (scaler, version) =>
    finish({ ...scaler, status: { currentReplicas: 0, desiredReplicas: 0 } }, undefined, version),
  finish,
  checks: { create: (errors, scaler) => laterChecks().validateAutoscaler(errors, toStored(scaler)) },
  columns: { names: v2.columns.names, cells: (scaler, now) => v2.columns.cells(toStored(scaler), now) },
}) as unknown as Kind;

function finish(scaler: AutoscalerV1, old?: AutoscalerV1, version?: string): AutoscalerV1 {
  const { generation } = withGeneration(toStored(scaler), old && toStored(old), version).metadata;
  return put(scaler, 'metadata', put(scaler.metadata, 'generation', generation));
}

const isCpu = ({ resource }: MetricSpec | MetricStatus): boolean => resource?.name === 'cpu';

function toServed(stored: KubernetesObject): AutoscalerV1 {
  const {
    metadata,
    spec: { metrics = [], behavior, ...spec },
    status: { currentMetrics, conditions, ...status } = { desiredReplicas: 0 },
  } = stored as HorizontalPodAutoscaler;
  const cpu = metrics.find((one) => isCpu(one) && one.resource?.target.averageUtilization !== undefined);
  const others = metrics.filter((one) => one !== cpu);
  const carried = Object.entries({
    metrics: others.length > 0 && others,
    behavior,
    conditions,
    'current-metrics': currentMetrics,
  }).filter(([, value]) => value);
  const annotations = {
    ...metadata.annotations,
    ...Object.fromEntries(carried.map(([name, value]) => [PREFIX + name, JSON.stringify(value)])),
  };
  return {
    apiVersion: 'autoscaling/v1',
    kind: 'HorizontalPodAutoscaler',
    metadata: carried.length > 0 ? { ...metadata, annotations } : metadata,
    spec: fill<AutoscalerV1['spec']>(spec, {
      targetCPUUtilizationPercentage: cpu?.resource?.target.averageUtilization,
    }),
    status: fill<AutoscalerV1['status'] & object>(
      { currentReplicas: 0, ...status },
      { currentCPUUtilizationPercentage: currentMetrics?.find(isCpu)?.resource?.current.averageUtilization },
    ),
  };
}

/** Annotations that cannot be read are dropped, as upstream drops them. */
function toStored(scaler: AutoscalerV1): HorizontalPodAutoscaler {
  const { targetCPUUtilizationPercentage: averageUtilization, ...spec } = scaler.spec;
  const { annotations = {} } = scaler.metadata;
  const cpu =
    averageUtilization === undefined
      ? []
      : [{ type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization } } }];
  const read = (carried: (name: string) => unknown) =>
    readAsV2({
      spec: { ...spec, metrics: [carried('metrics') ?? [], cpu].flat(), behavior: carried('behavior') },
      status: { ...scaler.status, conditions: carried('conditions'), currentMetrics: carried('current-metrics') },
    });
  const whole = read((name) => (parseJson(annotations[PREFIX + name] ?? 'null') as { value?: unknown }).value ?? null);
  const object = whole ?? read(() => null);
  const own = Object.entries(annotations).filter(([name]) => !name.startsWith(PREFIX));
  const metadata = put(scaler.metadata, 'annotations', own.length > 0 ? Object.fromEntries(own) : undefined);
  return fillIn({ ...(object as HorizontalPodAutoscaler), metadata });
}

function readAsV2(value: Record<string, unknown>): KubernetesObject | undefined {
  const reader = new FieldReader();
  try {
    const object = reader.readRoot(value, v2.apiVersion, v2.kind, undefined);
    return reader.firstError === undefined ? object : undefined;
  } catch (error) {
    if (error instanceof DecodeError) return undefined;
    throw error;
  }
}
