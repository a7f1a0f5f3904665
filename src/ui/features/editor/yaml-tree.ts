/** The tree that the indentation of YAML describes, also where a parser would refuse it. */

/** A key, the dash of a list's entry, or a text without either. A line such as `- name: a` has two. */
export interface YamlNode {
  readonly type: 'key' | 'entry' | 'text';
  /** Empty for all but keys. */
  readonly key: string;
  /** What follows on its line. It is empty where the value is in the children. */
  readonly value: string;
  readonly column: number;
  /** From 0. The root's is -1. */
  readonly line: number;
  /** The line after its own, or after the text or the brackets that begin there. */
  readonly ownEnd: number;
  readonly parent?: YamlNode;
  readonly children: YamlNode[];
}

export const spacesOf = (line: string): number => line.length - line.trimStart().length;
export const hasContent = (line: string): boolean => !/^\s*(#|$)/.test(line);
export const isBlockText = ({ value }: YamlNode): boolean => /^[|>][-+\d]*$/.test(value);

const LINE = /^( *)(-(?: +|$))?(?:([\w./-]+|"[^"]*"|'[^']*'):(?: +|$))?(.*)$/;

export function treeOf(lines: readonly string[]): YamlNode {
  const root: YamlNode = { type: 'key', key: '', value: '', column: -1, line: -1, ownEnd: 0, children: [] };
  let last = root;
  const add = (own: Omit<YamlNode, 'parent' | 'children'>): void => {
    let parent = last;
    // The dashes of a list may stand in the column of its key.
    const isList = ({ type, value, column, children }: YamlNode): boolean =>
      type === 'key' && value === '' && column === own.column && (children[0]?.column ?? column) === column;
    while (parent.parent && parent.column >= own.column && !(own.type === 'entry' && isList(parent)))
      parent = parent.parent;
    last = { ...own, parent, children: [] };
    parent.children.push(last);
  };
  for (const [line, text] of lines.entries()) {
    if (line < last.ownEnd || !hasContent(text)) continue;
    const [, spaces = '', dash = '', key = '', rest = ''] = LINE.exec(text) ?? [];
    const value = rest.replace(/(^|\s)#.*|^&\S+/g, '').trim();
    const column = spaces.length + dash.length;
    const ownEnd = endOfValue(lines, line, value, key ? column : spaces.length);
    if (dash) add({ type: 'entry', key: '', value: key ? '' : value, column: spaces.length, line, ownEnd });
    if (key || !dash) add({ type: key ? 'key' : 'text', key, value, column, line, ownEnd });
  }
  return root;
}

function endOfValue(lines: readonly string[], line: number, value: string, column: number): number {
  const count = (signs: RegExp): number => value.match(signs)?.length ?? 0;
  const goesOn = /^[|>]|^"[^"]*$|^'[^']*$/.test(value) || (/^[[{]/.test(value) && count(/[[{]/g) > count(/[\]}]/g));
  if (!goesOn) return line + 1;
  const next = lines.findIndex((text, i) => i > line && spacesOf(text) <= column && /^\s*[^\s\]}]/.test(text));
  return lines.slice(0, next < 0 ? undefined : next).findLastIndex((text) => text.trim() !== '') + 1;
}

/** The line after a node and all that is in it. */
export function endOf({ children, ownEnd }: YamlNode): number {
  const last = children.at(-1);
  return last ? endOf(last) : ownEnd;
}

/** A node and all that is in it, in the order of the text. */
export const nodesIn = (node: YamlNode): YamlNode[] => [node, ...node.children.flatMap(nodesIn)];

/** The keys that lead to a node. A list's entry has those of its list. */
export const pathOf = ({ parent, key }: YamlNode): string[] =>
  parent ? [...pathOf(parent), ...(key ? [key] : [])] : [];

/** Moves lines to the right, or with a negative number to the left. */
export const shifted = (lines: readonly string[], by: number): string[] =>
  lines.map((line) => line.trim() && ' '.repeat(Math.max(0, spacesOf(line) + by)) + line.trimStart());
