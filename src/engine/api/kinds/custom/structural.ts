import { goRegex, PatternError } from '../../regex/go.ts';
import { deepEqual } from '../../share.ts';
import { type Errors, forbidden, ifGivenOneOf, invalid, newErrors, oneOf, required } from '../../validation/field.ts';
import { conformed } from './prune.ts';
import { compileRules } from './rule-checks.ts';
import {
  EMBEDDED,
  INT_OR_STRING,
  itemsOf,
  JUNCTORS,
  KEEPS_UNKNOWN,
  LIST_KEYS,
  LIST_TYPE,
  propertyOf,
  RULES,
  type Schema,
  valuesOf,
} from './schema.ts';
import { validateValue } from './values.ts';

const TYPES = ['array', 'boolean', 'integer', 'number', 'object', 'string'];
const REASONS = ['FieldValueDuplicate', 'FieldValueForbidden', 'FieldValueInvalid', 'FieldValueRequired'];
const NOT_SUPPORTED = ['id', 'additionalItems', 'patternProperties', 'definitions', 'dependencies', '$ref'] as const;
/** What an alternative may not say, and what it has to be there instead. */
const ONLY_OUTSIDE = {
  type: 'empty',
  additionalProperties: 'undefined',
  default: 'undefined',
  title: 'empty',
  description: 'empty',
  nullable: 'false',
  [KEEPS_UNKNOWN]: 'false',
  [RULES]: 'empty',
} as const;

/**
 * What keeps a schema from being structural: every field has one type, said outside of allOf, anyOf, oneOf and not.
 * Source: staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/validation.go, pkg/apis/apiextensions/validation
 */
export function validateSchema(errors: Errors, at: string, root: Schema, checksCost: boolean): void {
  const found = newErrors(errors.version);
  if (root.nullable) forbidden(found, `${at}.nullable`, 'nullable cannot be true at the root');
  if (root.additionalProperties !== undefined)
    forbidden(found, `${at}.additionalProperties`, 'must not be used at the root');
  if (root.type && root.type !== 'object') invalid(found, `${at}.type`, root.type, 'must be object at the root');
  const { type: _type, default: _default, properties = {}, ...more } = root.properties?.metadata ?? {};
  if (
    Object.keys(more).length > 0 ||
    Object.keys(properties).some((name) => name !== 'name' && name !== 'generateName')
  )
    forbidden(
      found,
      `${at}.properties[metadata]`,
      'must not specify anything other than name and generateName, but metadata is implicitly specified',
    );
  validateNode(found, at, root, 'at the root');
  if (found.length === 0) compileRules(errors, at, root, checksCost);
  errors.push(...found.sort((a, b) => Number(a.field > b.field) - Number(a.field < b.field)));
}

function validateNode(errors: Errors, at: string, schema: Schema, where: string): void {
  const { type, properties = {} } = schema;
  if (type) oneOf(errors, `${at}.type`, type, TYPES);
  else if (!schema[INT_OR_STRING] && !schema[KEEPS_UNKNOWN])
    required(errors, `${at}.type`, `must not be empty ${where}`);
  if (schema[EMBEDDED] && type !== 'object')
    invalid(errors, `${at}.type`, type ?? '', `must be object if ${EMBEDDED} is true`);
  validateKeywords(errors, at, schema);
  validateList(errors, at, schema);
  validateDefault(errors, `${at}.default`, schema);
  validateAlternatives(errors, at, schema, at, schema);
  const items = itemsOf(schema);
  const values = valuesOf(schema);
  if (items) validateNode(errors, `${at}.items`, items, 'for specified array items');
  if (values) validateNode(errors, `${at}.additionalProperties`, values, 'for specified object fields');
  for (const [name, inner] of Object.entries(properties))
    validateNode(errors, `${at}.properties[${name}]`, inner, 'for specified object fields');
}

function validateKeywords(errors: Errors, at: string, schema: Schema): void {
  const { pattern, properties, additionalProperties = true } = schema;
  for (const word of NOT_SUPPORTED)
    if (schema[word] !== undefined) forbidden(errors, `${at}.${word}`, `${word} is not supported`);
  if (schema.uniqueItems)
    forbidden(
      errors,
      `${at}.uniqueItems`,
      'uniqueItems cannot be set to true since the runtime complexity becomes quadratic',
    );
  if (properties && additionalProperties !== true)
    forbidden(errors, `${at}.additionalProperties`, 'additionalProperties and properties are mutual exclusive');
  if (schema[KEEPS_UNKNOWN] === false) invalid(errors, `${at}.${KEEPS_UNKNOWN}`, false, 'must be true or undefined');
  const regex = pattern && goRegex(pattern);
  if (regex instanceof PatternError)
    invalid(errors, `${at}.pattern`, pattern, `must be a valid regular expression, but isn't: ${regex.message}`);
  for (const [i, { rule, reason }] of (schema[RULES] ?? []).entries()) {
    if (!rule?.trim()) required(errors, `${at}.${RULES}[${i}].rule`, 'rule is not specified');
    if (reason !== undefined) oneOf(errors, `${at}.${RULES}[${i}].reason`, reason, REASONS);
  }
}

