/** Changes the values of a YAML document, and keeps its comments, quotes and layout. */
import { goYaml } from '../../../model/api/go-yaml.ts';
import { isObject, type JsonObject } from '../../api/patch/json.ts';
import { deepEqual } from '../../api/share.ts';
import { parseYaml } from '../../api/yaml.ts';
import { type Child, nodesOf, type YamlNode } from '../../api/yaml-nodes.ts';

interface Edit {
  readonly from: number;
  readonly to: number;
  readonly insert: string;
}

/** `before` is the value of the text. Undefined if the new text would not read as `after`, as when an anchor is in the way. */
export function editYaml(text: string, before: unknown, after: unknown): string | undefined {
  const root = nodesOf(text);
  if (root === undefined) return undefined;
  const newline = text.includes('\r\n') ? '\r\n' : '\n';
  let edited = text;
  for (const { from, to, insert } of editsOf(text, root, before, after).sort((a, b) => b.from - a.from || b.to - a.to))
    edited = edited.slice(0, from) + insert.replaceAll('\n', newline) + edited.slice(to);
  return deepEqual(parseYaml(edited).documents[0]?.value, after) ? edited : undefined;
}

function editsOf(text: string, node: YamlNode, before: unknown, after: unknown): Edit[] {
  if (deepEqual(before, after)) return [];
  if (node.is === 'mapping' && isObject(before) && isObject(after)) return editsOfMapping(text, node, before, after);
  if (node.is === 'sequence' && Array.isArray(before) && Array.isArray(after) && before.length === after.length)
    return node.children.flatMap((child, i) => editsOf(text, child.node, before[i], after[i]));
  return [replacing(text, node, after)];
}

function editsOfMapping(text: string, node: YamlNode, before: JsonObject, after: JsonObject): Edit[] {
  const kept = node.children.filter(({ key }) => key in after || !(key in before));
  const removed = node.children.filter((child) => !kept.includes(child));
  const added = Object.entries(after).filter(([key]) => !(key in before));
  const beginsLine = ({ from }: Child): boolean => text.slice(lineStart(text, from), from).trim() === '';
  const fitsLines = node.isBlock && removed.every(beginsLine) && kept.length + added.length > 0;
  if (removed.length + added.length > 0 && !fitsLines) return [replacing(text, node, after)];
  const changes = kept.flatMap(({ key, node: value }) => editsOf(text, value, before[key], after[key]));
  const removals = removed.map(({ from, to }) => ({
    from: lineStart(text, from) - (text.includes('\r\n') ? 2 : 1),
    to: lineEnd(text, to),
    insert: '',
  }));
  if (added.length === 0) return [...changes, ...removals];
  const indent = indentAt(text, node.from);
  const end = lineEnd(text, node.to);
  const addition = { from: end, to: end, insert: `\n${indent}${blockOf(Object.fromEntries(added), indent)}` };
  // Of two insertions at one place, the one that is made first ends up behind the other.
  return [addition, ...changes, ...removals];
}

function replacing(text: string, { is, from, to, isBlock }: YamlNode, value: unknown): Edit {
  const old = text.slice(from, to);
  if (isBlock && is === 'scalar') {
    const indent = /^ */.exec(old)?.[0] ?? '';
    return {
      from,
      to,
      insert: String(value)
        .trimEnd()
        .replace(/^(?=.)/gm, indent),
    };
  }
  if (isBlock) return { from, to, insert: blockOf(value, indentAt(text, from)) };
  if (typeof value === 'string' && old.startsWith("'")) return { from, to, insert: `'${value.replaceAll("'", "''")}'` };
  return { from, to, insert: /^[\s[{]*"/.test(old) ? JSON.stringify(value) : flowOf(value) };
}

const blockOf = (value: unknown, indent: string): string =>
  goYaml(value, { sortKeys: false }).trimEnd().replaceAll('\n', `\n${indent}`);

function flowOf(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(flowOf).join(', ')}]`;
  if (isObject(value)) {
    const entries = Object.entries(value).map(([key, inner]) => `${flowOf(key)}: ${flowOf(inner)}`);
    return `{${entries.join(', ')}}`;
  }
  const plain = goYaml(value).trimEnd();
  return /[\n,[\]{}]/.test(plain) ? JSON.stringify(value) : plain;
}

const lineStart = (text: string, at: number): number => text.lastIndexOf('\n', at - 1) + 1;
const indentAt = (text: string, at: number): string => ' '.repeat(at - lineStart(text, at));

/** Before the line's break. */
function lineEnd(text: string, at: number): number {
  const length = text.slice(at).search(/\r?\n/);
  return length < 0 ? text.length : at + length;
}
