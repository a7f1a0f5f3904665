import type {
  Affinity,
  NodeAffinity,
  NodeSelectorTerm,
  PodAffinityTerm,
  Toleration,
  TopologySpreadConstraint,
} from '../../../../model/api/generated/types.ts';
import { checkLabel, checkLabelValue, checkQualifiedName, checkSubdomain } from '../../../../model/api/names.ts';
import { complain, duplicate, type Errors, forbidden, invalid, required, unsupported } from '../../validation/field.ts';
import { validateLabelSelector } from '../../validation/labels.ts';

/** The last two stand behind a gate that is off; they are named only to those who use them. */
const OPERATORS = ['Equal', 'Exists', 'Lt', 'Gt'];
const COMPARISONS = OPERATORS.slice(2);
const EFFECTS = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];

/** Source: pkg/apis/core/validation/validation.go (ValidateTolerations) */
export function validateTolerations(
  errors: Errors,
  field: string,
  tolerations: readonly Toleration[] | undefined,
): void {
  if (tolerations === undefined) return;
  for (let index = 0; index < tolerations.length; index++) {
    const toleration = tolerations[index] as Toleration;
    const at = `${field}[${index}]`;
    const { key, operator, value, effect } = toleration;
    if (key !== undefined) complain(errors, `${at}.key`, key, checkQualifiedName(key));
    else if (operator !== 'Exists')
      invalid(
        errors,
        `${at}.operator`,
        operator ?? '',
        'operator must be Exists when `key` is empty, which means "match all values and all keys"',
      );
    if (toleration.tolerationSeconds !== undefined && effect !== 'NoExecute')
      invalid(errors, `${at}.effect`, effect ?? '', "effect must be 'NoExecute' when `tolerationSeconds` is set");
    if (operator === undefined || operator === 'Equal') {
      const complaints = checkLabelValue(value ?? '');
      if (complaints.length > 0) invalid(errors, `${at}.operator`, value, complaints.join(';'));
    } else if (operator === 'Exists') {
      if (value !== undefined)
        invalid(errors, `${at}.operator`, value, "value must be empty when `operator` is 'Exists'");
    } else
      unsupported(
        errors,
        `${at}.operator`,
        operator,
        COMPARISONS.includes(operator) ? OPERATORS : OPERATORS.slice(0, 2),
      );
    if (effect !== undefined && !EFFECTS.includes(effect)) unsupported(errors, `${at}.effect`, effect, EFFECTS);
  }
}

/** Source: pkg/apis/core/validation/validation.go (validateAffinity) */
export function validateAffinity(errors: Errors, at: string, affinity: Affinity | undefined): void {
  if (affinity === undefined) return;
  if (affinity.nodeAffinity !== undefined) validateNodeAffinity(errors, `${at}.nodeAffinity`, affinity.nodeAffinity);
  for (const side of ['podAffinity', 'podAntiAffinity'] as const) {
    const rules = affinity[side];
    if (rules === undefined) continue;
    for (const [index, term] of (rules.requiredDuringSchedulingIgnoredDuringExecution ?? []).entries())
      validatePodTerm(errors, `${at}.${side}.requiredDuringSchedulingIgnoredDuringExecution[${index}]`, term);
    for (const [index, weighted] of (rules.preferredDuringSchedulingIgnoredDuringExecution ?? []).entries()) {
      const path = `${at}.${side}.preferredDuringSchedulingIgnoredDuringExecution[${index}]`;
      validateWeight(errors, path, weighted.weight);
      validatePodTerm(errors, `${path}.podAffinityTerm`, weighted.podAffinityTerm);
    }
  }
}

function validateNodeAffinity(errors: Errors, at: string, affinity: NodeAffinity): void {
  const hard = affinity.requiredDuringSchedulingIgnoredDuringExecution;
  if (hard !== undefined) {
    const path = `${at}.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms`;
    if (hard.nodeSelectorTerms.length === 0) required(errors, path, 'must have at least one node selector term');
    for (const [index, term] of hard.nodeSelectorTerms.entries()) validateNodeTerm(errors, `${path}[${index}]`, term);
  }
  for (const [index, preferred] of (affinity.preferredDuringSchedulingIgnoredDuringExecution ?? []).entries()) {
    const path = `${at}.preferredDuringSchedulingIgnoredDuringExecution[${index}]`;
    validateWeight(errors, path, preferred.weight);
    // Values that no label can have are let through here: such a term only matches nothing.
    validateNodeTerm(errors, `${path}.preference`, preferred.preference, false);
  }
}

function validateWeight(errors: Errors, at: string, weight: number): void {
  if (weight <= 0 || weight > 100) invalid(errors, `${at}.weight`, weight, 'must be in the range 1-100');
}

