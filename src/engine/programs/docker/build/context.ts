/** The build context: a directory of the laptop, without what `.dockerignore` leaves out. */
import { above, type FileSystem } from '../../../os/shell/file-system.ts';
import { absolute } from '../../../os/shell/paths.ts';
import { matchesPattern } from '../../../os/shell/regex.ts';

/** Where COPY takes its files from. Paths begin at its own root. */
export type Source = Pick<FileSystem, 'readFile' | 'list' | 'stat' | 'readLink' | 'mayHave'> & {
  /** Whether an unknown program may have made this file, or files in this directory. */
  mayBeBuilt(path: string): boolean;
};

export interface Rule {
  /** The pattern's parts between its slashes. */
  readonly parts: readonly string[];
  /** It begins with `!`. */
  readonly isException: boolean;
}

/** Source: moby/patternmatcher ignorefile/ignorefile.go */
export const readRules = (text: string): Rule[] =>
  text
    .replace(/^\uFEFF/, '')
    .split('\n')
    .filter((line) => !line.startsWith('#') && line.trim() !== '')
    .map((line) => ({
      parts: partsOf(absolute('/', line.trim().replace(/^!\s*/, ''))),
      isException: line.trim().startsWith('!'),
    }))
    .filter(({ parts }) => parts.length > 0);

export const partsOf = (path: string): string[] => path.split('/').filter(Boolean);

/** The last rule that fits the path, or a directory above it, decides. Source: moby/patternmatcher patternmatcher.go */
export const isIgnored = (rules: readonly Rule[], path: string): boolean =>
  rules.findLast(({ parts }) => fitsBeginning(parts, partsOf(path)))?.isException === false;

function fitsBeginning(parts: readonly string[], names: readonly string[]): boolean {
  // How many names the parts so far can have covered.
  let covered = [0];
  for (const [index, part] of parts.entries()) {
    const isLast = index === parts.length - 1;
    const [least = Infinity] = covered;
    const from = (start: number): number[] => [...names.keys(), names.length].filter((count) => count >= start);
    if (part === '**') covered = from(isLast ? least + 1 : least);
    else
      covered = (part.startsWith('**') ? from(least) : covered)
        .filter((count) => count < names.length && matchesPattern(names[count] as string, part))
        .map((count) => count + 1);
  }
  return covered.length > 0;
}

/** Without a directory the context is empty, as it is for `docker build -`. */
export function contextOf(files: FileSystem, directory: string | undefined, rules: readonly Rule[]): Source {
  const root = directory && files.realPath(directory);
  const hasExceptions = rules.some(({ isException }) => isException);
  /** A link is followed within the context, so nothing else on the laptop can be reached. */
  function inside(path: string, links = 0): string {
    if (path === '/') return path;
    const entry = absolute(inside(above(path), links), partsOf(path).at(-1) as string);
    const target = isIgnored(rules, entry) ? undefined : files.readLink(absolute('/', root + entry));
    if (target === undefined) return entry;
    return links < LINKS_MAX ? inside(absolute(above(entry), target), links + 1) : '/\0';
  }
  const onLaptop = (path: string): string => absolute('/', root + path);
  function isShown(path: string): boolean {
    if (!isIgnored(rules, path)) return true;
    if (!hasExceptions || files.readLink(onLaptop(path)) !== undefined) return false;
    return files.list(onLaptop(path))?.some((name) => isShown(absolute(path, name))) === true;
  }
  const following =
    <T>(read: (path: string) => T | undefined) =>
    (path: string): T | undefined => {
      const real = root && inside(path);
      return real && isShown(real) ? read(real) : undefined;
    };
  return {
    readFile: following((path) => files.readFile(onLaptop(path))),
    list: (path) =>
      root === undefined && path === '/'
        ? []
        : following((real) => files.list(onLaptop(real))?.filter((name) => isShown(absolute(real, name))))(path),
    readLink: (path) =>
      root && path !== '/' && isShown(path)
        ? files.readLink(onLaptop(absolute(inside(above(path)), partsOf(path).at(-1) as string)))
        : undefined,
    // Whoever owns a file on the laptop, root owns it in the image.
    stat: (path) => ({ ...files.stat(onLaptop(inside(path))), uid: 0, gid: 0 }),
    mayHave: () => false,
    mayBeBuilt: () => false,
  };
}

const LINKS_MAX = 8;
