import { isFields } from '../../../../model/api/unvalidated.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import { goJson } from '../../go-json.ts';
import { goRegex, PatternError } from '../../regex/go.ts';
import { deepEqual } from '../../share.ts';
import {
  duplicate,
  type Errors,
  invalid,
  newErrors,
  required,
  tooLong,
  tooMany,
  unsupported,
} from '../../validation/field.ts';
import { numberFormatOf } from './formats.ts';
import {
  below,
  EMBEDDED,
  type Fields,
  fieldOf,
  INT_OR_STRING,
  itemsOf,
  keysOfItem,
  LIST_TYPE,
  propertyOf,
  type Schema,
} from './schema.ts';

/** A place in an object: what is there, what was there before, and what may be. */
export interface FieldValue {
  readonly at: string;
  readonly schema: Schema;
  readonly value: unknown;
  readonly old?: unknown;
}

/** What Go prints for the path of the root. */
export const ROOT = '<nil>';

/**
 * What is wrong with a value by its schema. What an update leaves as it was may stay wrong: the schema may be newer.
 * Source: k8s.io/kube-openapi/pkg/validation/validate, apiextensions-apiserver/pkg/apiserver/validation/{validation,ratcheting}.go
 */
export function validateValue(errors: Errors, place: FieldValue): void {
  const { at, schema, value, old } = place;
  if (deepEqual(value, old) || (value === null && schema.nullable)) return;
  const wanted = schema[INT_OR_STRING] ? 'integer,string' : schema.type;
  const type = typeOf(value);
  if (wanted && !wanted.includes(type) && !(wanted === 'number' && type === 'integer')) {
    const format =
      type === 'string' || type === 'array' || type === 'null' ? '' : numberFormatOf(schema, errors.version);
    if (format === '') wrongType(errors, at, wanted, type);
    else wrongType(errors, at, format, type === 'number' ? 'float64' : '');
  }
  validateJunctors(errors, place);
  if (typeof value === 'string') validateText(errors, at, schema, value);
  if (typeof value === 'number') validateNumber(errors, at, schema, value);
  if (schema.enum && !schema.enum.some((one) => deepEqual(one, value)))
    unsupported(
      errors,
      at,
      value,
      schema.enum.map((one) => (typeof one === 'string' ? one : goJson(one))),
    );
  for (const inner of placesIn(place)) validateValue(errors, inner);
  if (Array.isArray(value)) validateList(errors, at, schema, value);
  else if (isFields(value)) validateObject(errors, at, schema, value);
}

/** The fields or items of a value that have a schema; an item has an earlier self only in a keyed list. */
export function placesIn({ at, schema, value, old }: FieldValue): FieldValue[] {
  const items = itemsOf(schema);
  if (Array.isArray(value) && items) {
    const before: unknown[] = schema[LIST_TYPE] === 'map' && Array.isArray(old) ? old : [];
    const byKey = new Map(before.map((item) => [goJson(keysOfItem(schema, item)), item]));
    return value.map((item, i) => ({
      at: `${at}[${i}]`,
      schema: items,
      value: item,
      old: byKey.get(goJson(keysOfItem(schema, item))),
    }));
  }
  return Object.keys(isFields(value) ? value : {})
    .sort()
    .flatMap((name) => {
      const inner = propertyOf(schema, name);
      return inner ? { at: below(at, name), schema: inner, value: fieldOf(value, name), old: fieldOf(old, name) } : [];
    });
}

function typeOf(value: unknown): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  // The largest int64 is rounded up to 2 ** 63 when JavaScript reads it.
  return Number.isInteger(value) && Math.abs(Number(value)) <= 2 ** 63 ? 'integer' : typeof value;
}

function wrongType(errors: Errors, at: string, wanted: string, value: string): void {
  errors.push({
    type: 'TypeInvalid',
    field: at,
    value,
    detail: `${at} in body must be of type ${wanted}: ${JSON.stringify(value)}`,
  });
}

function should(errors: Errors, at: string, value: unknown, what: string): void {
  invalid(errors, at || ROOT, value, `${at} in body should ${what}`);
}

const DAY = '\\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\\d|3[01])';
const IPV4 = '((25[0-5]|2[0-4]\\d|[01]?\\d?\\d)\\.){3}(25[0-5]|2[0-4]\\d|[01]?\\d?\\d)';
const IPV6 = '[\\da-f]{0,4}(:[\\da-f.]*){2,7}';
/** Other formats let every text pass. Source: k8s.io/kube-openapi/pkg/validation/strfmt */
const FORMATS: Fields = {
  byte: '([a-z\\d+/]{4})*([a-z\\d+/]{2}==|[a-z\\d+/]{3}=)?',
  cidr: `(${IPV4}|${IPV6})/\\d{1,3}`,
  date: DAY,
  'date-time': `${DAY}T([01]\\d|2[0-3]):[0-5]\\d:[0-5]\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)`,
  email: '[^@]+@[^@\\s]+',
  ipv4: IPV4,
  ipv6: IPV6,
  uri: '([a-z][a-z\\d+.-]*:|/).*',
  uuid: '[\\da-f]{8}(-?[\\da-f]{4}){3}-?[\\da-f]{12}',
};