export function validateNodeTerm(errors: Errors, at: string, term: NodeSelectorTerm, hasLabelValues = true): void {
  for (const [index, { key, operator, values }] of (term.matchExpressions ?? []).entries()) {
    const path = `${at}.matchExpressions[${index}]`;
    const count = values?.length ?? 0;
    switch (operator as string) {
      case 'In':
      case 'NotIn':
        if (count === 0) required(errors, `${path}.values`, "must be specified when `operator` is 'In' or 'NotIn'");
        break;
      case 'Exists':
      case 'DoesNotExist':
        if (count > 0)
          forbidden(errors, `${path}.values`, "may not be specified when `operator` is 'Exists' or 'DoesNotExist'");
        break;
      case 'Gt':
      case 'Lt':
        if (count !== 1)
          required(errors, `${path}.values`, "must be specified single value when `operator` is 'Lt' or 'Gt'");
        break;
      default:
        invalid(errors, `${path}.operator`, operator, 'not a valid selector operator');
    }
    complain(errors, `${path}.key`, key, checkQualifiedName(key));
    if (hasLabelValues)
      for (const [position, value] of (values ?? []).entries())
        complain(errors, `${path}.values[${position}]`, value, checkLabelValue(value));
  }
  for (const [index, { key, operator, values }] of (term.matchFields ?? []).entries()) {
    const path = `${at}.matchFields[${index}]`;
    if (operator !== 'In' && operator !== 'NotIn')
      invalid(errors, `${path}.operator`, operator, 'not a valid selector operator');
    else if (values?.length !== 1)
      required(
        errors,
        `${path}.values`,
        "must be only one value when `operator` is 'In' or 'NotIn' for node field selector",
      );
    if (key !== 'metadata.name') invalid(errors, `${path}.key`, key, 'not a valid field selector key');
    else
      for (const [position, value] of (values ?? []).entries())
        complain(errors, `${path}.values[${position}]`, value, checkSubdomain(value));
  }
}

function validatePodTerm(errors: Errors, at: string, term: PodAffinityTerm): void {
  validateLabelSelector(errors, `${at}.labelSelector`, term.labelSelector);
  validateLabelSelector(errors, `${at}.namespaceSelector`, term.namespaceSelector);
  for (const name of term.namespaces ?? []) complain(errors, `${at}.namespace`, name, checkLabel(name));
  validateLabelKeys(errors, at, term);
  if (term.topologyKey === '') required(errors, `${at}.topologyKey`, 'can not be empty');
  complain(errors, `${at}.topologyKey`, term.topologyKey, checkQualifiedName(term.topologyKey));
}

type WithLabelKeys = Pick<PodAffinityTerm, 'labelSelector' | 'matchLabelKeys' | 'mismatchLabelKeys'>;

/**
 * Labels whose value is taken from the pod itself: by now they stand in the selector too.
 * Source: pkg/apis/core/validation/validation.go (ValidateMatchLabelKeysAndMismatchLabelKeys)
 */
function validateLabelKeys(errors: Errors, at: string, term: WithLabelKeys): void {
  const { labelSelector, matchLabelKeys: keys = [], mismatchLabelKeys: others = [] } = term;
  for (const [name, list] of Object.entries({ matchLabelKeys: keys, mismatchLabelKeys: others })) {
    if (list.length > 0 && labelSelector === undefined)
      forbidden(errors, `${at}.${name}`, 'must not be specified when labelSelector is not set');
    else
      for (const [index, key] of list.entries())
        complain(errors, `${at}.${name}[${index}]`, key, checkQualifiedName(key));
  }
  const selected = new Set(Object.keys(labelSelector?.matchLabels ?? {}));
  for (const { key } of labelSelector?.matchExpressions ?? []) {
    const index = keys.lastIndexOf(key);
    if (index >= 0 && selected.has(key))
      invalid(errors, `${at}[${index}]`, key, 'exists in both matchLabelKeys and labelSelector');
    selected.add(key);
  }
  for (const [index, key] of keys.entries())
    if (others.includes(key))
      invalid(errors, `${at}.matchLabelKeys[${index}]`, key, 'exists in both matchLabelKeys and mismatchLabelKeys');
}

const UNSATISFIABLE = ['DoNotSchedule', 'ScheduleAnyway'];
const POLICIES = ['Honor', 'Ignore'];

/** Source: pkg/apis/core/validation/validation.go (validateTopologySpreadConstraints) */
export function validateSpread(
  errors: Errors,
  field: string,
  constraints: readonly TopologySpreadConstraint[] | undefined,
): void {
  const identityOf = (of: TopologySpreadConstraint): string => `{${of.topologyKey}, ${of.whenUnsatisfiable}}`;
  for (const [index, constraint] of (constraints ?? []).entries()) {
    const at = `${field}[${index}]`;
    const { topologyKey, whenUnsatisfiable, minDomains } = constraint;
    if (constraint.maxSkew <= 0) invalid(errors, `${at}.maxSkew`, constraint.maxSkew, 'must be greater than zero');
    if (topologyKey === '') required(errors, `${at}.topologyKey`, 'can not be empty');
    if (!UNSATISFIABLE.includes(whenUnsatisfiable))
      unsupported(errors, `${at}.whenUnsatisfiable`, whenUnsatisfiable, UNSATISFIABLE);
    const identity = identityOf(constraint);
    // It is the earlier one that is said to repeat the later.
    if (constraints?.slice(index + 1).some((later) => identityOf(later) === identity))
      duplicate(errors, `${at}.{topologyKey, whenUnsatisfiable}`, identity);
    if (minDomains !== undefined) {
      if (minDomains <= 0) invalid(errors, `${at}.minDomains`, minDomains, 'must be greater than zero');
      if (whenUnsatisfiable !== 'DoNotSchedule')
        invalid(
          errors,
          `${at}.minDomains`,
          minDomains,
          `can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ${whenUnsatisfiable}`,
        );
    }
    for (const name of ['nodeAffinityPolicy', 'nodeTaintsPolicy'] as const) {
      const policy = constraint[name];
      if (policy !== undefined && !POLICIES.includes(policy)) unsupported(errors, `${at}.${name}`, policy, POLICIES);
    }
    validateLabelKeys(errors, at, constraint);
    validateLabelSelector(errors, `${at}.labelSelector`, constraint.labelSelector);
  }
}
