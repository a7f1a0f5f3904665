import { type Errors, invalid } from '../../validation/field.ts';
import { compileCel } from './cel-compile.ts';
import { celTypeOf, DYN } from './cel-types.ts';
import { shownRule } from './internal-form.ts';
import { EMBEDDED, itemsOf, RULES, type Schema, valuesOf } from './schema.ts';

/**
 * Adds the rules in and below a structural schema that do not compile.
 * Source: staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel/compilation.go
 */
export function compileRules(errors: Errors, at: string, schema: Schema, isRoot = false): void {
  for (const [name, inner] of Object.entries(schema.properties ?? {}))
    compileRules(errors, `${at}.properties[${name}]`, inner);
  const [items, values] = [itemsOf(schema), valuesOf(schema)];
  if (items) compileRules(errors, `${at}.items`, items);
  if (values) compileRules(errors, `${at}.additionalProperties`, values);
  const rules = schema[RULES];
  if (rules === undefined) return;
  const self = celTypeOf(schema, isRoot || schema[EMBEDDED] === true);
  for (const [i, rule] of rules.entries()) {
    const variables = new Map(Object.entries({ self, oldSelf: rule.optionalOldSelf ? DYN : self }));
    for (const { field, type, failed, mistyped } of EXPRESSIONS) {
      const expression = rule[field];
      if (!expression) continue;
      const found = compileCel(expression, variables);
      if ('type' in found && [type, 'dyn'].includes(found.type.name)) continue;
      const detail = 'issues' in found ? `${failed}: ${found.issues}` : mistyped;
      invalid(errors, `${at}.${RULES}[${i}].${field}`, shownRule(rule), detail);
      break;
    }
  }
}

const EXPRESSIONS = [
  { field: 'rule', type: 'bool', failed: 'compilation failed', mistyped: 'cel expression must evaluate to a bool' },
  {
    field: 'messageExpression',
    type: 'string',
    failed: 'messageExpression compilation failed',
    mistyped: 'messageExpression must evaluate to a string',
  },
] as const;
