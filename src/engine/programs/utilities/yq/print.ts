import { NotModelled } from '../../../os/shell/assumptions.ts';
import { entriesOf, isTrue, type Node, resolved, typeOfPlain } from './nodes.ts';

export interface Layout {
  readonly indent: number;
  /** Quotes and the flow style are dropped where the value does without. */
  readonly isPretty: boolean;
}

export function yamlOf(node: Node, layout: Layout): string {
  const lines = isBlock(node, layout)
    ? [...(node.properties ? [node.properties] : []), ...blockOf(node, layout)]
    : [...(node.above ?? []), ...after('', node, layout)];
  return [...lines, ...(node.below ?? [])].map((line) => `${line}\n`).join('');
}

const isBlock = ({ items, style }: Node, { isPretty }: Layout): boolean =>
  items.length > 0 && (isPretty || style !== 'flow');
const indented = (lines: readonly string[], by: number): string[] => lines.map((line) => line && ' '.repeat(by) + line);
const joined = (...words: readonly (string | undefined)[]): string => words.filter(Boolean).join(' ');

function blockOf({ kind, keys, items }: Node, layout: Layout): string[] {
  return items.flatMap((item, i) => {
    const key = keys[i];
    const own = isBlock(item, layout) ? [] : (item.above ?? []);
    if (kind === 'map' && key !== undefined)
      return [...(key.above ?? []), ...own, ...after(`${inline(key, layout, true)}:`, item, layout, key.beside)];
    if (!isBlock(item, layout) || item.properties) return [...own, ...after('-', item, { ...layout, indent: 2 })];
    const lines = blockOf(item, layout);
    const first = lines.findIndex((line) => !line.startsWith('#'));
    return [...lines.slice(0, first), `- ${lines[first]}`, ...indented(lines.slice(first + 1), 2)];
  });
}

/** A value behind its key or its dash. */
function after(start: string, node: Node, layout: Layout, comment?: string): string[] {
  if (isBlock(node, layout))
    return [joined(start, node.properties, comment), ...indented(blockOf(node, layout), layout.indent)];
  const [header, ...lines] = linesOfText(node) ?? [];
  if (header === undefined) return [joined(start, inline(node, layout), node.beside ?? comment)];
  const first = joined(start, node.properties, header.replace('2', `${layout.indent}`), comment);
  return [first, ...indented(lines, layout.indent)];
}

/** Of a text that takes several lines, after its header. */
function linesOfText({ written, value, style, kind }: Node): readonly string[] | undefined {
  if (written !== undefined) return written.length > 1 ? written : undefined;
  if (kind !== 'scalar' || style === '"' || !/\S.*\n/s.test(value) || /^\s| \n|[^\P{Cc}\n\t]/u.test(value))
    return undefined;
  const end = value.endsWith('\n\n') ? '+' : value.endsWith('\n') ? '' : '-';
  return [`|${end}`, ...value.replace(/\n$/, '').split('\n')];
}

function inline(node: Node, layout: Layout, isKey = false, isInFlow = false): string {
  const { kind, keys, items, properties } = node;
  if (kind === 'alias') return `*${node.value}${isKey ? ' ' : ''}`;
  const inner = (one: Node): string => inline(one, layout, false, true) || 'null';
  if (kind === 'seq') return joined(properties, `[${items.map(inner).join(', ')}]`);
  if (kind === 'map')
    return joined(properties, `{${keys.map((key, i) => `${inner(key)}: ${inner(items[i] as Node)}`).join(', ')}}`);
  return joined(properties, scalarText(node, layout, isInFlow));
}

const NOT_PLAIN = /^[\s,[\]{}#&*!|>'"%@`]|^[-?:](\s|$)|^(---|\.\.\.)|:(\s|$)|\s#|\s$/;
/** Strings for yq, but not for kubectl, which reads YAML 1.1. */
const OLD_BOOLEAN = /^(y|yes|n|no|on|off)$/i;

function scalarText({ value, type, style, written }: Node, { isPretty }: Layout, isInFlow: boolean): string {
  const isRestyled = isPretty && style !== '' && !OLD_BOOLEAN.test(value);
  const isUnsafe = isInFlow && style === '' && /[,[\]{}]/.test(value);
  if (written?.length === 1 && !isRestyled && !isUnsafe) return written[0] as string;
  if (type !== 'str') return value;
  const quote = isRestyled ? '' : style;
  if (quote === '"' || /\p{Cc}/u.test(value) || (quote === '' && typeOfPlain(value) !== 'str'))
    return JSON.stringify(value);
  return quote === "'" || isUnsafe || NOT_PLAIN.test(value) ? `'${value.replaceAll("'", "''")}'` : value;
}

export function jsonOf(given: Node, indent: number, depth = 0): string {
  const node = resolved(given);
  if (node.kind === 'scalar') return scalarJson(node);
  const inner = (one: Node): string => jsonOf(one, indent, depth + 1);
  const colon = indent > 0 ? ': ' : ':';
  const isMap = node.kind === 'map';
  const parts = isMap
    ? entriesOf(node).map(([key, item]) => JSON.stringify(key.value) + colon + inner(item))
    : node.items.map(inner);
  const newLine = (level: number): string => (indent > 0 && parts.length > 0 ? `\n${' '.repeat(indent * level)}` : '');
  const body = newLine(depth + 1) + parts.join(`,${newLine(depth + 1)}`) + newLine(depth);
  return isMap ? `{${body}}` : `[${body}]`;
}

function scalarJson(node: Node): string {
  const { type, value } = node;
  if (type === 'null') return 'null';
  if (type === 'bool') return `${isTrue(node)}`;
  if (type !== 'int' && type !== 'float') return JSON.stringify(value);
  // A long whole number would lose digits as a double.
  return /^-?[1-9]\d*$/.test(value) ? value : `${numberOf(node)}`;
}

export function numberOf({ value }: Node): number {
  const number = Number(value.replaceAll('_', ''));
  if (!Number.isFinite(number)) throw new NotModelled(`the number ${value} in yq`);
  return number;
}
