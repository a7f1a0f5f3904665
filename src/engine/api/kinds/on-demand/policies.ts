import type {
  MatchResources,
  MutatingAdmissionPolicy,
  MutatingAdmissionPolicyBinding,
  ParamKind,
  ParamRef,
  ValidatingAdmissionPolicy,
  ValidatingAdmissionPolicyBinding,
  Validation,
} from '../../../../model/api/generated/types.ts';
import { checkLabel1035, checkPathSegment, checkQualifiedName, checkSubdomain } from '../../../../model/api/names.ts';
import { selectorOf, selectorText } from '../../../../model/api/selectors.ts';
import { fill, mapField, mapShared } from '../../share.ts';
import { complain, duplicate, type Errors, forbidden, invalid, oneOf, required } from '../../validation/field.ts';
import { validateLabelSelector } from '../../validation/labels.ts';
import { DYN } from '../cel/types.ts';
import { created } from '../columns.ts';
import type { Behaviour } from '../kind.ts';
import { among, each, requireName } from './checks.ts';
import {
  admissionVariables,
  type Variables,
  validateConditions,
  validateExpression,
  withVariables,
} from './expressions.ts';
import { withReservedNames } from './reserved-names.ts';
import { validateRule } from './webhook-checks.ts';

// Source: pkg/apis/admissionregistration/{v1/defaults.go,validation/validation.go}

const UNSET = '<unset>';

export type Policy = ValidatingAdmissionPolicy | MutatingAdmissionPolicy;
export type Binding = ValidatingAdmissionPolicyBinding | MutatingAdmissionPolicyBinding;

/** Both kinds of policy. The table's `column` counts the rules. */
export const policyBehaviour = <One extends Policy>(
  validate: (errors: Errors, policy: One) => void,
  column: string,
  rulesOf: (policy: One) => readonly object[] | undefined,
): Behaviour<One> =>
  withReservedNames<One>({
    needsVersion: true,
    hasGeneration: true,
    defaults: (given) => ({
      ...given,
      spec: mapField(fill<Policy['spec']>(given.spec, { failurePolicy: 'Fail' }), 'matchConstraints', matchDefaults),
    }),
    checks: { create: validate },
    columns: {
      names: `Name,${column}:i,ParamKind,Age`,
      cells: (given, now) => {
        const { paramKind } = given.spec;
        const params = paramKind ? `${paramKind.apiVersion}/${paramKind.kind}` : UNSET;
        return [given.metadata.name, rulesOf(given)?.length ?? 0, params, created(given, now)];
      },
    },
  });

export const bindingBehaviour = <One extends Binding>(
  validate: (errors: Errors, binding: One) => void,
): Behaviour<One> =>
  withReservedNames<One>({
    needsVersion: true,
    hasGeneration: true,
    defaults: (given) => ({ ...given, spec: mapField(given.spec, 'matchResources', matchDefaults) }),
    checks: { create: validate },
    columns: {
      names: 'Name,PolicyName,ParamRef,Age',
      cells: (given, now) => {
        const { name, namespace = '*', selector } = given.spec.paramRef ?? {};
        const params = name ? `${namespace}/${name}` : selector ? selectorText(selectorOf(selector)) : UNSET;
        return [given.metadata.name, given.spec.policyName ?? '', params, created(given, now)];
      },
    },
  });

export const policy = policyBehaviour(validatePolicy, 'Validations', ({ spec }) => spec.validations);
export const policyBinding = bindingBehaviour(validateBinding);

function matchDefaults(given: MatchResources): MatchResources {
  let match = fill(given, { matchPolicy: 'Equivalent', namespaceSelector: {}, objectSelector: {} });
  for (const field of ['resourceRules', 'excludeResourceRules'] as const)
    match = mapField(match, field, (rules) => mapShared(rules, (rule) => fill(rule, { scope: '*' })));
  return match;
}

function validatePolicy(errors: Errors, { metadata, spec }: ValidatingAdmissionPolicy): void {
  const { validations = [], auditAnnotations = [] } = spec;
  validateScope(errors, spec);
  const variables = validateVariables(errors, spec);
  if (validations.length + auditAnnotations.length === 0)
    for (const field of ['validations', 'auditAnnotations'])
      required(errors, `spec.${field}`, 'validations or auditAnnotations must contain at least one item');
  each('spec.validations', validations, (validation, at) => validateValidation(errors, at, validation, variables));
  each('spec.auditAnnotations', auditAnnotations, ({ key, valueExpression }, at, index) => {
    const qualified = `${metadata.name}/${key}`;
    complain(errors, `${at}.key`, qualified, checkQualifiedName(qualified));
    if (valueExpression.trim() === '') required(errors, `${at}.valueExpression`, 'valueExpression is not specified');
    else validateExpression(errors, `${at}.valueExpression`, valueExpression, variables, 'string');
    if (auditAnnotations.findIndex((one) => one.key === key) < index) duplicate(errors, `${at}.key`, key);
  });
}

/** Checks the failure policy, the kind of parameters and the match constraints. */
export function validateScope(errors: Errors, spec: Policy['spec']): void {
  const { paramKind, matchConstraints } = spec;
  among(errors, 'spec.failurePolicy', spec.failurePolicy, 'Fail Ignore');
  if (paramKind) validateParamKind(errors, paramKind);
  if (matchConstraints === undefined) required(errors, 'spec.matchConstraints');
  else {
    validateMatch(errors, 'spec.matchConstraints', matchConstraints);
    if (!matchConstraints.resourceRules) required(errors, 'spec.matchConstraints.resourceRules');
  }
}

