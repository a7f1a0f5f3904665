import type {
  MatchResources,
  MutatingAdmissionPolicy,
  MutatingAdmissionPolicyBinding,
  Mutation,
} from '../../../../model/api/generated/types.ts';
import { type Errors, invalid, oneOf, required } from '../../validation/field.ts';
import { compileCel } from '../cel/compile.ts';
import { commonType } from '../cel/overloads.ts';
import { type CelType, typeText } from '../cel/types.ts';
import { among, each } from './checks.ts';
import type { Variables } from './expressions.ts';
import { bindingBehaviour, policyBehaviour, validateReferences, validateScope, validateVariables } from './policies.ts';

// Source: pkg/apis/admissionregistration/validation/validation.go

export const mutatingPolicy = policyBehaviour(validatePolicy, 'Mutations', ({ spec }) => spec.mutations);

export const mutatingPolicyBinding = bindingBehaviour<MutatingAdmissionPolicyBinding>((errors, { spec }) => {
  validateReferences(errors, spec);
  validateOperations(errors, 'spec.matchResources', spec.matchResources);
});

const PATCH_TYPES = [
  { name: 'ApplyConfiguration', field: 'applyConfiguration', result: { name: 'Object' } },
  { name: 'JSONPatch', field: 'jsonPatch', result: { name: 'list', inner: { name: 'JSONPatch' } } },
] as const;

function validatePolicy(errors: Errors, { spec }: MutatingAdmissionPolicy): void {
  validateScope(errors, spec);
  validateOperations(errors, 'spec.matchConstraints', spec.matchConstraints);
  const variables = new Map(validateVariables(errors, spec)).set('Object', { name: 'type' });
  if (!spec.mutations?.length) required(errors, 'spec.mutations', 'mutations must contain at least one item');
  each('spec.mutations', spec.mutations, (mutation, at) => validateMutation(errors, at, mutation, variables));
  oneOf(errors, 'spec.reinvocationPolicy', spec.reinvocationPolicy, ['IfNeeded', 'Never']);
}

function validateOperations(errors: Errors, at: string, { resourceRules = [] }: MatchResources = {}): void {
  for (const operation of resourceRules.flatMap(({ operations = [] }) => operations))
    among(errors, `${at}.resourceRules.operations`, operation, '* CONNECT CREATE UPDATE');
}

function validateMutation(errors: Errors, at: string, mutation: Mutation, variables: Variables): void {
  const names = PATCH_TYPES.map(({ name }) => name);
  oneOf(errors, `${at}.patchType`, mutation.patchType, names);
  const type = PATCH_TYPES.find(({ name }) => name === mutation.patchType);
  if (type === undefined) return;
  const when = `be specified when patchType is ${type.name}`;
  const patch = mutation[type.field];
  const expression = patch?.expression?.trim();
  if (patch === undefined) required(errors, `${at}.${type.field}`, `must ${when}`);
  else if (!expression) required(errors, `${at}.${type.field}.expression`);
  else {
    const problem = problemOf(expression, variables, type.result);
    if (problem) invalid(errors, `${at}.${type.field}.expression`, expression, problem);
  }
  for (const { field } of PATCH_TYPES)
    if (field !== type.field && mutation[field]) invalid(errors, `${at}.${field}`, `{${field}}`, `must not ${when}`);
}

function problemOf(expression: string, variables: Variables, wanted: CelType): string | undefined {
  const found = compileCel(expression, variables);
  if ('issues' in found) return `compilation failed: ${found.issues}`;
  // The checker says `dyn` where it is not sure, but only an initializer can give the wanted type.
  const mayFit = commonType(found.type, wanted) && expression.includes((wanted.inner ?? wanted).name);
  return mayFit ? undefined : `must evaluate to ${typeText(wanted)} but got ${typeText(found.type)}`;
}
