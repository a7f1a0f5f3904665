/** A command line, taken apart. */
export interface Options {
  readonly words: readonly string[];
  has(...names: string[]): boolean;
  /** The last value of a flag, by any of its names. */
  get(...names: string[]): string | undefined;
  all(...names: string[]): readonly string[];
}

/** Reads flags as getopt does: `-sk`, `-o x`, `-ox`, `--name=x`. `valued` names those that take a value. */
export function readOptions(args: readonly string[], valued: string): Options {
  const takesValue = new Set(valued.split(' '));
  const given: (readonly [string, string])[] = [];
  const words: string[] = [];
  const rest = [...args];
  for (let arg = rest.shift(); arg !== undefined; arg = rest.shift()) {
    const [, name, more] = /^--([^=]+)(?:=(.*))?$/s.exec(arg) ?? /^-([^-])(.+)?$/s.exec(arg) ?? [];
    if (arg === '--') words.push(...rest.splice(0));
    else if (name === undefined) words.push(arg);
    else if (takesValue.has(name)) given.push([name, more ?? rest.shift() ?? '']);
    else {
      given.push([name, '']);
      if (more !== undefined && !arg.startsWith('--')) rest.unshift(`-${more}`);
    }
  }
  const all = (...names: string[]): string[] => given.filter(([name]) => names.includes(name)).map(([, value]) => value);
  return { words, all, has: (...names) => all(...names).length > 0, get: (...names) => all(...names).at(-1) };
}
