/** Follows a word of a command line to where its value is written: in the word, an assignment or a file. */
import type { Private } from '../../model/runs/sharing.ts';
import { type Site, type Text, textAt, whole } from './texts.ts';
import { groupsIn, WORD, type Written } from './written.ts';

const DEEPEST = 4;
const ECHO = String.raw`(?:echo(?: -[ne]+)*|printf(?: ['"]?%s(?:\\n)?['"]?)?) +(${WORD})`;
const VARIABLE = /\$\{?([A-Za-z_]\w*)/g;

export const unquoted = (word: string): string =>
  word.replace(/'([^']*)'|"((?:\\.|[^"\\])*)"|\\(.)/g, (_, single?: string, double?: string, escaped?: string) =>
    double === undefined ? (single ?? escaped ?? '') : double.replace(/\\([$`"\\])/g, '$1'),
  );

/** A word without what a shell takes literally. */
const expanding = (word: string): string =>
  word.replace(/("(?:\\.|[^"\\])*")|'[^']*'/g, (_, double = '') => double).replace(/\\./g, '');

export class ShellValues {
  private readonly texts: readonly Text[];

  constructor(texts: readonly Text[]) {
    this.texts = texts.filter(({ encodedAt }) => encodedAt === undefined);
  }

  /** `prefix` is what the word has before the value, such as a key. */
  ofWord(of: Private, word: Site, prefix?: RegExp, depth = 0): Written[] {
    const raw = textAt(word);
    // A chart's template.
    if (raw.includes('{{')) return [];
    const active = expanding(raw).replace(prefix ?? /^/, '');
    if (/\$[({A-Za-z_]|`/.test(active)) return depth < DEEPEST ? this.ofExpansion(of, word, active, depth + 1) : [];
    const plain = unquoted(raw);
    if (prefix && !prefix.test(plain)) return [];
    const skipped = prefix?.exec(raw)?.[0].length ?? 0;
    return [{ of, value: plain.replace(prefix ?? /^/, ''), within: { ...word, start: word.start + skipped } }];
  }

  private ofExpansion(of: Private, word: Site, active: string, depth: number): Written[] {
    const assigned = [...active.matchAll(VARIABLE)].flatMap(([, name]) =>
      this.everywhere(new RegExp(String.raw`(?<![\w=-])${name}=(${WORD})`, 'dg')),
    );
    return [...assigned.flatMap((one) => this.ofWord(of, one, undefined, depth)), ...this.printedBy(of, word, depth)];
  }

  /** What the `echo`s and `cat`s in a command print, and what it is given as its input. */
  printedBy(of: Private, command: Site, depth = 0): Written[] {
    const words = [ECHO, `<<< *(${WORD})`].flatMap((source) => groupsIn(command, new RegExp(source, 'dg')));
    const files = groupsIn(command, new RegExp(String.raw`(?:\bcat +|(?<!<)< *)(${WORD})`, 'dg'));
    return [
      ...words.flatMap((word) => this.ofWord(of, word, undefined, depth)),
      ...files.flatMap((file) => this.ofFile(of, unquoted(textAt(file)), false, depth)),
    ];
  }

  /** `hasKeys`: each of its lines is `KEY=value`. */
  ofFile(of: Private, path: string, hasKeys = false, depth = 0): Written[] {
    const end = path.replace(/^(.*\$\{?\w+\}?\/|\/home\/\w+\/|~\/|(\.\.?\/)+)/, '');
    if (end === '' || depth > DEEPEST) return [];
    const target = String.raw`>>? *(?:\S*/)?${end.replace(/\W/g, '\\$&')}(?![\w.-])`;
    const hereDocument = String.raw`^(?=.*${target}).*<<-? *['"]?(?=\w+\b)(?:.*)\n((?:(?![A-Z_]+\s*$).*\n)*)`;
    const contents = [
      ...this.texts.filter((text) => `/${text.path}`.endsWith(`/${end}`)).map(whole),
      ...this.everywhere(new RegExp(hereDocument, 'dgm')),
    ].flatMap((content) => (hasKeys ? groupsIn(content, /^[ \t]*[^#=\s][^=\n]*=(.*)/dgm) : [content]));
    const echoed = this.everywhere(new RegExp(`${ECHO} *${target}`, 'dg'));
    return [
      ...contents.map((within) => ({ of, value: textAt(within), within })),
      ...echoed.flatMap((word) => this.ofWord(of, word, hasKeys ? /^[^=]*=/ : undefined, depth + 1)),
    ];
  }

  private everywhere(pattern: RegExp): Site[] {
    return this.texts.flatMap((text) => groupsIn(whole(text), pattern));
  }
}
