import { fieldOf, formOf, LESSON_SCHEMA, type Schema } from './schema.ts';

export interface Offer {
  readonly label: string;
  /** What is written, when it is more than the label. */
  readonly apply?: string;
  readonly info?: string;
}

/** The fields or values that may stand at the end of a lesson's text, which need not be whole YAML. */
export function offersAfter(text: string): readonly Offer[] {
  const lines = text.split('\n');
  const line = (lines.pop() ?? '').replace(/(?<![\w-])\w[\w-]*$/, '');
  const { keys, isValue } = withinLine(line);
  const schema = [...keysAbove(lines, indentOf(line)), ...keys].reduce<Schema | undefined>((outer, key) => {
    const fields = formWithin(outer, 'object');
    return fields && fieldOf(fields, key);
  }, LESSON_SCHEMA);
  const words = formWithin(schema, 'string');
  const values = (words?.enum ?? words?.examples ?? []).map((value) => ({ label: String(value) }));
  if (isValue) return values;
  const fields = Object.entries(formWithin(schema, 'object')?.properties ?? {});
  return [...fields.map(([label, { description }]) => ({ label, apply: `${label}: `, info: description })), ...values];
}

/** Lists are looked through: an entry has the place of its list. */
const formWithin = (schema: Schema | undefined, type: string): Schema | undefined =>
  schema && (formOf(schema, type) ?? formWithin(formOf(schema, 'array')?.items, type));

const indentOf = (line: string): number => /^(?: |- )*/.exec(line)?.[0].length ?? 0;

function keysAbove(lines: readonly string[], indent: number): string[] {
  const above = lines.findLastIndex((line) => indentOf(line) < indent && /^[ -]*[\w.-]+:/.test(line));
  const line = lines[above];
  if (line === undefined) return [];
  return [...keysAbove(lines.slice(0, above), indentOf(line)), line.slice(indentOf(line), line.indexOf(':'))];
}

/** The keys that are open in one line, through its braces. */
function withinLine(line: string): { readonly keys: readonly string[]; readonly isValue: boolean } {
  const open: { readonly bracket: string; key?: string }[] = [{ bracket: '' }];
  for (const [sign, key] of line.matchAll(/([\w.-]+): |[{}[\],]/g)) {
    const inner = open.at(-1);
    if (sign === '{' || sign === '[') open.push({ bracket: sign });
    else if (sign === '}' || sign === ']') open.pop();
    else if (inner && (key !== undefined || inner.bracket === '{')) inner.key = key;
  }
  return {
    keys: open.flatMap(({ key }) => key ?? []),
    isValue: open.at(-1)?.key !== undefined || open.at(-1)?.bracket === '[',
  };
}
