import { Failure } from '../../failure.ts';
import type { Io } from '../../world.ts';
import { unescaped } from '../format.ts';
import { orInput, read, readWhole } from '../io.ts';
import { readOptions } from '../options.ts';
import { type Node, parseAwk, type Rule } from './parse.ts';
import { split, Values } from './values.ts';

/** Rounds that all loops of one run may make: awk runs in one piece, and the cluster stands still meanwhile. */
const ROUNDS_MAX = 200_000;

/** awk, without functions of one's own, `getline` and output to files. */
export function awk(argv: readonly string[], io: Io): number {
  const { operands, value, values: given } = readOptions(argv, 'F v f', true);
  const file = value('f');
  const source = file === undefined ? operands.shift() : read(io, file);
  if (source === undefined) throw new Failure('a program is needed');
  const values = new Values(() => io.world.random());
  const isSetting = (word: string): boolean => /^\w+=/.test(word);
  const pairOf = (text: string) => text.split(/=(.*)/s, 2) as [string, string];
  for (const entry of io.env()) values.array('ENVIRON').set(...pairOf(entry));
  for (const entry of [`FS=${value('F') ?? ' '}`, ...given('v'), ...operands].filter(isSetting))
    values.names.set(...pairOf(unescaped(entry)));
  return new Run(values, io).all(parseAwk(source), orInput(operands.filter((word) => !isSetting(word))));
}

class Run {
  private status = 0;
  private rounds = 0;
  private readonly begun = new Set<Rule>();

  constructor(
    private readonly values: Values,
    private readonly io: Io,
  ) {}

  all(rules: readonly Rule[], paths: readonly string[]): number {
    const named = (name: string): Rule[] =>
      rules.filter(({ when: [first] }) => first?.is === 'name' && first.text === name);
    const first = named('BEGIN');
    const last = named('END');
    const hasLeft = this.block(first.map(({ action }) => action)) === 'exit';
    // As names that nobody has set, BEGIN and END hold for no line.
    if (!hasLeft && first.length < rules.length) paths.every((path) => this.file(rules, path));
    this.block(last.map(({ action }) => action));
    return this.status;
  }

  /** False after `exit`. */
  private file(rules: readonly Rule[], path: string): boolean {
    const { values } = this;
    const lines = split(readWhole(this.io, path), values.setting('RS') || '\n\n+');
    if (lines.at(-1) === '') lines.pop();
    return lines.every((line, n) => {
      values.names
        .set('NR', Number(values.setting('NR')) + 1)
        .set('FNR', n + 1)
        .set('FILENAME', path);
      values.line = line;
      for (const rule of rules) {
        const jump = this.selects(rule) ? this.statement(rule.action) : undefined;
        if (jump) return jump !== 'exit';
      }
      return true;
    });
  }

  private selects(rule: Rule): boolean {
    const [from, to] = rule.when;
    if (from && !this.begun.has(rule) && !this.values.holds(from)) return false;
    if (to && !this.values.holds(to)) this.begun.add(rule);
    else this.begun.delete(rule);
    return true;
  }

  private block(nodes: readonly Node[]): string | undefined {
    for (const node of nodes) {
      const jump = this.statement(node);
      if (jump) return jump;
    }
    return undefined;
  }

  /** Carries it out; says `next`, `exit`, `break` or `continue` if it came to one. */
  private statement(node: Node): string | undefined {
    const { values, io } = this;
    const { is, of } = node;
    const [a, b, c] = of as [Node, Node, Node];
    if (is === 'block') return this.block(of);
    if (is === 'if') return this.statement(values.holds(a) ? b : c);
    if (is === 'for' || is === 'each') return this.loop(node);
    if (is === 'exit' && a) this.status = Number(values.of(a)) & 255;
    if (/^(next|exit|break|continue)$/.test(is)) return is;
    if (is === 'print') {
      const line = a ? of.map((part) => values.text(part)).join(values.setting('OFS')) : values.line;
      io.out(line + values.setting('ORS'));
    } else if (is === 'printf') io.out(values.formatted(of));
    else if (is !== 'delete') values.of(node);
    else if (a?.is === 'item') values.array(a.text).delete(values.key(a));
    else if (a) values.array(a.text).clear();
    return undefined;
  }

  private loop(node: Node): string | undefined {
    for (const body of this.roundsOf(node)) {
      if (this.rounds++ > ROUNDS_MAX) throw new Failure(`this simulated awk gives up after ${ROUNDS_MAX} rounds`);
      this.io.spend(1);
      const jump = this.statement(body);
      if (jump && jump !== 'continue') return jump === 'break' ? undefined : jump;
    }
    return undefined;
  }

  private *roundsOf({ is, of }: Node): Generator<Node> {
    const [a, b, c, body] = of as [Node, Node, Node, Node];
    if (is === 'for') for (this.statement(a); this.values.holds(b); this.statement(c)) yield body;
    else {
      for (const key of [...this.values.array(b.text).keys()]) {
        this.values.assign(a, key);
        yield c;
      }
    }
  }
}
