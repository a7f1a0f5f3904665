/** Finds where a few lines of YAML belong in a manifest, according to the schema of its kind, and puts them there. */
import { type Definitions, documentAt, entryOf, type FieldSchema, rootOf, schemaAt } from './fields.ts';
import {
  endOf,
  hasContent,
  isBlockText,
  nodesIn,
  pathOf,
  shifted,
  spacesOf,
  treeOf,
  type YamlNode,
} from './yaml-tree.ts';

/** What a node can have in it. Nothing is known where both `fields` and `holds` are undefined. */
export interface Shape {
  readonly holds?: 'entries' | 'fields' | 'map' | 'value';
  /** For a list, those of its entries. */
  readonly fields?: Readonly<Record<string, FieldSchema>>;
}

export type Shapes = (node: YamlNode) => Shape;

export function shapesOf(definitions: Definitions, document: string): Shapes {
  const root = rootOf(definitions, document);
  return (node) => {
    const found = schemaAt(definitions, root, pathOf(node));
    if (found === undefined) return {};
    const { properties: fields, additionalProperties: others, type, ...entry } = entryOf(definitions, found);
    if (found.items && node.type === 'key') return { holds: 'entries', fields };
    if (others === true || entry['x-kubernetes-preserve-unknown-fields']) return {};
    if (fields) return { holds: 'fields', fields };
    return { holds: others ? 'map' : type === undefined || type === 'object' ? undefined : 'value' };
  };
}

export const hasField = ({ fields = {} }: Shape, key: string): boolean => Object.hasOwn(fields, key);

/** The column in which a node's children begin. */
export const columnIn = ({ children, column, parent }: YamlNode): number =>
  children[0]?.column ?? (parent ? column + 2 : 0);

export interface Place {
  readonly node: YamlNode;
  /** The line before which the fragment goes. */
  readonly line: number;
  /** The fragment only has to be indented. */
  readonly isHere: boolean;
  /** It takes any key, as labels do, so it is a weak guess. */
  readonly isMap: boolean;
}

