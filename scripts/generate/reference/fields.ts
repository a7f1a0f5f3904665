/** A schema as a table of fields. A nested object is a link if it has a section, and otherwise adds rows. */

import { VIEW } from '../../../src/lessons/read/schema/picture.ts';
import { CLUSTER, FAULT } from '../../../src/runs/schema/actions.ts';
import { CONDITION, WHERE } from '../../../src/runs/schema/conditions.ts';
import type { Fields, Schema } from '../../../src/runs/schema/forms.ts';
import { code, codes, numeral, prose, table } from './markdown.ts';

/** The objects that have a section on the same page, by its title. */
export type Sections = Readonly<Record<string, Schema>>;

/** Bounds from here on only stand for "any". */
const UNBOUNDED = 1e9;

const has = ({ properties = {} }: Schema, ...names: string[]): boolean => names.every((name) => name in properties);
const isCondition = (schema: Schema): boolean => has(schema, 'pods', 'restarts');

function linkTo(schema: Schema, sections: Sections): string | undefined {
  if (isCondition(schema)) return '[condition](conditions.md)';
  if (schema === WHERE) return '[tests of fields](conditions.md#tests-of-fields)';
  if (schema.pattern === VIEW.pattern) return '[view](pictures.md#views)';
  const values = schema.enum ?? schema.examples;
  if (values?.includes('node-power-off')) return `${values.includes('all') ? '`all` or ' : ''}[fault](faults.md)`;
  if (schema.anyOf?.some((form) => has(form, 'apply', 'heal'))) return '[action](lessons.md#action)';
  if (has(schema, 'to', 'perSecond')) return '[users](lessons.md#users)';
  if (schema === CLUSTER) return '[cluster](lessons.md#cluster)';
  const own = Object.keys(sections).find((name) => sections[name]?.properties === schema.properties);
  return own && `[${own.toLowerCase()}](#${own.toLowerCase()})`;
}

function typeOf(schema: Schema, sections: Sections): string {
  const { anyOf, items, examples, minimum = 0, maximum = UNBOUNDED, maxLength, minItems = 1, maxItems = 200 } = schema;
  const link = linkTo(schema, sections);
  if (link) return link;
  if (schema.enum) return codes(schema.enum);
  if (anyOf) {
    const single = anyOf.filter((form) => !form.items).map((form) => typeOf(form, sections));
    return [...new Set(single), ...(anyOf.some((form) => form.items) ? ['a list'] : [])].join(' or ');
  }
  if (items) {
    const entries = typeOf(items, sections).replace(/^(text|number|map|\[\w+[^s\]](?=\]))/, '$1s');
    const least = minItems === maxItems ? '' : minItems > 1 ? `${minItems} to ` : 'up to ';
    return `list of ${maxItems < 200 ? `${least}${maxItems}${items.enum ? ' of ' : ' '}` : ''}${entries}`;
  }
  switch (schema.type) {
    case 'string':
      if (examples && schema.format === undefined) return `text such as ${codes(examples)}`;
      return maxLength === undefined ? 'text' : `text of up to ${numeral(maxLength)} characters`;
    case 'boolean':
      return 'boolean';
    case 'object':
      return 'map';
    default:
      return `${schema.type}${maximum < UNBOUNDED ? `, ${numeral(minimum)} to ${numeral(maximum)}` : ''}`;
  }
}

/** The object inside a field that no section describes, with the way to it. */
function innerOf(schema: Schema, sections: Sections, path: string): [Schema, string] | undefined {
  const { properties, items, additionalProperties: entry } = schema;
  if (properties && isCondition(schema)) {
    const more = Object.entries(properties).filter(([name]) => !has(CONDITION, name));
    return [{ ...schema, properties: Object.fromEntries(more), oneOf: undefined }, path];
  }
  if (linkTo(schema, sections)) return undefined;
  if (properties) return [schema, path];
  if (schema.anyOf?.includes(FAULT)) return [FAULT, path];
  if (items) return innerOf(items, sections, `${path}[]`);
  return typeof entry === 'object' ? innerOf(entry, sections, `${path}.NAME`) : undefined;
}

function rowsOf({ properties = {}, required = [] }: Schema, sections: Sections, prefix = ''): string[][] {
  return Object.entries(properties).flatMap(([name, field]) => {
    if (field.deprecated) return [];
    if (!field.description) throw new Error(`The field ${prefix}${name} has no description.`);
    const meaning = `${required.includes(name) ? '**Required.** ' : ''}${prose(field.description)}`;
    const inner = innerOf(field, sections, prefix + name);
    return [
      [code(prefix + name), typeOf(field, sections), meaning],
      ...(inner ? rowsOf(inner[0], sections, `${inner[1]}.`) : []),
    ];
  });
}

export const fieldTable = (schema: Schema, sections: Sections = {}): string =>
  table(['field', 'value', 'meaning'], rowsOf(schema, sections));

export const only = (properties: Fields, isWanted: (name: string) => boolean): Schema => ({
  properties: Object.fromEntries(Object.entries(properties).filter(([name]) => isWanted(name))),
});

export function fieldAt(schema: Schema, ...path: readonly string[]): Schema {
  const object = ({ items, anyOf, ...own }: Schema): Schema =>
    items ? object(items) : (anyOf?.find((form) => form.properties) ?? own);
  return path.reduce((outer, name) => {
    const field = outer.properties?.[name];
    if (field === undefined) throw new Error(`The schema has no field ${path.join('.')}.`);
    return object(field);
  }, schema);
}
