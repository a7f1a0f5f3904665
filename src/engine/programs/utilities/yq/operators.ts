/** yq's operators on two values, and its functions of one. Whatever they are not known to do is `Unknown`. */
import { decodeBase64, encodeBase64 } from '../../../api/base64.ts';
import { regex } from '../../../os/shell/regex.ts';
import { copyOf, entriesOf, isTrue, map, type Node, plain, resolved, scalar, seq } from './nodes.ts';
import { Unknown } from './parse.ts';
import { jsonOf, numberOf } from './print.ts';

const LONGEST = 4_000_000;

export function unknown({ type }: Node): never {
  throw new Unknown(`for !!${type}`);
}

const isNumber = ({ type }: Node): boolean => type === 'int' || type === 'float';
const text = (node: Node): string => (node.type === 'str' ? node.value : unknown(node));
export const itemsOf = (node: Node): Node[] => (node.kind === 'seq' ? node.items.map(resolved) : unknown(node));

/** `*` stands for any text, and `?` for one character. */
export function fitsPattern(name: string, pattern: string): boolean {
  if (!/[*?]/.test(pattern)) return name === pattern;
  const source = pattern
    .replace(/[^\w*?\s]/g, '\\$&')
    .replaceAll('?', '.')
    .replaceAll('*', '.*');
  return regex(`^${source}$`, 'perl', false).all(name).length > 0;
}

/** It compares how scalars are written, so `1.10` is not `1.1`, and `1` is `"1"`. */
function equals(a: Node, b: Node): boolean {
  if (a.type === 'null') return b.type === 'null';
  return a.kind === 'scalar' && b.kind === 'scalar' && fitsPattern(a.value, b.value);
}

export function compare(a: Node, b: Node): number {
  if (isNumber(a) && isNumber(b)) return numberOf(a) - numberOf(b);
  if (a.type === 'null' || b.type === 'null') return Number(b.type === 'null') - Number(a.type === 'null');
  return text(a) === text(b) ? 0 : a.value < b.value ? -1 : 1;
}

const ordered = (holds: (order: number) => boolean) => (a: Node, b: Node) =>
  plain((a.type === 'null') === (b.type === 'null') && holds(compare(a, b)));

const calculating = (how: (a: number, b: number) => number) => (a: Node, b: Node) => {
  const result = how(...([a, b].map((one) => (isNumber(one) ? numberOf(one) : unknown(one))) as [number, number]));
  return Math.abs(result) <= Number.MAX_SAFE_INTEGER ? plain(result) : unknown(b);
};

/** A value keeps its place's comments, and a text its quotes. */
export function assign(place: Node, value: Node): void {
  const { above, beside, below, style, type, properties } = place;
  const keepsQuotes = type === 'str' && value.type === 'str' && value.kind === 'scalar' && style !== '';
  const anchor = properties?.match(/&\S+/)?.[0];
  Object.assign(place, { target: undefined, written: undefined }, copyOf(value), {
    above,
    below,
    beside: value.beside ?? beside,
    properties: [anchor, value.properties?.match(/!\S*/)?.[0]].join(' ').trim() || undefined,
    ...(keepsQuotes && { style, written: undefined }),
  });
}

function withEntries(a: Node, b: Node, isDeep: boolean): Node {
  const result = { ...copyOf(a), style: a.items.length === 0 ? '' : a.style };
  for (const [key, value] of entriesOf(b)) {
    const old = result.items[result.keys.findIndex((one) => one.value === key.value)];
    if (old === undefined) {
      result.keys.push(copyOf(key));
      result.items.push(copyOf(value));
    } else assign(old, isDeep && old.kind === 'map' && value.kind === 'map' ? withEntries(old, value, true) : value);
  }
  return result;
}

function add(a: Node, b: Node): Node {
  if (a.type === 'null' || b.type === 'null') return a.type === 'null' ? b : a;
  if (a.value.length + b.value.length + 100 * (a.items.length + b.items.length) > LONGEST)
    throw new Unknown('it is too long');
  if (a.kind === 'seq')
    return {
      ...a,
      style: a.items.length === 0 ? '' : a.style,
      items: [...a.items, ...(b.kind === 'seq' ? b.items : [b])].map(copyOf),
    };
  if (a.kind === 'map' && b.kind === 'map') return withEntries(a, b, false);
  if (b.kind === 'scalar' && a.kind === 'scalar' && (a.type === 'str' || b.type === 'str'))
    return { ...scalar(a.value + b.value), style: a.style };
  return calculating((x, y) => x + y)(a, b);
}

export const OPERATORS: Readonly<Record<string, (a: Node, b: Node) => Node>> = {
  '+': add,
  '-': (a, b) =>
    a.kind === 'seq'
      ? { ...a, items: a.items.filter((one) => itemsOf(b).every((other) => jsonOf(one, 0) !== jsonOf(other, 0))) }
      : calculating((x, y) => x - y)(a, b),
  '*': (a, b) => (a.kind === 'map' && b.kind === 'map' ? withEntries(a, b, true) : calculating((x, y) => x * y)(a, b)),
  '/': calculating((x, y) => x / y),
  '%': calculating((x, y) => x % y),
  '==': (a, b) => plain(equals(a, b)),
  '!=': (a, b) => plain(!equals(a, b)),
  '<': ordered((order) => order < 0),
  '<=': ordered((order) => order <= 0),
  '>': ordered((order) => order > 0),
  '>=': ordered((order) => order >= 0),
  and: (a, b) => plain(isTrue(a) && isTrue(b)),
  or: (a, b) => plain(isTrue(a) || isTrue(b)),
};

