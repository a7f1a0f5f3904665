import type { Answer, Call } from '../../api/client/messages.ts';
import { above, type FileSystem } from '../../os/shell/file-system.ts';
import type { Io } from '../../os/shell/world.ts';
import { type Flags, parseFlags } from '../kubectl/flags.ts';
import { Kubectl } from '../kubectl/kubectl.ts';
import { absolute } from '../laptop/paths.ts';
import { type Invocation, invocationOf, type Run, type TerminalWorld } from '../laptop/program.ts';
import { toJson, toYaml } from './encoding.ts';
import { fail } from './failure.ts';
import { asKubectlFlags } from './flags.ts';
import type { Chance } from './functions/changing.ts';

/** kubectl's way to the API server, under Helm's name. */
class Client extends Kubectl {
  override ask(call: Call, timeoutMs?: number): Run<Answer> {
    return super.ask({ ...call, agent: 'helm' }, timeoutMs);
  }
}

/** One command of Helm at work. */
export class Helm {
  readonly invocation: Invocation;
  readonly client: Kubectl;
  readonly disk: FileSystem;
  private readonly said = new Set<string>();
  private seed: number | undefined;

  constructor(
    argv: readonly string[],
    private readonly io: Io<TerminalWorld>,
    /** Without `helm`: `repo add`. */
    readonly command: string,
    readonly flags: Flags,
  ) {
    this.invocation = invocationOf(argv, io);
    this.client = new Client(this.invocation, '', parseFlags('', asKubectlFlags(flags, this.invocation.env)));
    this.disk = io.world;
  }

  get args(): readonly string[] {
    return this.flags.args;
  }

  out(text: string): void {
    this.invocation.out(text);
  }

  err(text: string): void {
    this.invocation.err(text);
  }

  sayOnce(text: string): void {
    if (!this.said.has(text)) this.err(text);
    this.said.add(text);
  }

  warn(message: string): void {
    this.err(`level=WARN msg=${JSON.stringify(message)}\n`);
  }

  now(): number {
    return this.invocation.now();
  }

  /** Every rendering of one command draws the same numbers, which follow from one draw of the cluster's. */
  chance(): Chance {
    let state: number | undefined;
    const random = (): number => {
      this.seed ??= Math.floor(this.io.world.random() * 2 ** 32);
      // Mulberry32.
      state = ((state ?? this.seed) + 0x6d2b79f5) | 0;
      let mixed = Math.imul(state ^ (state >>> 15), state | 1);
      mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
      return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
    };
    return { now: this.now(), random };
  }

  path(name: string): string {
    return absolute(this.invocation, name);
  }

  exists(name: string): boolean {
    return this.disk.readFile(this.path(name)) !== undefined || this.disk.list(this.path(name)) !== undefined;
  }

  /** With the folders above it. */
  write(name: string, text: string): void {
    const path = this.path(name);
    this.disk.makeDirectory(above(path));
    if (!this.disk.writeFile(path, text, false))
      fail(`open ${path}: ${this.disk.refusal(path)?.toLowerCase() ?? 'not a file in a directory'}`);
  }

  /** Prints data as `-o` asks; `text` is for people. */
  print(data: unknown, text: () => string): void {
    const format = this.flags.text('output');
    this.out(format === 'json' ? `${toJson(data)}\n` : format === 'yaml' ? toYaml(data) : text());
  }
}

/** Cells are padded, and separated by tabs. Source: github.com/gosuri/uitable */
export function table(rows: readonly (readonly string[])[], maxWidth = Infinity): string {
  const longest = (cell = ''): number => Math.max(...cell.split('\n').map((line) => line.length));
  const widths = (rows[0] ?? []).map((_cell, column) =>
    Math.min(
      maxWidth,
      rows.reduce((most, row) => Math.max(most, longest(row[column])), 0),
    ),
  );
  const fitted = (cell: string, width = 0): string =>
    cell.length > width ? `${cell.slice(0, width - 3)}...` : cell.padEnd(width);
  return `${rows.map((row) => row.map((cell, column) => fitted(cell, widths[column])).join('\t')).join('\n')}\n`;
}
