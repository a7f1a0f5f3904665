import { hasFeature } from '../../../model/versions/features.ts';
import { durationMs } from '../../api/go-duration.ts';
import { Failure } from './failure.ts';
import { COMMANDS, DEPRECATED, GLOBAL, GROUPS, LATER_FLAGS, WITHOUT_VALUE } from './flag-table.ts';

type Type = 's' | 'l' | 'i' | 'd' | 'b';

export interface Flag {
  readonly name: string;
  readonly short: string;
  readonly type: Type;
  readonly fallback: string;
  /** Its value when it is given without one. */
  readonly bare?: string | undefined;
  /** What to use instead, if it is deprecated. */
  readonly deprecation?: string | undefined;
  readonly isShorthandDeprecated?: boolean;
}

/** What was typed after a command: its flags, and the rest. */
export class Flags {
  readonly args: string[] = [];
  /** How many arguments came before `--`; -1 without one. */
  dash = -1;
  /** What the parser has to say beside errors. */
  readonly remarks: string[] = [];
  private readonly given = new Map<string, string[]>();

  constructor(
    private readonly command: string,
    readonly known: readonly Flag[],
  ) {}

  has(name: string): boolean {
    return this.given.has(name);
  }

  text(name: string): string {
    return this.given.get(name)?.at(-1) ?? this.known.find((flag) => flag.name === name)?.fallback ?? '';
  }

  /** A flag of every command; '' where the command has one of its own by that name. */
  everywhere(name: string): string {
    return this.known.filter((flag) => flag.name === name).length > 1 ? '' : this.text(name);
  }

  isOn(name: string): boolean {
    return TRUE.has(this.text(name));
  }

  /** Undefined when it was not given and has no default. */
  number(name: string): number | undefined {
    const text = this.text(name);
    return text === '' ? undefined : Number(text);
  }

  /** All values; `a,b` are two. */
  list(name: string): string[] {
    return this.texts(name).flatMap((text) => text.split(','));
  }

  /** Values as they were given. */
  texts(name: string): readonly string[] {
    return this.given.get(name) ?? [];
  }

  /** All that were given, in their long form. */
  spelled(): string[] {
    return [...this.given].flatMap(([name, values]) => values.map((value) => `--${name}=${value}`));
  }

  /** In milliseconds. */
  duration(name: string): number | undefined {
    const text = this.text(name);
    return text === '' ? undefined : durationMs(text);
  }

  give(flag: Flag, value: string, as: string): void {
    const problem = problemOf(flag.type, value);
    if (problem !== undefined) this.refuse(`invalid argument ${JSON.stringify(value)} for "${as}" flag: ${problem}`);
    const { name, deprecation } = flag;
    const old = this.given.get(name);
    if (old === undefined) this.given.set(name, [value]);
    else old.push(value);
    if (deprecation !== undefined) this.remarks.push(`Flag --${name} has been deprecated, ${deprecation}`);
  }

  refuse(message: string): never {
    throw new Failure(`error: ${message}\nSee '${this.command} --help' for usage.`);
  }
}

export const parseFlags = (command: string, words: readonly string[], version?: string): Flags =>
  readWords(new Flags(`kubectl ${command}`.trimEnd(), flagsOf(command, version)), words);

/** Reads what was typed after a command, as spf13/pflag does. */
export function readWords(flags: Flags, words: readonly string[]): Flags {
  const { known } = flags;
  for (let at = 0; at < words.length; at++) {
    const word = words[at] as string;
    if (word === '--') {
      flags.dash = flags.args.length;
      flags.args.push(...words.slice(at + 1));
      break;
    }
    if (word === '-' || !word.startsWith('-')) {
      flags.args.push(word);
      continue;
    }
    const next = (): string | undefined => words[++at];
    if (word.startsWith('--')) long(flags, known, word, next);
    else short(flags, known, word, next);
  }
  return flags;
}

