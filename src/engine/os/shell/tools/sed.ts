import { bounded, Failure } from '../failure.ts';
import { type Match, replaced } from '../regex.ts';
import type { Io } from '../world.ts';
import { each, linesOf, orInput, read, readWhole, write } from './io.ts';
import { readOptions } from './options.ts';
import { type Address, readSedScript, type SedCommand } from './sed-script.ts';

/** Jumps that one run may make beside one for each line. */
const JUMPS_MAX = 2_000;

/** The stream editor. */
export function sed(argv: readonly string[], io: Io): number {
  const backup = argv.find((word) => /^-i\W/.test(word));
  const plain = argv.map((word) => (word === backup ? '-i' : word));
  const { operands, has, values } = readOptions(plain, 'e f expression');
  const given = [...values('e', 'expression'), ...values('f').map((path) => read(io, path))];
  const script = given.length > 0 ? given.join('\n') : operands.shift();
  if (script === undefined) throw new Failure('a script is needed');
  const commands = readSedScript(script, has('E', 'r', 'regexp-extended'));
  return each(io, 'sed', orInput(operands), (path) => {
    const text = readWhole(io, path);
    const lines = new Editor(commands, linesOf(text), has('n', 'quiet')).run();
    const edited = lines.join('\n') + (lines.length > 0 && text.endsWith('\n') ? '\n' : '');
    if (backup) write(io, path + backup.slice(2), text);
    if (has('i', 'in-place')) write(io, path, edited);
    else io.out(edited);
  });
}

class Editor {
  private readonly out: string[] = [];
  private appended: string[] = [];
  private line = '';
  private hold = '';
  private number = 0;
  private jumps = 0;
  private hasReplaced = false;
  /** Ranges that have begun, with their first line. */
  private readonly begun = new Map<SedCommand, number>();

  constructor(
    private readonly commands: readonly SedCommand[],
    private readonly lines: readonly string[],
    private readonly isQuiet: boolean,
  ) {
    for (const command of commands) if (command.from === '0') this.begun.set(command, 0);
  }

  run(): string[] {
    while (this.number < this.lines.length) {
      this.line = this.lines[this.number++] as string;
      this.hasReplaced = false;
      const last = this.cycle();
      if (last !== 'd' && last !== 'c' && !this.isQuiet) this.out.push(this.line);
      this.out.push(...this.appended);
      this.appended = [];
      if (last === 'q') break;
    }
    return this.out;
  }

  /** Runs the script for one line; the command that ended it early. */
  private cycle(): string | undefined {
    for (let pc = 0; pc < this.commands.length; pc++) {
      const command = this.commands[pc] as SedCommand;
      const { name, text } = command;
      if (this.selects(command) === command.isNegated) pc = command.end ?? pc;
      else if (name === 'b' || (name === 't' && this.hasReplaced)) {
        if (this.jumps++ > this.lines.length + JUMPS_MAX) throw new Failure('the script does not end');
        this.hasReplaced = false;
        pc = this.commands.findIndex((label) => label.name === ':' && label.text === text);
        if (pc < 0) break;
      } else if (/n/i.test(name) && this.number === this.lines.length) break;
      else {
        this.carryOut(command);
        if (/[dcq]/.test(name)) return name;
      }
    }
    return undefined;
  }

  private carryOut(command: SedCommand): void {
    const { name, text, flags } = command;
    const { line, hold, out } = this;
    if (name === 's') this.substitute(command);
    if (name === 'y') this.line = [...line].map((c) => text[flags.indexOf(c)] ?? c).join('');
    if (name === 'p' || (name === 'n' && !this.isQuiet)) out.push(line);
    if (name === 'P') out.push(line.split('\n')[0] as string);
    if (name === '=') out.push(String(this.number));
    if (name === 'i' || (name === 'c' && !this.begun.has(command))) out.push(text);
    if (name === 'a') this.appended.push(text);
    if (name === 'n' || name === 'N') this.line = (name === 'N' ? `${line}\n` : '') + this.lines[this.number++];
    if (name === 'h' || name === 'x') this.hold = line;
    if (name === 'g' || name === 'x') this.line = hold;
    if (name === 'H') this.hold = bounded(`${hold}\n${line}`);
    if (name === 'G') this.line = bounded(`${line}\n${hold}`);
  }

  private substitute({ pattern, text, flags }: SedCommand): void {
    const nth = Number(/\d+/.exec(flags)?.[0] ?? 1);
    const matches = pattern?.all(this.line).slice(nth - 1, flags.includes('g') ? undefined : nth) ?? [];
    if (matches.length === 0) return;
    this.line = replaced(this.line, matches, (match) => replacement(text, match));
    this.hasReplaced = true;
    if (flags.includes('p')) this.out.push(this.line);
  }

  private selects(command: SedCommand): boolean {
    const { from, to } = command;
    if (from === undefined || to === undefined) return from === undefined || this.isAt(from);
    const first = this.begun.get(command) ?? (this.isAt(from) ? this.number : undefined);
    if (first === undefined) return false;
    const isOver =
      typeof to === 'string' && to !== '$'
        ? this.number >= Number(to) + (to.startsWith('+') ? first : 0)
        : first < this.number && this.isAt(to);
    if (isOver) this.begun.delete(command);
    else this.begun.set(command, first);
    return true;
  }

  private isAt(address: Address): boolean {
    if (typeof address !== 'string') return address.test(this.line);
    return this.number === (address === '$' ? this.lines.length : Number(address));
  }
}

function replacement(text: string, { groups }: Match): string {
  return text.replace(/&|\\(.)/gs, (_all, c = '0') =>
    /\d/.test(c) ? (groups[Number(c)] ?? '') : c.replace('n', '\n').replace('t', '\t'),
  );
}