function contains(a: Node, b: Node): boolean {
  if (a.kind !== b.kind) return false;
  if (a.kind === 'seq') return itemsOf(b).every((part) => itemsOf(a).some((one) => contains(one, part)));
  if (a.kind !== 'map') return a.type === 'str' ? a.value.includes(b.value) : a.value === b.value;
  return entriesOf(b).every(([key, part]) =>
    entriesOf(a).some(([{ value }, one]) => value === key.value && contains(resolved(one), part)),
  );
}

function substituted(node: Node, pattern: Node, by: Node): Node {
  let result = '';
  let at = 0;
  for (const { start, end, groups } of regex(text(pattern), 'perl', false).all(text(node))) {
    result +=
      node.value.slice(at, start) + by.value.replace(/\$\{?(\w+)\}?/g, (_, group) => groups[Number(group)] ?? '');
    at = end;
  }
  return { ...scalar(result + node.value.slice(at)), style: node.style };
}

const keysOf = (node: Node): Node[] => (node.kind === 'map' ? node.keys : itemsOf(node).map((_, i) => plain(i)));
const fieldOf = (entry: Node, name: string): Node =>
  entriesOf(entry).find(([key]) => key.value === name)?.[1] ?? unknown(entry);
const flat = (node: Node): Node[] => (node.kind === 'seq' ? itemsOf(node).flatMap(flat) : [node]);
const restyled = (node: Node, value: string): Node => ({ ...scalar(value), style: node.style });
const listLike = (node: Node, items: Node[]): Node => ({ ...seq(items), style: node.style });
const asJson = (node: Node): Node => scalar(`${jsonOf(node, 2)}\n`);
const asText = (node: Node): Node => (node.kind === 'scalar' ? scalar(node.value) : unknown(node));

/** By name and number of arguments. */
export const FUNCTIONS: Readonly<Record<string, (node: Node, a: Node, b: Node) => Node>> = {
  '@base64/0': (node) => scalar(encodeBase64(text(node))),
  '@base64d/0': (node) => scalar(decodeBase64(text(node))),
  '@json/0': (node) => scalar(jsonOf(node, 0)),
  'all/0': (node) => plain(itemsOf(node).every(isTrue)),
  'any/0': (node) => plain(itemsOf(node).some(isTrue)),
  'contains/1': (node, part) => (node.kind === part.kind ? plain(contains(node, part)) : unknown(part)),
  'downcase/0': (node) => restyled(node, text(node).toLowerCase()),
  'flatten/0': (node) => listLike(node, itemsOf(node).flatMap(flat)),
  'from_entries/0': (node) =>
    map(
      itemsOf(node).map((one) => fieldOf(one, 'key')),
      itemsOf(node).map((one) => fieldOf(one, 'value')),
    ),
  'has/1': (node, key) => plain(node.kind !== 'scalar' && keysOf(node).some(({ value }) => value === key.value)),
  'join/1': (node, joint) =>
    scalar(
      itemsOf(node)
        .map((one) => (one.type === 'null' ? '' : one.value))
        .join(joint.value),
    ),
  'keys/0': (node) => seq(keysOf(node)),
  'length/0': (node) =>
    plain(node.kind !== 'scalar' ? node.items.length : node.type === 'null' ? 0 : [...node.value].length),
  'max/0': (node) => itemsOf(node).toSorted(compare).at(-1) ?? unknown(node),
  'min/0': (node) => itemsOf(node).toSorted(compare)[0] ?? unknown(node),
  'not/0': (node) => plain(!isTrue(node)),
  'reverse/0': (node) => listLike(node, itemsOf(node).toReversed()),
  'sort/0': (node) => listLike(node, itemsOf(node).toSorted(compare)),
  'split/1': (node, joint) =>
    seq(
      node.value === ''
        ? []
        : text(node)
            .split(joint.value)
            .map((part) => scalar(part)),
    ),
  'sub/2': substituted,
  'tag/0': ({ type }) => scalar(`!!${type}`),
  'test/1': (node, pattern) =>
    plain(node.type !== 'null' && regex(text(pattern), 'perl', false).all(text(node)).length > 0),
  'to_entries/0': (node) =>
    seq(keysOf(node).map((key, i) => map([scalar('key'), scalar('value')], [key, node.items[i] as Node]))),
  'to_json/0': asJson,
  'to_number/0': (node) => (isNumber(plain(node.value)) ? plain(node.value) : unknown(node)),
  'to_string/0': asText,
  'tojson/0': asJson,
  'tonumber/0': (node) => (isNumber(plain(node.value)) ? plain(node.value) : unknown(node)),
  'tostring/0': asText,
  'trim/0': (node) => restyled(node, text(node).trim()),
  'type/0': ({ type }) => scalar(`!!${type}`),
  'unique/0': (node) =>
    listLike(
      node,
      itemsOf(node).filter((one, i, all) => all.findIndex((other) => jsonOf(other, 0) === jsonOf(one, 0)) === i),
    ),
  'upcase/0': (node) => restyled(node, text(node).toUpperCase()),
};