function long(flags: Flags, known: readonly Flag[], word: string, next: () => string | undefined): void {
  const [, name = '', value] = /^--([^=]*)(?:=(.*))?$/s.exec(word) ?? [];
  if (name === '') flags.refuse(`bad flag syntax: ${word}`);
  const flag = known.find((candidate) => candidate.name === name);
  if (flag === undefined) flags.refuse(`unknown flag: --${name}`);
  const given = value ?? withoutValue(flag) ?? next();
  if (given === undefined) flags.refuse(`flag needs an argument: --${name}`);
  flags.give(flag, given, flag.short === '' ? `--${name}` : `-${flag.short}, --${name}`);
}

/** `-it`, `-n dev`, `-ndev`, `-n=dev`. */
function short(flags: Flags, known: readonly Flag[], word: string, next: () => string | undefined): void {
  for (let rest = word.slice(1); rest !== ''; ) {
    const letter = rest.charAt(0);
    const flag = known.find((candidate) => candidate.short === letter);
    if (flag === undefined) flags.refuse(`unknown shorthand flag: '${letter}' in -${rest}`);
    if (flag.isShorthandDeprecated)
      flags.remarks.push(`Flag shorthand -${letter} has been deprecated, ${flag.deprecation}`);
    const as = `-${letter}, --${flag.name}`;
    if (rest.charAt(1) === '=') {
      flags.give(flag, rest.slice(2), as);
      return;
    }
    const standing = withoutValue(flag);
    if (standing !== undefined) {
      flags.give(flag, standing, as);
      rest = rest.slice(1);
      continue;
    }
    const value = rest.length > 1 ? rest.slice(1) : next();
    if (value === undefined) flags.refuse(`flag needs an argument: '${letter}' in -${rest}`);
    flags.give(flag, value, as);
    return;
  }
}

const withoutValue = ({ type, bare }: Flag): string | undefined => (type === 'b' ? 'true' : bare);

/** The flags of a command and those of every command, as `--help` names them. */
export function flagsOf(command: string, version: string | undefined): readonly Flag[] {
  const own = (COMMANDS[command] ?? '').replace(/@\w+/g, (group) => GROUPS[group] ?? '');
  return [...(own === '' ? [] : readFlags(own, command, version)), ...readFlags(GLOBAL, '', version)];
}

function readFlags(entries: string, command: string, version: string | undefined): Iterable<Flag> {
  const first = entries.split(' ').map((text) => readFlag(text, WITHOUT_VALUE, DEPRECATED));
  const later = LATER_FLAGS.filter(([feature, owner]) => owner === command && hasFeature(version, feature)).map(
    ([, , text, deprecation]) => ({
      ...readFlag(text, {}, {}),
      deprecation,
      isShorthandDeprecated: deprecation !== undefined,
    }),
  );
  return new Map([...first, ...later].map((flag) => [flag.name, flag])).values();
}

type ByFlag = Readonly<Record<string, string>>;

/** An entry of a table of flags, such as `output/o:s=table`. */
export function readFlag(text: string, bare: ByFlag, deprecated: ByFlag): Flag {
  const [, name = '', short = '', type = 'b', fallback = ''] =
    /^([\w-]+)(?:\/(\w))?(?::([slid]))?(?:=(.*))?$/.exec(text) ?? [];
  return { name, short, type: type as Type, fallback, bare: bare[name], deprecation: deprecated[name] };
}

const TRUE = new Set(['1', 't', 'T', 'TRUE', 'true', 'True']);
const BOOLEANS = new Set([...TRUE, '0', 'f', 'F', 'FALSE', 'false', 'False']);

/** Go's error for a value that does not fit its flag's type. */
function problemOf(type: Type, value: string): string | undefined {
  const quoted = JSON.stringify(value);
  if (type === 'b' && !BOOLEANS.has(value)) return `strconv.ParseBool: parsing ${quoted}: invalid syntax`;
  if (type === 'i' && !/^[-+]?\d+$/.test(value)) return `strconv.ParseInt: parsing ${quoted}: invalid syntax`;
  if (type === 'd' && durationMs(value) === undefined)
    return /^[-+]?[\d.]+$/.test(value)
      ? `time: missing unit in duration ${quoted}`
      : `time: invalid duration ${quoted}`;
  return undefined;
}
