import { metricFigures } from '../../../../model/api/autoscalers.ts';
import type { HorizontalPodAutoscaler, HPAScalingRules, MetricSpec } from '../../../../model/api/generated/types.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import { deepEqual, fill, mapField, put } from '../../share.ts';
import { atLeastZero } from '../../validation/field.ts';
import { created } from '../columns.ts';
import { kind, subresource } from '../kind.ts';
import { laterChecks } from '../later-checks.ts';

export const horizontalPodAutoscaler = kind<HorizontalPodAutoscaler>('autoscaling/v2', 'HorizontalPodAutoscaler', {
  shortNames: ['hpa'],
  categories: ['all'],
  subresources: [subresource('status', 'HorizontalPodAutoscaler')],
  isSeldom: true,
  defaults: fillIn,
  finish: withGeneration,
  checks: {
    create: (errors, scaler) => laterChecks().validateAutoscaler(errors, scaler),
    status(errors, { status }) {
      for (const key of ['currentReplicas', 'desiredReplicas'] as const)
        atLeastZero(errors, `status.${key}`, status?.[key]);
    },
  },
  columns: {
    names: 'Name,Reference,Targets,MinPods,MaxPods,Replicas,Age',
    cells(scaler, now) {
      const { scaleTargetRef: target, minReplicas, maxReplicas } = scaler.spec;
      return [
        scaler.metadata.name,
        `${target.kind}/${target.name}`,
        targetsText(scaler),
        String(minReplicas),
        maxReplicas,
        scaler.status?.currentReplicas ?? 0,
        created(scaler, now),
      ];
    },
  },
});

const CPU: MetricSpec[] = [
  { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 80 } } },
];
const ALL = { type: 'Percent', value: 100, periodSeconds: 15 };
const UP: HPAScalingRules = {
  stabilizationWindowSeconds: 0,
  selectPolicy: 'Max',
  policies: [{ type: 'Pods', value: 4, periodSeconds: 15 }, ALL],
};
const DOWN: HPAScalingRules = { selectPolicy: 'Max', policies: [ALL] };

/** Source: pkg/apis/autoscaling/v2/defaults.go */
export function fillIn(scaler: HorizontalPodAutoscaler): HorizontalPodAutoscaler {
  const spec = mapField(fill(scaler.spec, { minReplicas: 1, metrics: CPU }), 'behavior', (behavior) =>
    put(put(behavior, 'scaleUp', fill(behavior.scaleUp ?? {}, UP)), 'scaleDown', fill(behavior.scaleDown ?? {}, DOWN)),
  );
  return put(scaler, 'spec', spec);
}

export function withGeneration(
  scaler: HorizontalPodAutoscaler,
  old?: HorizontalPodAutoscaler,
  version?: string,
): HorizontalPodAutoscaler {
  if (!hasFeature(version, 'HPAGeneration') || deepEqual(scaler.spec, old?.spec)) return scaler;
  return put(scaler, 'metadata', put(scaler.metadata, 'generation', (old?.metadata.generation ?? 0) + 1));
}

/** Source: pkg/printers/internalversion/printers.go (formatHPAMetrics) */
function targetsText({ spec: { metrics = [] }, status }: HorizontalPodAutoscaler): string {
  const shown = metrics.slice(0, 2).map((metric, index) => {
    const { name, target, current = '<unknown>' } = metricFigures(metric, status?.currentMetrics?.[index]);
    if (metric.type.endsWith('Resource')) return `${name}: ${current}/${target}`;
    return `${current}/${target}${(metric.object ?? metric.external)?.target.averageValue ? ' (avg)' : ''}`;
  });
  return shown.join(', ') + (metrics.length > 2 ? ` + ${metrics.length - 2} more...` : '');
}
