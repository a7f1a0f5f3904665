/** `--format`. Source: docker/cli cli/command/formatter and templates */
import { Failure } from '../../os/shell/failure.ts';
import { print } from '../../os/shell/tools/io.ts';
import type { Io } from '../../os/shell/world.ts';
import { BUILTINS } from '../go-template/builtins.ts';
import { execute } from '../go-template/execute.ts';
import { TemplateError } from '../go-template/lex.ts';
import { parseInto, type Templates } from '../go-template/parse.ts';
import type { Template } from '../go-template/tree.ts';
import { asJson, type Dict, type GoFunctions, Struct, withInts } from '../go-template/values.ts';
import { align } from '../kubectl/print/tab-writer.ts';

const FUNCTIONS: GoFunctions = {
  ...BUILTINS,
  json: ['a', (value) => JSON.stringify(asJson(value instanceof Struct ? value.parts.fields : value))],
  join: ['as', (items, mark) => [items].flat().join(mark)],
  split: ['ss', (text, mark) => text.split(mark)],
  lower: ['s', (text) => text.toLowerCase()],
  upper: ['s', (text) => text.toUpperCase()],
  truncate: ['si', (text, length) => text.slice(0, Number(length))],
};

/** Fills a template in. A field that the model lacks is an error, so that it is not taken for an empty one. */
export function filled(format: string, value: Dict | Struct): string {
  const text = format === 'json' ? '{{json .}}' : format;
  const templates: Templates = new Map();
  const find = (name: string): Template | undefined => templates.get(name);
  try {
    parseInto(templates, { name: '', text }, (name) => Object.hasOwn(FUNCTIONS, name));
    const environment = { functions: FUNCTIONS, find, missingKey: undefined, work: { steps: 0, depth: 0 } };
    const result = execute(find('') as Template, value instanceof Struct ? value : withInts(value), environment);
    if (result.includes('<no value>')) throw new Failure(`a field of ${format} does not exist or is not modelled`);
    return result;
  } catch (error) {
    throw error instanceof TemplateError ? new Failure(`template parsing error: ${error.message}`) : error;
  }
}

/** A line for each row, or a table with these titles if the format begins with `table`. */
export function listed(format: string, titles: Struct, rows: readonly Struct[]): string {
  const text = format
    .replace(/^table */, '')
    .replaceAll('\\t', '\t')
    .replaceAll('\\n', '\n');
  const linesOf = (some: readonly Struct[]): string => some.map((row) => `${filled(text, row)}\n`).join('');
  return format.startsWith('table') ? align(linesOf([titles, ...rows]), { minWidth: 10, padding: 3 }) : linesOf(rows);
}

/** What `inspect` has found, as JSON or by a template. */
export function printInspected(io: Io, objects: readonly (Dict | undefined)[], format: string | undefined): void {
  const found = objects.filter((one) => one !== undefined);
  if (format && format !== 'json') for (const one of found) print(io, [filled(format, one)]);
  else print(io, [JSON.stringify(found, null, format ? undefined : 4)]);
}

/** Such as `1.23kB`. Source: docker/go-units size.go */
export function humanSize(bytes: number, digits = 4): string {
  const power = Math.min(3, Math.floor(Math.log10(Math.max(1, bytes)) / 3));
  return `${Number((bytes / 1000 ** power).toPrecision(digits))}${['B', 'kB', 'MB', 'GB'][power]}`;
}
