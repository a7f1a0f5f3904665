import type { Io } from '../../../os/shell/world.ts';
import { projectDirectory } from './project.ts';

/** The command line of a package manager. */
export interface Invocation {
  /** `npm`, `yarn` or `pnpm`. */
  readonly manager: string;
  /** The command and its operands. */
  readonly words: readonly string[];
  /** By their names without dashes. One without a value has an empty one. */
  readonly flags: ReadonlyMap<string, string>;
  /** Of the project. */
  readonly directory: string;
}

const WITH_VALUE = /^(prefix|cwd|dir|C|omit|include|only|registry|loglevel|cache|location|network-timeout)$/;

export function readInvocation(manager: string, args: readonly string[], io: Io): Invocation {
  const words: string[] = [];
  const flags = new Map<string, string>();
  const left = [...args];
  for (let word = left.shift(); word !== undefined; word = left.shift()) {
    const [, name, value] = /^--?([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    if (word === '--') words.push(...left.splice(0));
    else if (name === undefined) words.push(word);
    else flags.set(name, value ?? (WITH_VALUE.test(name) ? (left.shift() ?? '') : ''));
  }
  const given = flags.get('prefix') ?? flags.get('cwd') ?? flags.get('dir') ?? flags.get('C');
  return { manager, words, flags, directory: given === undefined ? projectDirectory(io) : io.path(given) };
}
