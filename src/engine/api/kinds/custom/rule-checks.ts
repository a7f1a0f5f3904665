import { type Errors, forbidden, invalid } from '../../validation/field.ts';
import { compileCel } from '../cel/compile.ts';
import { celTypeOf, REQUEST_BYTES } from '../cel/types.ts';
import { shownRule } from './internal-form.ts';
import { EMBEDDED, itemsOf, RULES, type Schema, valuesOf } from './schema.ts';

// Source: staging/src/k8s.io/apiextensions-apiserver/pkg/{apiserver/schema/cel/compilation.go,apis/apiextensions/validation}

const RULE_LIMIT = 10_000_000;
const SCHEMA_LIMIT = 100_000_000;
/** How many of the most expensive rules are named, if each takes a hundredth of the schema's limit. */
const MOST_BLAMED = 4;

const EXPRESSIONS = [
  { field: 'rule', type: 'bool', failed: 'compilation failed', mistyped: 'cel expression must evaluate to a bool' },
  {
    field: 'messageExpression',
    type: 'string',
    failed: 'messageExpression compilation failed',
    mistyped: 'messageExpression must evaluate to a string',
  },
] as const;

type Costs = [field: string, cost: number][];

/** Adds the rules of a structural schema that do not compile, or that could cost too much. */
export function compileRules(errors: Errors, at: string, schema: Schema, checksCost: boolean): void {
  const costs = compileBelow(errors, at, schema, 1, true);
  if (!checksCost) return;
  for (const [field, cost] of costs.filter(([, one]) => one > RULE_LIMIT))
    forbidden(errors, field, overBudget(`estimated ${field.split('.').at(-1)} cost`, cost / RULE_LIMIT));
  const total = costs.reduce((sum, [, cost]) => sum + cost, 0);
  if (total <= SCHEMA_LIMIT) return;
  const blamed = costs.filter(([, cost]) => cost >= SCHEMA_LIMIT / 100).sort(([, a], [, b]) => b - a);
  for (const [field] of blamed.slice(0, MOST_BLAMED))
    forbidden(
      errors,
      field,
      'contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema',
    );
  const what = 'x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema';
  forbidden(errors, at, overBudget(what, total / SCHEMA_LIMIT));
}

/** `times` is how often an object can have the schema's value; undefined if a list or map above it has no bound. */
function compileBelow(errors: Errors, at: string, schema: Schema, times: number | undefined, isRoot = false): Costs {
  const items = itemsOf(schema);
  const values = valuesOf(schema);
  const most = items ? schema.maxItems : schema.maxProperties;
  const inside = times === undefined || most === undefined ? undefined : times * most;
  return [
    ...Object.entries(schema.properties ?? {}).flatMap(([name, inner]) =>
      compileBelow(errors, `${at}.properties[${name}]`, inner, times),
    ),
    ...(items ? compileBelow(errors, `${at}.items`, items, inside) : []),
    ...(values ? compileBelow(errors, `${at}.additionalProperties`, values, inside) : []),
    ...(schema[RULES] ? compileOwn(errors, at, schema, times, isRoot) : []),
  ];
}

function compileOwn(errors: Errors, at: string, schema: Schema, times: number | undefined, isRoot: boolean): Costs {
  const self = celTypeOf(schema, isRoot || schema[EMBEDDED] === true);
  const runs = times ?? Math.floor(REQUEST_BYTES / ((self.shortest ?? 1) + 1));
  const costs: Costs = [];
  for (const [i, rule] of (schema[RULES] ?? []).entries()) {
    const oldSelf = rule.optionalOldSelf ? { name: 'optional_type', inner: self } : self;
    for (const { field, type, failed, mistyped } of EXPRESSIONS) {
      const expression = rule[field];
      const place = `${at}.${RULES}[${i}].${field}`;
      if (!expression) continue;
      const found = compileCel(expression, new Map(Object.entries({ self, oldSelf })));
      if ('issues' in found || ![type, 'dyn'].includes(found.type.name)) {
        invalid(errors, place, shownRule(rule), 'issues' in found ? `${failed}: ${found.issues}` : mistyped);
        break;
      }
      costs.push([place, found.cost * (field === 'rule' ? runs : 1)]);
    }
  }
  return costs;
}

function overBudget(what: string, factor: number): string {
  const shown = factor > 100 ? 'more than 100' : factor.toFixed(factor < 1.5 ? 6 : 1);
  return `${what} exceeds budget by factor of ${shown}x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)`;
}