function validateList(errors: Errors, at: string, schema: Schema): void {
  const { type, [LIST_TYPE]: listType, [LIST_KEYS]: keys = [] } = schema;
  const items = itemsOf(schema);
  if (Array.isArray(schema.items)) forbidden(errors, `${at}.items`, 'items must be a schema object and not an array');
  else if (type === 'array' && !items) required(errors, `${at}.items`, 'must be specified');
  const must = (field: string, value: string | undefined, detail: string): void =>
    value === undefined ? required(errors, `${at}.${field}`, detail) : invalid(errors, `${at}.${field}`, value, detail);
  ifGivenOneOf(errors, `${at}.${LIST_TYPE}`, listType, ['atomic', 'set', 'map']);
  if (keys.length > 0 && listType !== 'map') must(LIST_TYPE, listType, `must be map if ${LIST_KEYS} is non-empty`);
  if (listType === undefined) return;
  if (type !== 'array') must('type', type, `must be array if ${LIST_TYPE} is specified`);
  if (listType === 'map' && keys.length === 0)
    required(errors, `${at}.${LIST_KEYS}`, `must not be empty if ${LIST_TYPE} is map`);
  if (listType === 'map' && items && items.type !== 'object')
    invalid(errors, `${at}.items.type`, items.type ?? '', `must be object if parent array's ${LIST_TYPE} is map`);
  for (const key of keys) {
    const field = items && propertyOf(items, key);
    if (!field) invalid(errors, `${at}.${LIST_KEYS}`, keys, 'entries must all be names of item properties');
    else if (field.default === undefined && !items.required?.includes(key))
      required(
        errors,
        `${at}.items.properties[${key}].default`,
        `this property is in ${LIST_KEYS}, so it must have a default or be a required property`,
      );
  }
}

function validateDefault(errors: Errors, at: string, schema: Schema): void {
  if (schema.default === undefined) return;
  const unknown: string[] = [];
  conformed(schema.default, schema, unknown, at);
  if (unknown.length > 0) invalid(errors, at, schema.default, 'must not have unknown fields');
  const found = newErrors(errors.version);
  validateValue(found, { at, schema, value: schema.default });
  // Upstream's sentences begin at the default, not at the definition.
  errors.push(...found.map((error) => ({ ...error, detail: error.detail?.replace(`${at}.`, '').replace(at, '') })));
}

const INTEGER_OR_STRING = [{ type: 'integer' }, { type: 'string' }];

/** `outer` is the schema outside of all alternatives that speaks of the same value. */
function validateAlternatives(errors: Errors, at: string, schema: Schema, outerAt: string, outer: Schema): void {
  for (const junctor of JUNCTORS) {
    if (junctor === 'anyOf' && deepEqual(schema.anyOf, INTEGER_OR_STRING)) continue;
    for (const [i, one] of (schema[junctor] ?? []).entries())
      validateAlternative(errors, `${at}.${junctor}[${i}]`, one, outerAt, outer);
  }
  if (schema.not) validateAlternative(errors, `${at}.not`, schema.not, outerAt, outer);
}

function validateAlternative(
  errors: Errors,
  at: string,
  schema: Schema,
  outerAt: string,
  outer: Schema | undefined,
): void {
  if (outer === undefined) {
    required(errors, outerAt, `because it is defined in ${at}`);
    return;
  }
  for (const [word, instead] of Object.entries(ONLY_OUTSIDE))
    if (word in schema) forbidden(errors, `${at}.${word}`, `must be ${instead} to be structural`);
  validateAlternatives(errors, at, schema, outerAt, outer);
  const items = itemsOf(schema);
  if (items) validateAlternative(errors, `${at}.items`, items, `${outerAt}.items`, itemsOf(outer));
  for (const [name, inner] of Object.entries(schema.properties ?? {}))
    validateAlternative(
      errors,
      `${at}.properties[${name}]`,
      inner,
      `${outerAt}.properties[${name}]`,
      propertyOf(outer, name),
    );
}
