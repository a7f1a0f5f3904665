import type { ResourceQuotaSpec } from '../../../model/api/generated/types.ts';
import { type Errors, invalid, required } from '../validation/field.ts';
import { isQuotaResource } from '../validation/resources.ts';
import { internalForm } from './internal-form.ts';

const COMPUTE = ['cpu', 'memory'].flatMap((name) => [name, `limits.${name}`, `requests.${name}`]);
const OF_PODS = ['pods', ...COMPUTE];
/** What a quota can count of each scope. */
const COUNTED: Readonly<Record<string, readonly string[]>> = {
  BestEffort: ['pods'],
  CrossNamespacePodAffinity: OF_PODS,
  NotBestEffort: OF_PODS,
  NotTerminating: OF_PODS,
  PriorityClass: OF_PODS,
  Terminating: OF_PODS,
  VolumeAttributesClass: ['persistentvolumeclaims', 'requests.storage'],
};
const OPPOSITES = [
  ['BestEffort', 'NotBestEffort'],
  ['Terminating', 'NotTerminating'],
];

/** Which objects a quota is about. Source: pkg/apis/core/validation/validation.go (validateResourceQuotaScopes, validateScopeSelector) */
export function validateScopes(errors: Errors, { hard = {}, scopes = [], scopeSelector }: ResourceQuotaSpec): void {
  const limited = Object.keys(hard).filter(isQuotaResource);
  const misfits = (scope: string): string[] =>
    limited.filter((name) => COUNTED[scope] !== undefined && !COUNTED[scope].includes(name));
  for (const scope of scopes) {
    if (COUNTED[scope] === undefined) invalid(errors, 'spec.scopes', scopes, 'unsupported scope');
    for (const _ of misfits(scope)) invalid(errors, 'spec.scopes', scopes, 'unsupported scope applied to resource');
  }
  const conflicts = (found: readonly string[], field: string): void => {
    for (const pair of OPPOSITES)
      if (pair.every((scope) => found.includes(scope)))
        invalid(errors, field, scopes.length > 0 ? scopes : null, 'conflicting scopes');
  };
  conflicts(scopes, 'spec.scopes');
  if (scopeSelector === undefined) return;
  const at = 'spec.scopeSelector.matchExpressions';
  const rules = scopeSelector.matchExpressions ?? [];
  for (const { scopeName, operator, values = [] } of rules) {
    if (COUNTED[scopeName] === undefined) invalid(errors, `${at}.scopeName`, scopeName, 'unsupported scope');
    for (const _ of misfits(scopeName))
      invalid(errors, at, internalForm('ScopeSelector', scopeSelector), 'unsupported scope applied to resource');
    const isPlain = COUNTED[scopeName] !== undefined && !scopeName.endsWith('Class');
    if (isPlain && operator !== 'Exists')
      invalid(
        errors,
        `${at}.operator`,
        operator,
        "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity",
      );
    if (operator === 'In' || operator === 'NotIn') {
      if (values.length === 0)
        required(
          errors,
          `${at}.values`,
          "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector",
        );
    } else if (operator === 'Exists' || operator === 'DoesNotExist') {
      if (values.length > 0)
        invalid(
          errors,
          `${at}.values`,
          values,
          "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector",
        );
    } else invalid(errors, `${at}.operator`, operator, 'not a valid selector operator');
  }
  conflicts(
    rules.map(({ scopeName }) => scopeName),
    at,
  );
}