/** The places that can take a fragment which now stands before the line `at`. The best is first. */
export function placesFor(shapes: Shapes, lines: readonly string[], fragment: readonly string[], at: number): Place[] {
  const tops = treeOf(fragment).children;
  const isList = tops[0]?.type === 'entry';
  const keys = isList ? tops.flatMap(({ children }) => children) : tops;
  if (keys.length === 0 || keys.some(({ type }) => type !== 'key')) return [];
  const above = lines.slice(0, at).findLastIndex(hasContent) + 1;
  const below = lines.findIndex((line, i) => i >= at && hasContent(line));
  const places = nodesIn(treeOf(lines)).flatMap((node) => {
    const shape = shapes(node);
    const isHere = above === endOf(node) || node.children.some(({ line }) => line > node.line && line === below);
    const isMap = !isList && shape.holds === 'map' && isHere && keys.every(({ value }) => value !== '');
    const hasAll = shape.holds === (isList ? 'entries' : 'fields') && keys.every(({ key }) => hasField(shape, key));
    if (node.value !== '' || !(isMap || hasAll)) return [];
    const isOdd = (own: YamlNode): boolean => {
      const key = { ...own, parent: node };
      const inner = shapes(key);
      if (own.value !== '') return /^[\w"']/.test(own.value) && (inner.holds ?? 'value') !== 'value';
      const named = own.children.flatMap((child) => (child.type === 'entry' ? child.children : child));
      return inner.holds === 'value' || (inner.fields !== undefined && named.some((one) => !hasField(inner, one.key)));
    };
    const isTaken = ({ key, value }: YamlNode): boolean =>
      node.children.some((child) => child.key === key && child.value !== value);
    const distance = isHere ? 0 : Math.max(1, node.line - at, at - endOf(node));
    const rank = [keys.filter(isOdd).length, Number(isMap), Number(keys.some(isTaken)), distance, -node.column];
    return { node, line: isHere ? at : endOf(node), isHere, isMap, rank };
  });
  return places.sort((a, b) => a.rank.map((value, i) => value - (b.rank[i] ?? 0)).find(Boolean) ?? 0);
}

export interface Placed {
  readonly lines: readonly string[];
  /** The line after the last one that was added. */
  readonly end: number;
}

/** Entries of a list are known by their names. */
function isSame(one: YamlNode, other: YamlNode): boolean {
  const first = one.children[0];
  const second = other.children[0];
  if (one.type === 'entry') return other.type === 'entry' && first?.key === 'name' && !!second && isSame(first, second);
  return one.type === 'key' && one.key === other.key && one.value === other.value;
}

/** Examples repeat lines of the file to show their place, such as `spec:`. Those are not added a second time. */
export function placed(lines: readonly string[], fragment: readonly string[], { node, line }: Place): Placed {
  const additions: { line: number; lines: string[] }[] = [];
  const merge = (into: YamlNode, from: YamlNode, at: number): void => {
    for (const [i, own] of from.children.entries()) {
      const same = into.children.find((one) => isSame(one, own));
      const start = from.children[i - 1] ? endOf(from.children[i - 1] as YamlNode) : from.ownEnd;
      if (same && !isBlockText(own)) merge(same, own, endOf(same));
      else additions.push({ line: at, lines: shifted(fragment.slice(start, endOf(own)), columnIn(into) - own.column) });
    }
  };
  merge(node, treeOf(fragment), line);
  const addedAt = (i: number): string[] => additions.flatMap((one) => (one.line === i ? one.lines : []));
  const all = [...lines.flatMap((text, i) => [...addedAt(i), text]), ...addedAt(lines.length)];
  return { lines: all, end: Math.max(0, ...additions.map((one) => one.line)) + all.length - lines.length || line };
}

/**
 * A text with lines pasted at a position, indented to fit there, and the cursor behind them. Undefined where they are
 * better left as they are: whole manifests, single values, and anything in the middle of a line.
 */
export function withPasted(
  definitions: Definitions,
  text: string,
  position: number,
  pasted: string,
): { readonly text: string; readonly cursor: number } | undefined {
  const { own, at } = documentAt(text, position);
  const given = pasted
    .replace(/^\s*\n/, '')
    .trimEnd()
    .split('\n');
  const fragment = shifted(given, -Math.min(...given.filter((line) => line.trim()).map(spacesOf)));
  const lines = own.split('\n');
  let line = own.slice(0, at).split('\n').length - 1;
  const before = own.slice(0, at).split('\n').at(-1) ?? '';
  const after = lines[line]?.slice(before.length) ?? '';
  if (own.trim() === '' || fragment.some((one) => /^(apiVersion:|kind:|---)/.test(one))) return undefined;
  if (before.trim() === '' && after.trim() === '') lines.splice(line, 1);
  else if (before.trim() !== '') {
    if (after.trim() !== '' || given.length === 1 || before.trim() === '-') return undefined;
    line++;
  }
  const last = nodesIn(treeOf(lines)).findLast((node) => node.line < line);
  const places = placesFor(shapesOf(definitions, own), lines, fragment, line);
  const here = places.filter(({ isHere, isMap }) => isHere && isMap === places[0]?.isMap);
  // A label fits at several depths, and then the reader's own indentation decides.
  const [best] = places;
  const chosen = here.find(({ node }) => before.trim() === '' && columnIn(node) === before.length);
  const place = given.length === 1 ? (chosen ?? best) : best;
  let result: Placed;
  if (place?.isHere && !(last && isBlockText(last) && line < last.ownEnd)) result = placed(lines, fragment, place);
  else {
    const isText = last !== undefined && isBlockText(last) && best === undefined;
    const below = spacesOf(lines.slice(line).find((one) => one.trim()) ?? '');
    // The lines stay together and take no others in, so that they can be moved as one.
    const column = Math.max(before.trim() ? spacesOf(before) : before.length, below, isText ? last.column + 2 : 0);
    if (given.length === 1 || spacesOf(given[0] ?? '') > 0) return undefined;
    result = { lines: lines.toSpliced(line, 0, ...shifted(fragment, column)), end: line + fragment.length };
  }
  const head = text.slice(0, position - at);
  const tail = text.slice(position - at + own.length);
  return {
    text: `${head}${result.lines.join('\n')}`.replace(/(?<!\n)$/, '\n') + tail,
    cursor: head.length + result.lines.slice(0, result.end).join('\n').length,
  };
}