/** Checks the match conditions and the variables, and returns what the other expressions can refer to. */
export function validateVariables(errors: Errors, spec: Policy['spec']): Variables {
  const given = admissionVariables(DYN, spec.paramKind && DYN);
  validateConditions(errors, 'spec.matchConditions', spec.matchConditions, given);
  return withVariables(given, spec.variables, ({ name, expression }, index, visible) => {
    const at = `spec.variables[${index}]`;
    if (name.trim() === '') required(errors, `${at}.name`, 'name is not specified');
    else if (!/^[a-z_]\w*$/i.test(name)) invalid(errors, `${at}.name`, name, 'must be a valid CEL identifier');
    if (expression.trim() === '') required(errors, `${at}.expression`, 'expression is not specified');
    else validateExpression(errors, `${at}.expression`, expression, visible);
  });
}

function validateValidation(errors: Errors, at: string, validation: Validation, variables: Variables): void {
  const { expression, message = '', messageExpression = '' } = validation;
  const blank = 'must be non-empty if specified';
  if (expression.trim() === '') required(errors, `${at}.expression`, 'expression is not specified');
  else validateExpression(errors, `${at}.expression`, expression, variables, 'bool');
  if (messageExpression.trim() !== '') {
    const visible = new Map([...variables].filter(([name]) => name !== 'authorizer'));
    validateExpression(errors, `${at}.messageExpression`, messageExpression, visible, 'string');
  } else if (messageExpression !== '') invalid(errors, `${at}.messageExpression`, messageExpression, blank);
  if (message !== '' && message.trim() === '') invalid(errors, `${at}.message`, message, blank);
  else if (/[\n\r]/.test(message.trim())) invalid(errors, `${at}.message`, message, 'must not contain line breaks');
  among(errors, `${at}.reason`, validation.reason, 'Forbidden Invalid RequestEntityTooLarge');
}

function validateParamKind(errors: Errors, { apiVersion = '', kind = '' }: ParamKind): void {
  const field = 'spec.paramKind.apiVersion';
  const [version = '', group = '', ...more] = apiVersion.split('/').reverse();
  if (apiVersion === '') required(errors, field);
  else if (more.length > 0) invalid(errors, field, apiVersion, `unexpected GroupVersion string: ${apiVersion}`);
  else {
    if (group !== '') complain(errors, field, group, checkSubdomain(group));
    if (version === '') invalid(errors, field, apiVersion, 'version must be specified');
    else complain(errors, field, version, checkLabel1035(version));
  }
  requireName(errors, 'spec.paramKind.kind', kind, (name) =>
    checkLabel1035(name.toLowerCase()).map((why) => `may have mixed case, but should otherwise match: ${why}`),
  );
}

function validateMatch(errors: Errors, at: string, match: MatchResources): void {
  among(errors, `${at}.matchPolicy`, match.matchPolicy, 'Equivalent Exact');
  validateLabelSelector(errors, `${at}.namespaceSelector`, match.namespaceSelector);
  validateLabelSelector(errors, `${at}.objectSelector`, match.objectSelector);
  for (const field of ['resourceRules', 'excludeResourceRules'] as const)
    each(`${at}.${field}`, match[field], (rule, inRule) => {
      each(`${inRule}.resourceNames`, rule.resourceNames, (name, inNames, index) => {
        complain(errors, inNames, name, checkPathSegment(name));
        if (rule.resourceNames?.indexOf(name) !== index) duplicate(errors, inNames, name);
      });
      validateRule(errors, inRule, rule);
    });
}

/** Checks the fields that both kinds of binding have. */
export function validateReferences(errors: Errors, spec: Binding['spec']): void {
  const { paramRef, matchResources } = spec;
  requireName(errors, 'spec.policyName', spec.policyName);
  if (paramRef) validateParamRef(errors, paramRef);
  if (matchResources) validateMatch(errors, 'spec.matchResources', matchResources);
}

function validateBinding(errors: Errors, { spec }: ValidatingAdmissionPolicyBinding): void {
  validateReferences(errors, spec);
  const { validationActions: actions = [] } = spec;
  const field = 'spec.validationActions';
  each(field, actions, (action, at, index) => {
    among(errors, at, action, 'Audit Deny Warn');
    if (actions.indexOf(action) < index) duplicate(errors, at, action);
  });
  if (actions.includes('Deny') && actions.includes('Warn'))
    invalid(
      errors,
      field,
      actions,
      'must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers serves no purpose)',
    );
  if (actions.length === 0) required(errors, field, 'at least one validation action is required');
}

function validateParamRef(errors: Errors, { name, selector, parameterNotFoundAction }: ParamRef): void {
  const at = 'spec.paramRef';
  if (name) complain(errors, `${at}.name`, name, checkPathSegment(name));
  validateLabelSelector(errors, `${at}.selector`, selector);
  if (name && selector)
    for (const field of ['name', 'selector'])
      forbidden(errors, `${at}.${field}`, 'name and selector are mutually exclusive');
  if (!name && !selector) required(errors, at, 'one of name or selector must be specified');
  oneOf(errors, `${at}.parameterNotFoundAction`, parameterNotFoundAction, ['Deny', 'Allow']);
}
