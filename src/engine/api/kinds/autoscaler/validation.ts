import { METRIC_FIELDS, type MetricType } from '../../../../model/api/autoscalers.ts';
import type {
  CrossVersionObjectReference,
  HorizontalPodAutoscaler,
  HPAScalingRules,
  MetricSpec,
  MetricTarget,
} from '../../../../model/api/generated/types.ts';
import { checkLabel, checkPathSegment } from '../../../../model/api/names.ts';
import { groupOf } from '../../../../model/api/object.ts';
import { quantityNanos } from '../../../../model/api/quantity.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import {
  complain,
  type Errors,
  forbidden,
  ifGivenOneOf,
  invalid,
  NEGATIVE,
  required,
  unsupported,
} from '../../validation/field.ts';
import { checkContainerResource } from '../../validation/resources.ts';

type SourceField = (typeof METRIC_FIELDS)[MetricType];

/** A whole autoscaler. Source: pkg/apis/autoscaling/validation/validation.go */
export function validateAutoscaler(errors: Errors, { spec }: HorizontalPodAutoscaler): void {
  const { minReplicas = 1, maxReplicas, scaleTargetRef, metrics = [] } = spec;
  const least = hasFeature(errors.version, 'HPAScaleToZero') ? 0 : 1;
  if (minReplicas < least)
    invalid(errors, 'spec.minReplicas', minReplicas, `must be greater than or equal to ${least}`);
  if (maxReplicas < 1 && !hasFeature(errors.version, 'RewordedValidation'))
    invalid(errors, 'spec.maxReplicas', maxReplicas, 'must be greater than 0');
  else if (maxReplicas === 0) required(errors, 'spec.maxReplicas', 'must be set and greater than 0');
  else if (maxReplicas < 0) invalid(errors, 'spec.maxReplicas', maxReplicas, 'must be greater than or equal to 1');
  if (maxReplicas < minReplicas)
    invalid(errors, 'spec.maxReplicas', maxReplicas, 'must be greater than or equal to `minReplicas`');
  validateReference(errors, 'spec.scaleTargetRef', scaleTargetRef, scaleTargetRef.kind !== 'ReplicationController');
  for (const [index, metric] of metrics.entries()) validateMetric(errors, `spec.metrics[${index}]`, metric);
  if (minReplicas === 0 && !metrics.some(({ type }) => type === 'Object' || type === 'External'))
    forbidden(
      errors,
      'spec.metrics',
      'must specify at least one Object or External metric to support scaling to zero replicas',
    );
  for (const way of ['scaleUp', 'scaleDown'] as const)
    validateRules(errors, `spec.behavior.${way}`, spec.behavior?.[way] ?? {});
}

function validateReference(
  errors: Errors,
  at: string,
  { kind, name, apiVersion = '' }: CrossVersionObjectReference,
  needsGroup: boolean,
): void {
  validateSegment(errors, `${at}.kind`, kind);
  validateSegment(errors, `${at}.name`, name);
  if (apiVersion.split('/').length > 2)
    invalid(errors, `${at}.apiVersion`, apiVersion, `unexpected GroupVersion string: ${apiVersion}`);
  else if (needsGroup && groupOf(apiVersion) === '')
    invalid(errors, `${at}.apiVersion`, apiVersion, 'apiVersion must specify API group');
}

function validateSegment(errors: Errors, field: string, name: string, ifEmpty?: string): void {
  if (name === '') required(errors, field, ifEmpty);
  else complain(errors, field, name, checkPathSegment(name));
}

function validateMetric(errors: Errors, at: string, metric: MetricSpec): void {
  const types = Object.keys(METRIC_FIELDS).sort();
  const expected = types.includes(metric.type) ? METRIC_FIELDS[metric.type as MetricType] : undefined;
  const present = Object.values(METRIC_FIELDS).filter((field) => metric[field] !== undefined);
  if (metric.type === '') required(errors, `${at}.type`, 'must specify a metric source type');
  if (expected === undefined) unsupported(errors, `${at}.type`, metric.type, types);
  if (present[0] !== undefined) validateSource(errors, `${at}.${present[0]}`, metric, present[0]);
  // Upstream says it twice.
  if (expected === undefined) unsupported(errors, `${at}.type`, metric.type, types);
  else if (!present.includes(expected))
    required(errors, `${at}.${expected}`, 'must populate information for the given metric source');
  for (const field of present)
    if (present.length > 1 && field !== expected)
      forbidden(errors, `${at}.${field}`, 'must populate the given metric source only');
}

