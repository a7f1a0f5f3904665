import type { MatchCondition, Variable } from '../../../../model/api/generated/types.ts';
import { checkQualifiedName } from '../../../../model/api/names.ts';
import { duplicate, type Errors, invalid, required, tooMany } from '../../validation/field.ts';
import { compileCel } from '../cel/compile.ts';
import { type CelType, DYN } from '../cel/types.ts';
import { each, isRepeated, requireName } from './checks.ts';

export type Variables = ReadonlyMap<string, CelType>;

const CONDITIONS_MAX = 64;
const STRING: CelType = { name: 'string' };
const struct = (strings: string, more: Record<string, CelType> = {}): CelType => ({
  name: 'object',
  fields: new Map([...strings.split(' ').map((name) => [name, STRING] as const), ...Object.entries(more)]),
});
const KIND = struct('group version kind');
const RESOURCE = struct('group version resource');

/** Source: staging/src/k8s.io/apiserver/pkg/admission/plugin/cel/compile.go (BuildRequestType) */
const REQUEST = struct('subResource requestSubResource name namespace operation', {
  kind: KIND,
  requestKind: KIND,
  resource: RESOURCE,
  requestResource: RESOURCE,
  userInfo: struct('username uid', { groups: { name: 'list', inner: STRING }, extra: DYN }),
  dryRun: { name: 'bool' },
  options: DYN,
});

/** What an expression of admission can refer to. */
export const admissionVariables = (object = DYN, params?: CelType): Variables =>
  new Map(
    Object.entries({
      object,
      oldObject: object,
      request: REQUEST,
      authorizer: DYN,
      namespaceObject: DYN,
      ...(params && { params }),
    }),
  );

/** Adds a policy's `variables`. Each can refer to those before it; `visit` is called with what it can see. */
export function withVariables(
  given: Variables,
  declared: readonly Variable[] = [],
  visit?: (variable: Variable, index: number, visible: Variables) => void,
): Variables {
  const fields = new Map<string, CelType>();
  const all = new Map(given).set('variables', { name: 'object', fields });
  for (const [index, variable] of declared.entries()) {
    visit?.(variable, index, all);
    const found = compileCel(variable.expression, all);
    fields.set(variable.name, 'type' in found ? found.type : DYN);
  }
  return all;
}

/** `result` is the type that it has to have, if any. Source: compile.go there (CompileCELExpression) */
export function validateExpression(
  errors: Errors,
  field: string,
  expression: string,
  variables: Variables,
  result?: string,
): void {
  const found = compileCel(expression, variables);
  if ('issues' in found) invalid(errors, field, expression, `compilation failed: ${found.issues}`);
  else if (result && found.type.name !== result && found.type.name !== 'dyn')
    invalid(errors, field, expression, `must evaluate to ${result} but got ${found.type.name}`);
}

export function validateConditions(
  errors: Errors,
  field: string,
  conditions: readonly MatchCondition[] = [],
  variables: Variables,
): void {
  if (conditions.length > CONDITIONS_MAX) tooMany(errors, field, conditions.length, CONDITIONS_MAX);
  each(field, conditions, ({ name, expression = '' }, at, index) => {
    if (expression.trim() === '') required(errors, `${at}.expression`);
    else validateExpression(errors, `${at}.expression`, expression.trim(), variables, 'bool');
    requireName(errors, `${at}.name`, name, checkQualifiedName);
    if (isRepeated(conditions, index)) duplicate(errors, `${at}.name`, name);
  });
}
