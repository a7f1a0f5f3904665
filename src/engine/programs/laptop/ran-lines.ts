/** Records which commands each typed line has run, and what they have read and written. Nothing in the cluster depends on it. */

import { type Access, joinAccess, NO_ACCESS } from '../../../model/protocol/access.ts';
import type { RanCommand, RanLine } from '../../../model/protocol/ran-line.ts';
import { deepEqual } from '../../api/share.ts';
import type { CommandEvent } from '../../os/shell/world.ts';
import type { Laptop } from './state.ts';
import type { LaptopStep } from './step.ts';

const LINES_KEPT = 200;
const COMMANDS_KEPT = 100;
const WORDS_KEPT = 100;
const CHARACTERS_KEPT = 1_000;

export const ranLinesOf = (laptop: Laptop | undefined, terminal: string): readonly RanLine[] =>
  laptop?.forDisplay?.lines?.[`of ${terminal}`] ?? [];

function keep(laptop: Laptop, terminal: string, lines: readonly RanLine[]): void {
  laptop.forDisplay = { ...laptop.forDisplay, lines: { ...laptop.forDisplay?.lines, [`of ${terminal}`]: lines } };
}

/** Call it when the terminal has just shown the whole command line. */
export function noteLine(laptop: Laptop, terminal: string, text: string, shownLength: number): void {
  const outputFrom = laptop.terminals.get(terminal)?.length ?? 0;
  const line: RanLine = {
    text: text.slice(0, CHARACTERS_KEPT),
    typedFrom: outputFrom - shownLength,
    outputFrom,
    commands: [],
    access: NO_ACCESS,
  };
  keep(laptop, terminal, [...ranLinesOf(laptop, terminal), line].slice(-LINES_KEPT));
}

/** The `outputFrom` of the line for which a shell works. */
export function lineOfShell(laptop: Laptop, id: string): number | undefined {
  const shell = laptop.shells.get(id);
  return shell?.forDisplay ?? ranLinesOf(laptop, shell?.terminal ?? id).at(-1)?.outputFrom;
}

/** Adds to what the line of a shell has read and written. `sessions` is 1 when one opens, and -1 when it has ended. */
export function noteAccess({ laptop, env }: LaptopStep, shell: string, access: Access, sessions = 0): void {
  if (sessions > 0 || access.writes.some((place) => place !== 'shell'))
    laptop.forDisplay = { ...laptop.forDisplay, wroteAt: env.now };
  const terminal = laptop.shells.get(shell)?.terminal ?? shell;
  const lines = ranLinesOf(laptop, terminal);
  const start = lineOfShell(laptop, shell);
  const index = lines.findLastIndex(({ outputFrom }) => outputFrom === start);
  const line = lines[index];
  if (line === undefined) return;
  const joined = joinAccess(line.access, access);
  if (sessions === 0 && deepEqual(joined, line.access)) return;
  keep(
    laptop,
    terminal,
    lines.with(index, { ...line, access: joined, openSessions: (line.openSessions ?? 0) + sessions }),
  );
}

/** Counts the command that a shell is running, or with `hasEnded` its last finished one, as a change of the cluster. */
export function noteChange(laptop: Laptop, shell: string, hasEnded = false): void {
  const terminal = laptop.shells.get(shell)?.terminal ?? shell;
  const lines = ranLinesOf(laptop, terminal);
  const start = lineOfShell(laptop, shell);
  const line = lines.findLast(({ outputFrom }) => outputFrom === start);
  const own = line?.commands.findLastIndex((one) => one.shell === shell && (!hasEnded || one.status !== undefined));
  const index = own === undefined || own < 0 ? -1 : own;
  const command = line?.commands.at(index);
  if (line === undefined || command === undefined || command.isChange) return;
  const commands = line.commands.with(index, { ...command, isChange: true });
  keep(laptop, terminal, lines.with(lines.indexOf(line), { ...line, commands }));
  laptop.forDisplay = { ...laptop.forDisplay, changes: (laptop.forDisplay?.changes ?? 0) + 1 };
}

/** Whether the command that a shell is running starts a container only to look around in it. */
export function startsProbe(laptop: Laptop, shell: string): boolean {
  const { commands = [] } = ranLinesOf(laptop, laptop.shells.get(shell)?.terminal ?? shell).at(-1) ?? {};
  const { argv = [] } = commands.findLast((one) => one.shell === shell) ?? {};
  const words = argv.slice(0, argv.includes('--') ? argv.indexOf('--') : undefined);
  return words[1] === 'debug' || (words.includes('run') && words.some((word) => /^--rm(=true)?$/.test(word)));
}

/** A command belongs to the line during which it began, even if it is a job that outlasts that line. */
export function noteCommands(
  laptop: Laptop,
  terminal: string,
  shell: string,
  at: number,
  events: readonly CommandEvent[],
): void {
  if (events.length === 0 || ranLinesOf(laptop, terminal).length === 0) return;
  const lines = [...ranLinesOf(laptop, terminal)];
  for (const event of events) {
    const begins = 'argv' in event;
    const index = lines.findLastIndex(({ commands }) => begins || commands.some((one) => one.shell === shell));
    const line = lines[index];
    if (line === undefined) continue;
    const commands = begins
      ? [...line.commands.slice(1 - COMMANDS_KEPT), { argv: shortened(event.argv), shell, at, errors: '' }]
      : withOutcome(line.commands, shell, event);
    lines[index] = { ...line, commands };
  }
  keep(laptop, terminal, lines);
}

const shortened = (argv: readonly string[]): string[] =>
  argv.slice(0, WORDS_KEPT).map((word) => word.slice(0, CHARACTERS_KEPT));

function withOutcome(
  commands: readonly RanCommand[],
  shell: string,
  event: Exclude<CommandEvent, { argv: unknown }>,
): readonly RanCommand[] {
  const index = commands.findLastIndex((one) => one.shell === shell);
  const command = commands[index] as RanCommand;
  if (command.status !== undefined) return commands;
  const outcome = 'error' in event ? { errors: (command.errors + event.error).slice(-CHARACTERS_KEPT) } : event;
  return commands.with(index, { ...command, ...outcome });
}
