import type { JobSpec, PodFailurePolicyOnExitCodesRequirement } from '../../../../model/api/generated/types.ts';
import { checkQualifiedName } from '../../../../model/api/names.ts';
import { countIndexes, parseIndexes } from '../../jobs.ts';
import { NO_VALUE } from '../../status.ts';
import {
  atLeastZero,
  complain,
  duplicate,
  type Errors,
  invalid,
  oneOf,
  required,
  tooMany,
} from '../../validation/field.ts';
import { internalForm } from '../internal-form.ts';

const MAX_RULES = 20;
const MAX_EXIT_CODES = 255;

/** What a failed pod means to its Job. Source: pkg/apis/batch/validation/validation.go (validatePodFailurePolicy) */
export function validateFailurePolicy(errors: Errors, field: string, spec: JobSpec): void {
  const rules = spec.podFailurePolicy?.rules ?? [];
  if (rules.length > MAX_RULES) tooMany(errors, field, rules.length, MAX_RULES);
  for (const [index, { action, onExitCodes, onPodConditions }] of rules.entries()) {
    const at = `${field}[${index}]`;
    const patterns = onPodConditions ?? [];
    validateChoice(errors, `${at}.action`, action, ['Count', 'FailIndex', 'FailJob', 'Ignore']);
    if (action === 'FailIndex' && spec.backoffLimitPerIndex === undefined)
      invalid(errors, `${at}.action`, action, 'requires the backoffLimitPerIndex to be set');
    if (onExitCodes) validateExitCodes(errors, `${at}.onExitCodes`, onExitCodes, spec);
    if (patterns.length > MAX_RULES) tooMany(errors, `${at}.onPodConditions`, patterns.length, MAX_RULES);
    for (const [place, { type, status }] of patterns.entries()) {
      complain(errors, `${at}.onPodConditions[${place}].type`, type, checkQualifiedName(type));
      validateChoice(errors, `${at}.onPodConditions[${place}].status`, status, ['False', 'True', 'Unknown']);
    }
    if (onExitCodes && patterns.length > 0)
      invalid(errors, at, NO_VALUE, 'specifying both OnExitCodes and OnPodConditions is not supported');
    if (!onExitCodes && patterns.length === 0)
      invalid(errors, at, NO_VALUE, 'specifying one of OnExitCodes and OnPodConditions is required');
  }
}

function validateChoice(errors: Errors, field: string, value: string | undefined, values: readonly string[]): void {
  if (value) oneOf(errors, field, value, values);
  else required(errors, field, `valid values: ["${values.join('" "')}"]`);
}

function validateExitCodes(
  errors: Errors,
  at: string,
  rule: PodFailurePolicyOnExitCodesRequirement,
  { template }: JobSpec,
): void {
  const { operator, containerName } = rule;
  const values = rule.values ?? [];
  validateChoice(errors, `${at}.operator`, operator, ['In', 'NotIn']);
  const containers = [...(template.spec?.containers ?? []), ...(template.spec?.initContainers ?? [])];
  if (containerName !== undefined && !containers.some(({ name }) => name === containerName))
    invalid(
      errors,
      `${at}.containerName`,
      containerName,
      'must be one of the container or initContainer names in the pod template',
    );
  if (values.length === 0) invalid(errors, `${at}.values`, rule.values, 'at least one value is required');
  if (values.length > MAX_EXIT_CODES) tooMany(errors, `${at}.values`, values.length, MAX_EXIT_CODES);
  for (const [index, code] of values.entries()) {
    if (operator === 'In' && code === 0)
      invalid(errors, `${at}.values[${index}]`, code, 'must not be 0 for the In operator');
    if (values.indexOf(code) < index) duplicate(errors, `${at}.values[${index}]`, code);
  }
  if (values.some((code, index) => code < (values[index - 1] ?? code)))
    invalid(errors, `${at}.values`, values, 'must be ordered');
}

/** When an indexed Job is done early. Source: the same file (validateSuccessPolicy) */
export function validateSuccessPolicy(
  errors: Errors,
  field: string,
  { successPolicy, completionMode, completions = 0 }: JobSpec,
): void {
  if (successPolicy === undefined) return;
  if (completionMode !== 'Indexed') {
    invalid(errors, field, internalForm('SuccessPolicy', successPolicy), 'requires indexed completion mode');
    return;
  }
  const rules = successPolicy.rules ?? [];
  if (rules.length === 0)
    required(errors, `${field}.rules`, 'at least one rules must be specified when the successPolicy is specified');
  if (rules.length > MAX_RULES) tooMany(errors, `${field}.rules`, rules.length, MAX_RULES);
  for (const [index, { succeededCount: count, succeededIndexes: text }] of rules.entries()) {
    const at = `${field}.rules[${index}]`;
    if (count === undefined && text === undefined)
      required(errors, at, 'at least one of succeededCount or succeededIndexes must be specified');
    const fault = text && indexesFault(text, completions);
    if (fault) invalid(errors, `${at}.succeededIndexes`, text, `error parsing succeededIndexes: ${fault}`);
    atLeastZero(errors, `${at}.succeededCount`, count);
    const atMost = (limit: number, what: string): void => {
      if (count !== undefined && count > limit)
        invalid(
          errors,
          `${at}.succeededCount`,
          count,
          `must be less than or equal to ${limit} (the number of ${what})`,
        );
    };
    atMost(completions, 'specified completions');
    if (text !== undefined)
      atMost(
        fault ? 0 : countIndexes(parseIndexes(text, completions)),
        'indexes in the specified succeededIndexes field',
      );
  }
}

/** Why a text such as `0,2-4` is no list of a Job's indexes. */
export function indexesFault(text: string, completions: number): string | undefined {
  let previous = -1;
  for (const interval of text.split(',')) {
    const ends = interval.split('-');
    if (ends.length > 2)
      return `the fragment "${interval}" violates the requirement that an index interval can have at most two parts separated by '-'`;
    for (const end of ends) {
      if (!/^\d+$/.test(end)) return `cannot convert string to integer for index: "${end}"`;
      if (Number(end) >= completions) return `too large index: "${end}"`;
      if (Number(end) <= previous) return `non-increasing order, previous: ${previous}, current: ${Number(end)}`;
      previous = Number(end);
    }
  }
  return undefined;
}