function validateSource(errors: Errors, at: string, metric: MetricSpec, field: SourceField): void {
  const source = metric[field] as NonNullable<MetricSpec[SourceField]>;
  if ('describedObject' in source) validateReference(errors, `${at}.describedObject`, source.describedObject, false);
  if ('metric' in source)
    validateSegment(errors, `${at}.metric.name`, source.metric.name, 'must specify a metric name');
  else if (source.name === '') required(errors, `${at}.name`, 'must specify a resource name');
  if ('container' in source) {
    if (source.name !== '') checkContainerResource(errors, `${at}.name`, source.name);
    if (source.container === '') required(errors, `${at}.container`, 'must specify a container');
    else complain(errors, `${at}.container`, source.container, checkLabel(source.container));
  }
  validateTarget(errors, `${at}.target`, source.target);
  validateFigureChosen(errors, `${at}.target`, source.target, field);
}

function validateTarget(errors: Errors, at: string, target: MetricTarget): void {
  const { type, averageUtilization = 1 } = target;
  if (type === '') required(errors, `${at}.type`, 'must specify a metric target type');
  if (!['Utilization', 'Value', 'AverageValue'].includes(type))
    invalid(errors, `${at}.type`, type, 'must be either Utilization, Value, or AverageValue');
  for (const key of ['value', 'averageValue'] as const)
    if (quantityNanos(target[key] ?? '1') <= 0n) invalid(errors, `${at}.${key}`, target[key], 'must be positive');
  if (averageUtilization < 1) invalid(errors, `${at}.averageUtilization`, averageUtilization, 'must be greater than 0');
}

function validateFigureChosen(
  errors: Errors,
  at: string,
  { value, averageValue, averageUtilization }: MetricTarget,
  field: SourceField,
): void {
  const average = `${at}.averageValue`;
  if (field === 'pods') {
    if (!averageValue) required(errors, average, 'must specify a positive target averageValue');
  } else if (field === 'object') {
    if (!value && !averageValue) required(errors, average, 'must set either a target value or averageValue');
  } else if (field === 'external') {
    if (!value && !averageValue)
      required(errors, average, 'must set either a target value for metric or a per-pod target');
    if (value && averageValue)
      forbidden(errors, `${at}.value`, 'may not set both a target value for metric and a per-pod target');
  } else if (averageUtilization === undefined) {
    if (!averageValue)
      required(errors, `${at}.averageUtilization`, 'must set either a target raw value or a target utilization');
  } else if (averageValue) forbidden(errors, average, 'may not set both a target raw value and a target utilization');
}

function validateRules(errors: Errors, at: string, rules: HPAScalingRules): void {
  const { stabilizationWindowSeconds: seconds = 0, selectPolicy = 'Max', policies = [], tolerance } = rules;
  if (seconds < 0)
    invalid(errors, `${at}.stabilizationWindowSeconds`, seconds, 'must be greater than or equal to zero');
  if (seconds > 3600)
    invalid(errors, `${at}.stabilizationWindowSeconds`, seconds, 'must be less than or equal to 3600');
  ifGivenOneOf(errors, `${at}.selectPolicy`, selectPolicy, ['Disabled', 'Max', 'Min']);
  for (const [index, policy] of policies.entries()) {
    const field = `${at}.policies[${index}]`;
    if (policy.type !== 'Pods' && policy.type !== 'Percent')
      unsupported(errors, `${field}.type`, policy.type, ['Percent', 'Pods']);
    for (const key of ['value', 'periodSeconds'] as const)
      if (policy[key] <= 0) invalid(errors, `${field}.${key}`, policy[key], 'must be greater than zero');
    if (policy.periodSeconds > 1800)
      invalid(errors, `${field}.periodSeconds`, policy.periodSeconds, 'must be less than or equal to 1800');
  }
  if (quantityNanos(tolerance) < 0n) invalid(errors, `${at}.tolerance`, tolerance, NEGATIVE);
}
