import { bounded } from './failure.ts';
import { type Dialect, type Instruction, literal, readRegex } from './regex-syntax.ts';

export interface Match {
  readonly start: number;
  readonly end: number;
  /** The whole match, then its groups. */
  readonly groups: readonly string[];
}

/**
 * A regular expression of a script. Those of JavaScript can take years for one line and would stop the engine; this one
 * tries each instruction at each place once.
 */
export class Regex {
  constructor(
    private readonly code: readonly Instruction[],
    private readonly dialect: Dialect,
  ) {}

  /** For each group its name, if it has one. */
  get names(): (string | undefined)[] {
    const names: (string | undefined)[] = [];
    for (const one of this.code) if ('save' in one && one.save % 2 === 0) names[one.save / 2] = one.name;
    return names.slice(1);
  }

  test(text: string): boolean {
    return this.find(text) !== undefined;
  }

  /** The leftmost match, and of these the longest; in Perl the first. */
  find(text: string, from = 0): Match | undefined {
    const tried: Set<number>[] = [];
    const [first] = this.code;
    for (let start = from; start <= text.length; start++) {
      if (first && 'test' in first && after(first.test, text, start) < 0) continue;
      const marks = this.longestAt(text, start, tried);
      if (marks === undefined) continue;
      const groups = Array.from({ length: marks.length / 2 }, (_, n) => groupOf(text, marks, n));
      return { start: marks[0] as number, end: marks[1] as number, groups };
    }
    return undefined;
  }

  /** All matches that do not overlap. */
  all(text: string): Match[] {
    const found: Match[] = [];
    for (let match = this.find(text); match; match = this.find(text, Math.max(match.end, match.start + 1)))
      if (match.end > match.start || found.at(-1)?.end !== match.start) found.push(match);
    return found;
  }

  private longestAt(text: string, start: number, tried: Set<number>[]): readonly number[] | undefined {
    let best: readonly number[] | undefined;
    const open: [pc: number, at: number, marks: readonly number[]][] = [[0, start, [start]]];
    for (let way = open.pop(); way; way = open.pop()) {
      let [pc, at, marks] = way;
      for (let next = this.code[pc]; next && at >= 0; next = this.code[pc]) {
        if ('test' in next) at = after(next.test, text, at);
        else if ('save' in next) marks = marked(marks, next.save, at);
        else if ('sameAs' in next) {
          const group = groupOf(text, marks, next.sameAs);
          at = text.startsWith(group, at) ? at + group.length : -1;
        } else if (next.orElse !== undefined) {
          const places = tried[pc] ?? new Set<number>();
          if (places.has(at)) break;
          tried[pc] = places.add(at);
          open.push([pc + next.orElse, at, marks]);
        }
        pc += 'jump' in next ? next.jump : 1;
      }
      if (pc === this.code.length && at > (best?.[1] ?? -1)) best = marked(marks, 1, at);
      if (best && this.dialect === 'perl') break;
    }
    return best;
  }
}

function after(test: RegExp, text: string, at: number): number {
  test.lastIndex = at;
  return test.test(text) ? test.lastIndex : -1;
}

const marked = (marks: readonly number[], index: number, at: number): number[] =>
  Object.assign([...marks], { [index]: at });
const groupOf = (text: string, marks: readonly number[], n: number): string =>
  text.slice(marks[2 * n] ?? 0, marks[2 * n + 1] ?? 0);

const known = new Map<string, Regex>();
const KNOWN_MAX = 500;

/** The matcher of an expression; fails as a command does when it is none. */
export function regex(source: string, dialect: Dialect = 'extended', ignoresCase = false): Regex {
  const key = `${dialect} ${ignoresCase} ${source}`;
  if (known.size >= KNOWN_MAX) known.clear();
  const found = known.get(key) ?? new Regex(readRegex(source, dialect, ignoresCase ? 'i' : ''), dialect);
  known.set(key, found);
  return found;
}

/** The text with something else in the place of each match. */
export function replaced(text: string, matches: readonly Match[], by: (match: Match) => string): string {
  let result = '';
  let at = 0;
  for (const match of matches) {
    result = bounded(result + text.slice(at, match.start) + by(match));
    at = match.end;
  }
  return result + text.slice(at);
}

/** A pattern of the shell, with `*`, `?` and `[...]`, as an extended expression. */
export function patternSource(pattern: string): string {
  return pattern.replace(/\[[!^]?(?:\[:\w+:\]|[^\]])+\]|\\?./gs, (token) => {
    if (token === '*' || token === '?') return token === '*' ? '.*' : '.';
    return token.length > 2 ? token.replace(/^\[!/, '[^') : literal(token.at(-1) as string);
  });
}

/** Whether the whole text matches a pattern of the shell. */
export const matchesPattern = (text: string, pattern: string): boolean =>
  /[*?[\\]/.test(pattern) ? regex(`^${patternSource(pattern)}$`).test(text) : text === pattern;
