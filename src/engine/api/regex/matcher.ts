/** One instruction of a matcher; jumps count from where they stand. */
export type Instruction =
  /** Matches one character or, as `^` does, a place. */
  | { readonly test: RegExp }
  | { readonly save: number; readonly name?: string }
  | { readonly sameAs: number }
  | { readonly jump: number; readonly orElse?: number };

export const POSIX_CLASSES: Readonly<Record<string, string>> = {
  alpha: 'A-Za-z',
  digit: '0-9',
  alnum: '0-9A-Za-z',
  upper: 'A-Z',
  lower: 'a-z',
  space: '\t-\r ',
  blank: '\t ',
  punct: '!-/:-@[-`{-~',
  print: ' -~',
  graph: '!-~',
  cntrl: '\0-\x1f',
  xdigit: '0-9A-Fa-f',
};

export interface Match {
  readonly start: number;
  readonly end: number;
  /** The whole match, then its groups. */
  readonly groups: readonly string[];
}

/**
 * A regular expression that a user wrote. Those of JavaScript can take years for one line and would stop the engine; this
 * one tries each branch at each place once, so its time is linear in the text.
 */
export class Regex {
  constructor(
    private readonly code: readonly Instruction[],
    /** Which of the matches that begin at one place counts: POSIX wants the longest, Perl and Go the first. */
    private readonly preference: 'longest' | 'first',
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

  /** The leftmost match. */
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
      if (best && this.preference === 'first') break;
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

/** The matcher that was made for a key lately, or a new one. */
export function remembered(key: string, make: () => Regex): Regex {
  if (known.size >= KNOWN_MAX) known.clear();
  const found = known.get(key) ?? make();
  known.set(key, found);
  return found;
}

/** Tries the branches in their order. */
export function either(branches: readonly (readonly Instruction[])[]): Instruction[] {
  let left = branches.reduce((sum, { length }) => sum + length + 2, -2);
  return branches.flatMap((branch, i) => {
    left -= branch.length + 2;
    return i === branches.length - 1 ? branch : [{ jump: 1, orElse: branch.length + 2 }, ...branch, { jump: left + 1 }];
  });
}

export function repeated(
  code: readonly Instruction[],
  least: number,
  most: number | undefined,
  isLazy: boolean,
): Instruction[] {
  const orSkip = (by: number): Instruction => (isLazy ? { jump: by, orElse: 1 } : { jump: 1, orElse: by });
  const needed = Array.from({ length: least }, () => code).flat();
  if (most === undefined) return [...needed, orSkip(code.length + 2), ...code, { jump: -code.length - 1 }];
  const optional = Array.from({ length: most - least }, (_, n) => [
    orSkip((most - least - n) * (code.length + 1)),
    ...code,
  ]);
  return [...needed, ...optional.flat()];
}
