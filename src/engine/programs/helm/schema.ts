import { goRegex, PatternError } from '../../api/regex/go.ts';
import { asJson, type Dict, getKey, isDeepEqual, isDict } from '../go-template/values.ts';
import type { Chart } from './chart.ts';
import { sourceOf } from './encoding.ts';
import { doing, fail } from './failure.ts';
import { readJson } from './functions/formats.ts';

/** What `values.schema.json` of a chart and its subcharts has against the values, in Helm's words; '' if nothing. */
export function schemaProblems(chart: Chart, values: Dict): string {
  const own = ownSchemaProblems(chart, values);
  const inner = chart.subcharts.map((subchart) => {
    const part = getKey(values, subchart.metadata.name);
    return isDict(part) ? schemaProblems(subchart, part) : '';
  });
  return (own && `${chart.metadata.name}:\n${own}`) + inner.join('');
}

export function ownSchemaProblems({ raw, metadata }: Chart, values: Dict): string {
  const text = raw.get('values.schema.json');
  if (text === undefined) return '';
  const root = doing(`values.schema.json of ${metadata.name}`, () => readJson(sourceOf('the file', text)));
  return new Validator(root)
    .problems(root, asJson(values), '', 0)
    .map((line) => `${line}\n`)
    .join('');
}

const MAX_CHECKS = 500_000;
const MAX_DEPTH = 200;

const typeOf = (value: unknown): string => (value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value);
const shown = (value: unknown): string =>
  typeof value === 'string' ? `'${value}'` : typeof value === 'object' && value ? 'value' : String(value);
const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
const dictOf = (value: unknown): Dict => (isDict(value) ? value : {});
const TYPE_ORDER = ['null', 'boolean', 'number', 'integer', 'string', 'array', 'object'];

/** A pattern that Go cannot read matches everything. */
function matches(pattern: string, text: string): boolean {
  const regex = goRegex(pattern);
  return regex instanceof PatternError || regex.test(text);
}

/** JSON Schema, with patterns that take linear time. The messages are those of github.com/santhosh-tekuri/jsonschema. */
class Validator {
  private checks = 0;

  constructor(private readonly root: unknown) {}

  problems(schema: unknown, value: unknown, at: string, depth: number): string[] {
    if (++this.checks > MAX_CHECKS || depth > MAX_DEPTH) fail('values.schema.json refers to itself without end');
    const say = (text: string, causes: readonly string[] = []): string[] => [
      `- at '${at}': ${text}`,
      ...causes.map((line) => `  ${line}`),
    ];
    if (!isDict(schema)) return schema === false ? say('false schema') : [];
    const first = firstProblem(schema, value);
    if (first !== undefined) return say(first);
    const check = (inner: unknown): string[] => this.problems(inner, value, at, depth + 1);
    const below = (inner: unknown, key: string | number): string[] =>
      this.problems(
        inner,
        (value as Dict)[key],
        `${at}/${String(key).replaceAll('~', '~0').replaceAll('/', '~1')}`,
        depth + 1,
      );
    const found = [...check(this.referred(schema.$ref)), ...limitProblems(schema, value).flatMap((text) => say(text))];
    if (isDict(value)) {
      const extra: string[] = [];
      for (const key of Object.keys(value)) {
        const byPattern = Object.entries(dictOf(schema.patternProperties)).filter(([pattern]) => matches(pattern, key));
        const own = [getKey(dictOf(schema.properties), key), ...byPattern.map(([, inner]) => inner)].filter(
          (one) => one !== undefined,
        );
        if (own.length === 0 && schema.additionalProperties === false) extra.push(key);
        else for (const inner of own.length > 0 ? own : [schema.additionalProperties]) found.push(...below(inner, key));
      }
      if (extra.length > 0) found.push(...say(`additional properties ${extra.map(shown).join(', ')} not allowed`));
    }
    const leading = listOf(schema.prefixItems ?? schema.items);
    for (const i of listOf(value).keys()) found.push(...below(leading[i] ?? schema.items, i));
    if (schema.not !== undefined && check(schema.not).length === 0) found.push(...say("'not' failed"));
    for (const word of ['allOf', 'anyOf', 'oneOf']) {
      const results = listOf(schema[word]).map(check);
      const passed = [...results.keys()].filter((i) => results[i]?.length === 0);
      if (word === 'oneOf' && passed.length > 1)
        found.push(...say(`'oneOf' failed, subschemas ${passed[0]}, ${passed[1]} matched`));
      else if (passed.length < (word === 'allOf' ? results.length : Math.min(1, results.length)))
        found.push(...say(`'${word}' failed${word === 'oneOf' ? ', none matched' : ''}`, results.flat()));
    }
    if (schema.if !== undefined) found.push(...check(check(schema.if).length === 0 ? schema.then : schema.else));
    return found;
  }