function matchesPattern(text: string, pattern: string): boolean {
  const regex = goRegex(pattern);
  return regex instanceof PatternError || regex.test(text);
}

function validateText(
  errors: Errors,
  at: string,
  { maxLength, minLength = 0, pattern, format = '' }: Schema,
  text: string,
): void {
  const { length } = [...text];
  if (maxLength !== undefined && length > maxLength) tooLong(errors, at, maxLength);
  else if (length < minLength) should(errors, at, text, `be at least ${minLength} chars long`);
  else if (pattern && !matchesPattern(text, pattern)) should(errors, at, text, `match '${pattern}'`);
  if (!hasFormat(text, format)) wrongType(errors, at, format, text);
}

/** True also for a format that is not checked. */
export function hasFormat(text: string, format: string): boolean {
  const shape = fieldOf(FORMATS, format);
  return !shape || matchesPattern(text, `(?i)^${shape}$`);
}

/** Source: k8s.io/kube-openapi/pkg/validation/validate/values.go (IsValueValidAgainstRange) */
function validateRange(errors: Errors, at: string, schema: Schema, value: number): void {
  const format = numberFormatOf(schema, errors.version);
  const fitsInteger = format === 'int32' ? (value | 0) === value : typeOf(value) === 'integer';
  const fits = schema.type === 'integer' ? fitsInteger : format !== 'float' || Number.isFinite(Math.fround(value));
  const which = format === '' ? '(default format)' : `with format ${format}`;
  if (!fits) invalid(errors, ROOT, '', `Checked value must be of type ${schema.type} ${which} in ${at}`);
}

function validateNumber(errors: Errors, at: string, schema: Schema, value: number): void {
  if (hasFeature(errors.version, 'CustomResourceNumberFormats')) validateRange(errors, at, schema, value);
  const { multipleOf, minimum, maximum, exclusiveMinimum, exclusiveMaximum } = schema;
  if (multipleOf && Math.abs(value / multipleOf - Math.round(value / multipleOf)) > 1e-9)
    should(errors, at, value, `be a multiple of ${multipleOf}`);
  if (minimum !== undefined && (exclusiveMinimum ? value <= minimum : value < minimum))
    should(errors, at, value, `be greater than ${exclusiveMinimum ? '' : 'or equal to '}${minimum}`);
  if (maximum !== undefined && (exclusiveMaximum ? value >= maximum : value > maximum))
    should(errors, at, value, `be less than ${exclusiveMaximum ? '' : 'or equal to '}${maximum}`);
}

function validateList(errors: Errors, at: string, schema: Schema, items: readonly unknown[]): void {
  const { minItems = 0, maxItems = items.length, [LIST_TYPE]: type = 'atomic' } = schema;
  if (items.length < minItems) should(errors, at, items.length, `have at least ${minItems} items`);
  if (items.length > maxItems) tooMany(errors, at, items.length, maxItems);
  if (type === 'atomic') return;
  const seen = new Set<string>();
  for (const [i, item] of items.entries()) {
    const identity = type === 'map' ? keysOfItem(schema, item) : item;
    if (seen.has(goJson(identity))) duplicate(errors, `${at}[${i}]`, identity);
    seen.add(goJson(identity));
  }
}

function validateObject(errors: Errors, at: string, schema: Schema, value: Fields): void {
  const { length } = Object.keys(value);
  const { minProperties = 0, maxProperties = length } = schema;
  if (length < minProperties) should(errors, at, length, `have at least ${minProperties} properties`);
  if (length > maxProperties) tooMany(errors, at || ROOT, length, maxProperties);
  for (const name of [...(schema.required ?? []), ...(schema[EMBEDDED] ? ['apiVersion', 'kind'] : [])])
    if (fieldOf(value, name) === undefined) required(errors, below(at, name));
}

/** When no alternative holds, the errors of the nearest one are shown too. */
function validateJunctors(errors: Errors, { at, schema, value }: FieldValue): void {
  const errorsBy = (alternative: Schema): Errors => {
    const found = newErrors(errors.version);
    validateValue(found, { at, schema: alternative, value });
    return found;
  };
  const must = (what: string): void => invalid(errors, ROOT, '', `"${at}" must ${what}`);
  for (const junctor of ['anyOf', 'oneOf'] as const) {
    const results = schema[junctor]?.map(errorsBy).sort((a, b) => a.length - b.length);
    const valid = results?.filter(({ length }) => length === 0).length ?? 1;
    if (junctor === 'anyOf' && valid === 0) must('validate at least one schema (anyOf)');
    if (junctor === 'oneOf' && valid !== 1)
      must(
        `validate one and only one schema (oneOf). Found ${valid === 0 ? 'none valid' : `${valid} valid alternatives`}`,
      );
    errors.push(...(results?.[0] ?? []));
  }
  const failed = schema.allOf?.map(errorsBy).filter(({ length }) => length > 0) ?? [];
  errors.push(...failed.flat());
  if (failed.length > 0)
    must(`validate all the schemas (allOf)${failed.length === schema.allOf?.length ? '. None validated' : ''}`);
  if (schema.not && errorsBy(schema.not).length === 0) must('not validate the schema (not)');
}
