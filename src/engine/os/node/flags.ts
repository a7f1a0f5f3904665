import { durationMs } from '../../api/go-duration.ts';
import { OWN_PREFIX } from '../shell/assumptions.ts';
import type { FileSystem } from '../shell/file-system.ts';

/** A program cannot start. With `isUsage` it prints the message as it is, because its log is not set up yet. */
export class StartError extends Error {
  constructor(
    message: string,
    readonly isUsage = false,
  ) {
    super(message);
  }
}

/** Puts words in front of the error of a step, as Go's programs do. */
export function wrapped<T>(prefix: string, step: () => T): T {
  try {
    return step();
  } catch (error) {
    throw error instanceof StartError ? new StartError(`${prefix}: ${error.message}`) : error;
  }
}

export function readOrFail(files: Pick<FileSystem, 'readFile' | 'list'>, path: string, call = 'open'): string {
  const absolute = path.startsWith('/') ? path : `/${path}`;
  const text = path === '' ? undefined : files.readFile(absolute);
  if (text !== undefined) return text;
  const isDirectory = path !== '' && files.list(absolute) !== undefined;
  throw new StartError(isDirectory ? `read ${path}: is a directory` : `${call} ${path}: no such file or directory`);
}

export const ignoredLine = (what: string): string => `${OWN_PREFIX}${what} is not modelled; it has no effect`;

const TRUE = /^(1|t|T|true|TRUE|True)$/;
const FALSE = /^(0|f|F|false|FALSE|False)$/;

/** Why a value does not fit a flag of that type. */
function valueProblem(type: string, value: string): string | undefined {
  const quoted = JSON.stringify(value);
  if (type === '?' && !TRUE.test(value) && !FALSE.test(value))
    return `strconv.ParseBool: parsing ${quoted}: invalid syntax`;
  if (type === '#' && !/^[-+]?\d{1,15}$/.test(value)) return `strconv.ParseInt: parsing ${quoted}: invalid syntax`;
  return type === '~' ? durationProblem(value) : undefined;
}

export function durationProblem(value: string): string | undefined {
  if (durationMs(value) !== undefined) return undefined;
  const quoted = JSON.stringify(value);
  return /^\d+$/.test(value) ? `time: missing unit in duration ${quoted}` : `time: invalid duration ${quoted}`;
}

/** A command line as pflag reads it. It remembers which flags the program has asked for, because the rest has no effect. */
export class Flags {
  readonly operands: string[] = [];
  private readonly given: [name: string, value: string][] = [];
  private readonly asked = new Set<string>();

  /**
   * `known` has the names with blanks between them. A name that ends in `?` is a switch, `#` takes a whole number and `~` a
   * duration. `short` gives the names of the flags of one letter. Throws a `StartError`.
   */
  constructor(words: readonly string[], known: string, short: Readonly<Record<string, string>> = { v: 'v' }) {
    const types = new Map(known.split(/\s+/).map((word) => [word.replace(/[?#~]$/, ''), word.at(-1) as string]));
    for (let at = 0; at < words.length; at++) {
      const word = words[at] as string;
      const [, dashes, written = '', attached] = /^(--?)([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
      if (dashes === undefined || word === '--') {
        if (word !== '' && word !== '--') this.operands.push(word);
        continue;
      }
      const name = dashes === '--' ? written.replaceAll('_', '-') : short[written.charAt(0)];
      if (name === undefined) throw new StartError(`unknown shorthand flag: '${written[0]}' in ${word}`, true);
      const type = types.get(name);
      if (type === undefined) throw new StartError(`unknown flag: --${written}`, true);
      const joined = dashes === '-' ? written.slice(1) || undefined : undefined;
      const value = attached ?? joined ?? (type === '?' ? 'true' : words[++at]);
      if (value === undefined) throw new StartError(`flag needs an argument: ${word}`, true);
      const problem = valueProblem(type, value);
      if (problem)
        throw new StartError(`invalid argument ${JSON.stringify(value)} for "--${name}" flag: ${problem}`, true);
      this.given.push([name, value]);
    }
  }

  private all(name: string): string[] {
    this.asked.add(name);
    return this.given.filter(([one]) => one === name).map(([, value]) => value);
  }

  text = (name: string): string | undefined => this.all(name).at(-1);

  /** A list may be given with commas, and in several flags. */
  list = (name: string): string[] => this.all(name).flatMap((value) => value.split(',').filter(Boolean));

  /** The same for a flag that is checked but has no effect, so that it does not count as asked for. */
  peekList = (name: string): string[] =>
    this.given.flatMap(([one, value]) => (one === name ? value.split(',').filter(Boolean) : []));

  isOn = (name: string, usual = false): boolean => TRUE.test(this.text(name) ?? String(usual));

  number(name: string): number | undefined {
    const text = this.text(name);
    return text === undefined ? undefined : Number(text);
  }

  ms(name: string): number | undefined {
    const text = this.text(name);
    return text === undefined ? undefined : (durationMs(text) ?? 0);
  }

  /** The value of a flag that is checked, but has no effect. */
  peek = (name: string): string | undefined => this.given.findLast(([one]) => one === name)?.[1];

  /** Those of the usual flags that are not given, and that nobody has missed. */
  unmissed(usual: readonly string[]): string[] {
    const names = usual.flatMap((word) => /^--([^=]+)/.exec(word)?.[1] ?? []);
    return names.filter((name) => !this.asked.has(name) && this.peek(name) === undefined).map((name) => `--${name}`);
  }

  /** The flags that nobody has asked for, except for those that are as usual. */
  unasked(usual: readonly string[] = []): string[] {
    const others = this.given.filter(([name, value]) => !this.asked.has(name) && !usual.includes(`--${name}=${value}`));
    return [...new Set(others.map(([name]) => `--${name}`))];
  }
}
