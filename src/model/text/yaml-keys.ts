/** Finds the keys around a place in YAML that is still being written, and so may not parse. */

export interface OpenKeys {
  /** From the outermost on. A list's entry has the keys of its list. */
  readonly keys: readonly string[];
  /** The place is behind the last key's colon, on its line. */
  readonly isValue: boolean;
}

/** The keys that are open at the end of a text. A word that is being typed there does not count. */
export function keysAtEnd(text: string): OpenKeys {
  const lines = text.split('\n');
  const line = (lines.pop() ?? '').replace(/(?<![\w-])\w[\w-]*$/, '');
  const { keys, isValue } = withinLine(line);
  return { keys: [...keysAbove(lines, indentOf(line)), ...keys], isValue };
}

/** The column of a line's key: the dash of a list's entry counts as indentation. */
export const indentOf = (line: string): number => /^(?: |- )*/.exec(line)?.[0].length ?? 0;

function keysAbove(lines: readonly string[], indent: number): string[] {
  const above = lines.findLastIndex((line) => indentOf(line) < indent && /^[ -]*[\w./-]+:/.test(line));
  const line = lines[above];
  if (line === undefined) return [];
  return [...keysAbove(lines.slice(0, above), indentOf(line)), line.slice(indentOf(line), line.indexOf(':'))];
}

/** The keys that are open in one line, through its braces. */
function withinLine(line: string): OpenKeys {
  const open: { readonly bracket: string; key?: string }[] = [{ bracket: '' }];
  for (const [sign, key] of line.matchAll(/([\w./-]+): |[{}[\],]/g)) {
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