  /** Only references within the file are followed. */
  private referred(reference: unknown): unknown {
    if (typeof reference !== 'string' || !reference.startsWith('#')) return undefined;
    const keys = reference
      .split('/')
      .slice(1)
      .map((key) => key.replaceAll('~1', '/').replaceAll('~0', '~'));
    return keys.reduce((inner, key) => getKey(Object(inner), key), this.root);
  }
}

/** After one of these nothing else is checked. */
function firstProblem(schema: Dict, value: unknown): string | undefined {
  const types = TYPE_ORDER.filter((type) => [schema.type].flat().includes(type));
  if (types.length > 0 && !types.includes(typeOf(value)) && !(types.includes('integer') && Number.isInteger(value)))
    return `got ${typeOf(value)}, want ${types.join(' or ')}`;
  const allowed = 'const' in schema ? [schema.const] : schema.enum;
  if (!Array.isArray(allowed) || allowed.some((one) => isDeepEqual(one, value))) return undefined;
  return `value must be ${allowed.length > 1 ? 'one of ' : ''}${allowed.map(shown).join(', ')}`;
}

function limitProblems(schema: Dict, value: unknown): string[] {
  const found: string[] = [];
  const limit = (word: string, got: number, isKept: (want: number) => boolean): void => {
    const want = schema[word];
    const grouped = (number: number): string => String(number).replace(/(?<!\.\d*)\B(?=(\d{3})+(?!\d))/g, ',');
    if (typeof want === 'number' && !isKept(want)) found.push(`${word}: got ${grouped(got)}, want ${grouped(want)}`);
  };
  const between = (least: string, most: string, got: number): void => {
    limit(least, got, (want) => got >= want);
    limit(most, got, (want) => got <= want);
  };
  if (typeof value === 'number') {
    between('minimum', 'maximum', value);
    limit('exclusiveMinimum', value, (want) => value > want);
    limit('exclusiveMaximum', value, (want) => value < want);
    limit('multipleOf', value, (want) => Number.isInteger(Number((value / want).toPrecision(12))));
  } else if (typeof value === 'string') {
    between('minLength', 'maxLength', [...value].length);
    if (typeof schema.pattern === 'string' && !matches(schema.pattern, value))
      found.push(`${shown(value)} does not match pattern ${shown(schema.pattern)}`);
  } else if (Array.isArray(value)) {
    between('minItems', 'maxItems', value.length);
    const texts = schema.uniqueItems === true ? value.map((item) => JSON.stringify(item)) : [];
    const again = texts.findIndex((text, i) => texts.indexOf(text) < i);
    if (again >= 0) found.push(`items at ${texts.indexOf(texts[again] as string)} and ${again} are equal`);
  } else if (isDict(value)) {
    between('minProperties', 'maxProperties', Object.keys(value).length);
    const missing = listOf(schema.required).filter((key) => !Object.hasOwn(value, String(key)));
    if (missing.length > 0)
      found.push(`missing ${missing.length > 1 ? 'properties' : 'property'} ${missing.map(shown).join(', ')}`);
  }
  return found;
}
