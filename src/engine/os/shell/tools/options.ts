import { NotModelled, warn } from '../assumptions.ts';
import { Failure } from '../failure.ts';
import type { Io } from '../world.ts';
import { isKnownFlag } from './known-options.ts';

/** A command line, read as getopt does. */
export interface Options {
  readonly operands: string[];
  /** Whether one of these options was given. */
  has(...names: string[]): boolean;
  /** The last value of one of these options. */
  value(...names: string[]): string | undefined;
  values(...names: string[]): string[];
}

/**
 * Reads the words after the command's name. `valued` names the options that take a value, short and long, with blanks
 * between them. With `endsAtOperand` all after the first operand is left alone: it is another command.
 */
export function readOptions(argv: readonly string[], valued = '', endsAtOperand = false): Options {
  const takesValue = valued.split(' ');
  const [tool = '', ...words] = argv;
  const { given, operands } = splitWords(words, (name) => name !== '' && takesValue.includes(name), endsAtOperand);
  const [unknown] =
    given.find(([name]) => !takesValue.includes(name) && !isKnownFlag(tool.replace(/.*\//, ''), name)) ?? [];
  if (unknown) throw new NotModelled(`the option ${dashed(unknown)} of ${tool}`);
  return optionsOf(given, operands);
}

/**
 * As `readOptions`, for a tool that has to do its work in any case, such as one that starts another command. It says that
 * the options outside `followed` have no effect.
 */
export function readLeniently(
  argv: readonly string[],
  io: Io,
  followed = '',
  valued = '',
  endsAtOperand = true,
): Options {
  const [tool = '', ...words] = argv;
  const isIn = (names: string, name: string): boolean => name !== '' && names.split(' ').includes(name);
  const { given, operands } = splitWords(words, (name) => isIn(valued, name), endsAtOperand);
  announceIgnored(
    io,
    tool,
    given.flatMap(([name]) => (isIn(followed, name) ? [] : dashed(name))),
  );
  return optionsOf(given, operands);
}

export function announceIgnored(io: Io, tool: string, options: Iterable<string>): void {
  for (const option of options) warn(io, `the option ${option} of ${tool}`, 'it has no effect');
}

type Given = readonly (readonly [name: string, value: string])[];

export const dashed = (name: string): string => `${name.length > 1 ? '--' : '-'}${name}`;

/** Sorts words into options and operands. */
export function splitWords(
  words: readonly string[],
  takesValue: (name: string) => boolean,
  endsAtOperand: boolean,
): { given: Given; operands: string[] } {
  const given: [name: string, value: string][] = [];
  const operands: string[] = [];
  let at = 0;
  const next = (name: string): string => {
    if (at === words.length) throw new Failure(`option requires an argument -- '${name}'`);
    return words[at++] as string;
  };
  while (at < words.length) {
    const word = words[at++] as string;
    if (word === '--') break;
    if (word.startsWith('--')) {
      const [name = '', value] = word.slice(2).split(/=(.*)/s);
      given.push([name, value ?? (takesValue(name) ? next(name) : '')]);
    } else if (/^-./.test(word)) {
      for (const [i, name] of [...word.slice(1)].entries()) {
        given.push([name, takesValue(name) ? word.slice(i + 2) || next(name) : '']);
        if (takesValue(name)) break;
      }
    } else if (operands.push(word) && endsAtOperand) break;
  }
  return { given, operands: operands.concat(words.slice(at)) };
}

/** `mainName` gives the name under which an option with several names is in `given`. */
export function optionsOf(given: Given, operands: string[], mainName = (name: string): string => name): Options {
  const values = (...names: string[]): string[] =>
    given.filter(([name]) => names.some((one) => mainName(one) === name)).map(([, value]) => value);
  return {
    operands,
    has: (...names) => values(...names).length > 0,
    value: (...names) => values(...names).at(-1),
    values,
  };
}

/** `512`, `10k`, `100MB` or `1GiB` as a number. */
export function amountOf(text: string): number {
  const [, digits, unit = '', suffix] = /^[-+]?(\d+(?:\.\d+)?)(?:([kmgt])(i?b?))?$/i.exec(text) ?? [];
  if (digits === undefined) throw new Failure(`invalid number '${text}'`);
  return Math.floor(Number(digits) * (suffix === 'B' ? 1000 : 1024) ** ' kmgt'.indexOf(unit.toLowerCase()));
}

const UNITS: Readonly<Record<string, number>> = { s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };

/** `5`, `0.5s` or `2m` in milliseconds. */
export function millisecondsOf(text: string): number {
  const [, digits, unit] = /^(\d+\.?\d*|\.\d+)([smhd]?)$/.exec(text) ?? [];
  if (digits === undefined) throw new Failure(`invalid number '${text}'`);
  return Number(digits) * (UNITS[unit || 's'] as number);
}

/** The part of a question that says how long it may take; 0 seconds is no limit. */
export function within(seconds: string | undefined): { timeoutMs?: number } {
  const timeoutMs = Math.round(millisecondsOf(seconds ?? '0'));
  return timeoutMs > 0 ? { timeoutMs } : {};
}
