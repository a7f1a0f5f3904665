import type { Job, JobSpec, PodTemplateSpec } from '../../../../model/api/generated/types.ts';
import { checkLabel, checkSubdomain } from '../../../../model/api/names.ts';
import { selects } from '../../../../model/api/selectors.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import { deepEqual, without } from '../../share.ts';
import {
  atLeastZero,
  complain,
  type Errors,
  IMMUTABLE,
  ifGivenOneOf,
  invalid,
  required,
  tooLong,
} from '../../validation/field.ts';
import { validateLabelSelector } from '../../validation/labels.ts';
import { internalForm } from '../internal-form.ts';
import { validatePodTemplate } from '../pod/validation.ts';
import { generatedLabels } from './labels.ts';
import { validateFailurePolicy, validateSuccessPolicy } from './policies.ts';

const MAX_INDEXES = 100_000;
const NUMBERS = [
  'parallelism',
  'completions',
  'activeDeadlineSeconds',
  'backoffLimit',
  'ttlSecondsAfterFinished',
  'backoffLimitPerIndex',
  'maxFailedIndexes',
] as const;

/** A whole Job. Source: pkg/apis/batch/validation/validation.go (ValidateJob) */
export function validateJob(errors: Errors, job: Job): void {
  const { spec, metadata } = job;
  const labels = spec.template.metadata?.labels;
  if (!spec.manualSelector && spec.selector !== undefined) validateGenerated(errors, job);
  validateJobSpec(errors, 'spec', spec);
  if (spec.selector === undefined) required(errors, 'spec.selector');
  const before = errors.length;
  validateLabelSelector(errors, 'spec.selector', spec.selector);
  if (errors.length === before && !selects(spec.selector, labels))
    invalid(errors, 'spec.template.metadata.labels', labels, '`selector` does not match template `labels`');
  if (spec.completionMode !== 'Indexed' || (spec.completions ?? 0) < 1) return;
  const lastHost = `${metadata.name}-${(spec.completions ?? 0) - 1}`;
  if (checkLabel(lastHost).length > 0)
    invalid(errors, 'metadata.name', metadata.name, `will not able to create pod with invalid DNS label: ${lastHost}`);
}

function validateGenerated(errors: Errors, job: Job): void {
  const { selector, template } = job.spec;
  const labels = template.metadata?.labels;
  const expected = generatedLabels(job);
  for (const [key, value] of Object.entries(expected)) {
    const field = `spec.template.metadata.labels[${key}]`;
    if (labels?.[key] === undefined) required(errors, field, `must be '${value}'`);
    else if (labels[key] !== value) invalid(errors, field, labels, `must be '${value}'`);
  }
  if (!selects(selector, expected))
    invalid(errors, 'spec.selector', internalForm('LabelSelector', selector), '`selector` not auto-generated');
}

/** What a Job and a CronJob's template have in common. Source: the same file (validateJobSpec) */
export function validateJobSpec(errors: Errors, at: string, spec: JobSpec): void {
  for (const key of NUMBERS) atLeastZero(errors, `${at}.${key}`, spec[key]);
  if (spec.maxFailedIndexes !== undefined && spec.backoffLimitPerIndex === undefined)
    required(errors, `${at}.backoffLimitPerIndex`, 'when maxFailedIndexes is specified');
  if (spec.managedBy !== undefined) validateManager(errors, `${at}.managedBy`, spec.managedBy);
  const { completionMode = 'NonIndexed', podReplacementPolicy = 'Failed', podFailurePolicy } = spec;
  ifGivenOneOf(errors, `${at}.completionMode`, completionMode, ['NonIndexed', 'Indexed']);
  if (completionMode === 'Indexed') validateIndexed(errors, at, spec);
  for (const key of ['backoffLimitPerIndex', 'maxFailedIndexes'] as const)
    if (completionMode === 'NonIndexed' && spec[key] !== undefined)
      invalid(errors, `${at}.${key}`, spec[key], 'requires indexed completion mode');
  validateFailurePolicy(errors, `${at}.podFailurePolicy.rules`, spec);
  validateSuccessPolicy(errors, `${at}.successPolicy`, spec);
  ifGivenOneOf(
    errors,
    `${at}.podReplacementPolicy`,
    podReplacementPolicy,
    podFailurePolicy ? ['Failed'] : ['Failed', 'TerminatingOrFailed'],
  );
  validatePodTemplate(errors, `${at}.template`, spec.template);
  const field = `${at}.template.spec.restartPolicy`;
  const policy = spec.template.spec?.restartPolicy ?? 'Always';
  if (policy === 'Always') required(errors, field, 'valid values: "OnFailure", "Never"');
  else if (policy === 'OnFailure' && podFailurePolicy)
    invalid(errors, field, policy, 'only "Never" is supported when podFailurePolicy is specified');
  else ifGivenOneOf(errors, field, policy, ['OnFailure', 'Never']);
}

