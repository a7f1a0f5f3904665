import { areOneTypoApart } from '../../model/text/typos.ts';
import { flawOfAction } from './check-action.ts';
import { fieldOf, formOf, presentFieldsOf, type Schema, typeOf } from './forms.ts';
import { TEXT } from './text.ts';

/** What is wrong at a path such as `stops[2].until`. */
export type Complaint = readonly [path: string, what: string];

/** Everything in which a value is not as its schema says. */
export function* complaintsOf(
  value: unknown,
  schema: Schema,
  path = '',
  name: string = TEXT.whole,
): Generator<Complaint> {
  if (schema.deprecated) return;
  const flaw = schema.title === 'action' ? flawOfAction(value, schema, firstFlaw) : undefined;
  if (flaw !== undefined) return yield [path, flaw];
  const form = formOf(schema, typeOf(value));
  const required = typeof value === 'string' ? formOf(schema, 'object')?.required?.[0] : undefined;
  if (form === undefined && required !== undefined) {
    yield [path, TEXT.needsField(name, required, String(value).slice(0, 30))];
  } else if (form === undefined) {
    yield [
      path,
      TEXT.type(
        name,
        (schema.anyOf ?? [schema]).flatMap(({ type }) => type ?? []),
        typeOf(value),
      ),
    ];
  } else if (Array.isArray(value)) {
    const { minItems = 0, maxItems = value.length, items = {} } = form;
    if (value.length < minItems || value.length > maxItems) yield [path, TEXT.entries(name, minItems, maxItems)];
    else
      for (const [i, item] of value.entries())
        yield* complaintsOf(item, items, item === null ? path : `${path}[${i}]`, TEXT.entry(name));
  } else if (form.type === 'object') yield* ofFields(value as object, form, path, name);
  else {
    const what = ofScalar(value as string | number, form, name);
    if (what !== undefined) yield [path, what];
  }
}

/** A note for each removed field in a valid value. */
export function* removedIn(value: unknown, schema: Schema, path = ''): Generator<Complaint> {
  const form = formOf(schema, typeOf(value));
  if (form === undefined || typeof value !== 'object' || value === null) return;
  for (const [key, item] of Object.entries(value)) {
    const field = Array.isArray(value) ? form.items : fieldOf(form, key);
    if (field?.deprecated) yield [`${path}[${key}]`, TEXT.removed(key, field.description ?? '')];
    else if (field) yield* removedIn(item, field, `${path}[${key}]`);
  }
}

const firstFlaw = (value: unknown, schema: Schema, name: string): string | undefined =>
  [...complaintsOf(value, schema, '', name)][0]?.[1];

function* ofFields(value: object, form: Schema, path: string, name: string): Generator<Complaint> {
  let hasUnknown = false;
  for (const [key, item] of Object.entries(value)) {
    const field = fieldOf(form, key);
    if (field !== undefined) yield* complaintsOf(item, field, `${path}[${key}]`, `"${key}"`);
    else if (form.additionalProperties === false) {
      hasUnknown = true;
      yield [
        `${path}[${key}]`,
        ofUnknown(
          key,
          name,
          presentFieldsOf(form).map(([one]) => one),
        ),
      ];
    }
  }
  // What is misspelt is not missing as well.
  if (hasUnknown) return;
  for (const key of form.required ?? [])
    if (!(key in value)) yield [path, TEXT.missing(key, name, fieldOf(form, key)?.description)];
  const choices = form.oneOf?.map(({ required }) => required[0]);
  if (choices && choices.filter((key) => key in value).length !== 1) yield [path, TEXT.oneOf(name, choices)];
}

function ofUnknown(key: string, name: string, known: readonly string[]): string {
  if (key === 'seconds') return TEXT.noSeconds;
  const meant = known.find((field) => areOneTypoApart(field.toLowerCase(), key.toLowerCase()));
  return meant === undefined ? TEXT.unknown(key.slice(0, 60), name, known) : TEXT.misspelt(key, meant);
}

function ofScalar(value: string | number, form: Schema, name: string): string | undefined {
  if (form.enum && !form.enum.includes(value)) return TEXT.value(value, name, form.enum);
  if (typeof value === 'number') {
    const { minimum = value, maximum = value, type = 'number' } = form;
    const fits = value >= minimum && value <= maximum && (type === 'number' || Number.isInteger(value));
    return fits ? undefined : TEXT.between(name, type, minimum, maximum);
  }
  if (form.maxLength !== undefined && value.length > form.maxLength) return TEXT.long(name, form.maxLength);
  if (form.pattern && !new RegExp(form.pattern).test(value)) return TEXT.value(value, name, form.examples ?? []);
  const tag = form.format && /<\/?[a-z][^<>]*>/i.exec(value.replace(/`[^`]*`/g, ''))?.[0];
  return tag && TEXT.markup(tag);
}
