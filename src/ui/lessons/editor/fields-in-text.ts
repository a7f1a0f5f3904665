/** Reads and changes single fields in the text of a lesson. The other fields keep their comments and layout. */

import { dump, load } from 'js-yaml';
import { isFields } from '../../../model/api/unvalidated.ts';
import { endOf, treeOf } from '../../features/editor/yaml-tree.ts';
import { compactYaml } from '../player/of-run.ts';

/** As it is written, so any field may have a wrong type. */
export type Fields = Readonly<Record<string, unknown>>;

function parsed(yaml: string): unknown {
  try {
    return load(yaml);
  } catch {
    return undefined;
  }
}

/** Of a mapping, or of the first entry of a list. Undefined if the text cannot be read by itself. */
export function fieldsIn(text: string): Fields | undefined {
  const [fields] = [parsed(text)].flat();
  return isFields(fields) ? fields : undefined;
}

/** The text of a lesson or of one stop, with another value for a field. Undefined removes the field. */
export function withField(text: string, key: string, value: unknown): string {
  const lines = text.split('\n');
  const root = treeOf(lines);
  const entry = root.children.find(({ type }) => type === 'entry');
  const owner = entry ?? root;
  const keys = owner.children.filter(({ type }) => type === 'key');
  const old = keys.find((one) => one.key === key);
  const linesOf = (what: unknown, column: number): string[] =>
    compactYaml(what)
      .trimEnd()
      .split('\n')
      .map((line) => line && ' '.repeat(column) + line);
  const replaced = (from: number, to: number, insert: readonly string[]): string =>
    lines.toSpliced(from, to - from, ...insert).join('\n');
  // A stop in braces has no line for each field, and the line of the dash cannot be removed.
  if (keys[0] === undefined || (entry && old?.line === entry.line && value === undefined)) {
    const fields = { ...fieldsIn(text), [key]: value };
    return entry ? replaced(entry.line, endOf(entry), linesOf([fields], entry.column)) : compactYaml(fields);
  }
  const { column } = keys[0];
  const insert = value === undefined ? [] : linesOf({ [key]: value }, column);
  if (old === undefined) return replaced(endOf(owner), endOf(owner), insert);
  const start = lines[old.line]?.slice(0, column);
  return replaced(
    old.line,
    endOf(old),
    insert.map((line, i) => (i === 0 ? start + line.slice(column) : line)),
  );
}

/** One line for each command, action or condition. All but plain commands are YAML in braces or quotes. */
export const textOfItems = (items: unknown): string =>
  [items ?? []]
    .flat()
    .map((item) => {
      const line = typeof item === 'string' ? item : dump(item, { flowLevel: 0, lineWidth: -1 }).trim();
      return line.includes('\n') ? JSON.stringify(item) : line;
    })
    .join('\n');

export function itemsIn(text: string): unknown[] | undefined {
  const lines = text
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);
  return lines.length === 0
    ? undefined
    : lines.map((line) => (/^\{ *"?\w+"?:|^".*\\n/.test(line) && parsed(line)) || line);
}