function validateManager(errors: Errors, field: string, name: string): void {
  const [, domain] = /^([^/]+)\/./.exec(name) ?? [];
  if (name === '') required(errors, field);
  else if (domain === undefined) invalid(errors, field, name, 'must be a domain-prefixed path (such as "acme.io/foo")');
  else complain(errors, field, domain, checkSubdomain(domain));
  if (name.length > 63) tooLong(errors, field, 63);
}

function validateIndexed(errors: Errors, at: string, spec: JobSpec): void {
  const { completions } = spec;
  const atMost = (key: 'parallelism' | 'maxFailedIndexes', limit: number, said = String(limit)): void => {
    if (spec[key] !== undefined && spec[key] > limit)
      invalid(errors, `${at}.${key}`, spec[key], `must be less than or equal to ${said}`);
  };
  if (completions === undefined) required(errors, `${at}.completions`, 'when completion mode is Indexed');
  atMost('parallelism', MAX_INDEXES, `${MAX_INDEXES} when completion mode is Indexed`);
  if (completions !== undefined) atMost('maxFailedIndexes', completions, 'completions');
  atMost('maxFailedIndexes', MAX_INDEXES);
  if ((completions ?? 0) <= MAX_INDEXES || spec.backoffLimitPerIndex === undefined) return;
  if (spec.maxFailedIndexes === undefined)
    required(errors, `${at}.maxFailedIndexes`, `must be specified when completions is above ${MAX_INDEXES}`);
  for (const key of ['parallelism', 'maxFailedIndexes'] as const)
    atMost(key, 10_000, `10000 when completions are above ${MAX_INDEXES} and used with backoff limit per index`);
}

/** Fields that stay for life, with the struct that the refusal shows. */
const KEPT = [
  ['selector', 'LabelSelector'],
  ['template'],
  ['completionMode'],
  ['podFailurePolicy', 'PodFailurePolicy'],
  ['backoffLimitPerIndex'],
  ['managedBy'],
  ['successPolicy', 'SuccessPolicy'],
] as const;

/** Little of a Job may change. Source: the same file (ValidateJobSpecUpdate) */
export function validateJobUpdate(errors: Errors, job: Job, old: Job): void {
  const { spec } = job;
  if (spec === old.spec) return;
  validateJob(errors, job);
  if (spec.completions !== old.spec.completions) {
    if (spec.completionMode !== 'Indexed') invalid(errors, 'spec.completions', spec.completions, IMMUTABLE);
    else if (spec.completions !== undefined && spec.completions !== spec.parallelism)
      invalid(errors, 'spec.completions', spec.completions, 'can only be modified in tandem with spec.parallelism');
  }
  for (const [key, struct] of KEPT) {
    if (key === 'template') validateTemplateUpdate(errors, spec.template, old);
    else if (!deepEqual(spec[key], old.spec[key]))
      invalid(errors, `spec.${key}`, struct ? internalForm(struct, spec[key] as object) : spec[key], IMMUTABLE);
  }
}

/** Source: the same file (validatePodTemplateUpdate) */
function validateTemplateUpdate(errors: Errors, template: PodTemplateSpec, old: Job): void {
  const { version } = errors;
  const before = old.spec.template;
  const isWaiting = isWaitingToRun(old, version);
  if (isWaiting && hasFeature(version, 'MutablePodResourcesForSuspendedJobs')) {
    if (!deepEqual(withoutPlacementAndResources(template), withoutPlacementAndResources(before)))
      invalid(errors, 'spec.template.spec', internalForm('PodSpec', template.spec, version), IMMUTABLE);
    return;
  }
  const isSame = isWaiting
    ? deepEqual(withoutPlacement(template), withoutPlacement(before))
    : deepEqual(template, before);
  if (!isSame) invalid(errors, 'spec.template', internalForm('PodTemplateSpec', template, version), IMMUTABLE);
}

/** Source: pkg/registry/batch/job/strategy.go (shouldAllowMutablePodTemplate) */
function isWaitingToRun({ spec, status = {} }: Job, version: string | undefined): boolean {
  if (!spec.suspend) return false;
  if (!hasFeature(version, 'MutableSchedulingDirectivesForSuspendedJobs')) return !status.startTime;
  const hasStopped = status.conditions?.some((one) => one.type === 'Suspended' && one.status === 'True') ?? false;
  return (!status.startTime || hasStopped) && !status.active;
}

function withoutPlacementAndResources(template: PodTemplateSpec): object {
  return {
    ...withoutPlacement(template),
    containers: template.spec?.containers.map((one) => without(one, 'resources')),
    initContainers: template.spec?.initContainers?.map((one) => without(one, 'resources')),
  };
}

/** A queue may say where the pods shall run, until the Job has started. */
function withoutPlacement({ spec }: PodTemplateSpec): object {
  return {
    ...spec,
    affinity: { ...spec?.affinity, nodeAffinity: undefined },
    nodeSelector: undefined,
    tolerations: undefined,
    schedulingGates: undefined,
  };
}
