/** Reads variables, flags and files alike as values at paths, so that `SEARCH_HOST` and `host` below `search:` compare. */
import { withoutComments } from './mentions.ts';
import type { Setting } from './workload-settings.ts';

export interface Entry {
  /** From the outermost section to the key. Each is in lower case, with a hyphen between its words. */
  readonly path: readonly string[];
  readonly value: string;
  readonly setting: Setting;
}

export function entriesOf(setting: Setting): Entry[] {
  const { name, value } = setting;
  if (setting.in === 'env') return [{ path: pathOf(name), value, setting }];
  const found = setting.in === 'command' ? flagsIn(value) : linesIn(withoutComments(value));
  return found.map((one) => ({ ...one, setting }));
}

const pathOf = (key: string): string[] =>
  key
    .replace(/(?<=[a-z])(?=[A-Z])|_+/g, '-')
    .toLowerCase()
    .split('.')
    .filter(Boolean);

type Found = Omit<Entry, 'setting'>;

const flagsIn = (line: string): Found[] =>
  line.split(/\s(?=-)/).map((flag) => {
    const [, key = '', value = flag] = /^--?D?([\w.-]+)(?:[= ](.*))?$/s.exec(flag) ?? [];
    return { path: pathOf(key), value: value.trim() };
  });

const SECTION = /^\s*\[(\[?)([\w.-]{1,200})\]\]?\s*$/;
const LINE = /^(\s*)(- +|\{)?\s*(?:["']?([\w.-]{1,200})["']?\s*(?:=|:(?=[\s{["]|$)|(?=\{)))?(.*)/;

/** Indentation gives the sections of YAML and of formatted JSON, and headings those of INI and TOML. */
function linesIn(text: string): Found[] {
  let open: { readonly depth: number; readonly path: readonly string[] }[] = [];
  return text.split('\n').flatMap((line, number) => {
    const [, isRepeated, heading] = SECTION.exec(line) ?? [];
    if (heading) open = [{ depth: -1, path: [...pathOf(heading), ...(isRepeated ? [`${number}`] : [])] }];
    if (heading || line.trim() === '') return [];
    const [, indent = '', item = '', key = '', value = ''] = LINE.exec(line) ?? [];
    // The items of a list may stand as far left as its key. Each is a section of its own.
    const depth = indent.length + (item.startsWith('-') ? 0.5 : 0);
    open = open.filter((one) => one.depth < depth);
    if (item) open.push({ depth, path: [`${number}`] });
    open.push({ depth: indent.length + item.length, path: pathOf(key) });
    return { path: open.flatMap(({ path }) => path), value: value.trim() };
  });
}
