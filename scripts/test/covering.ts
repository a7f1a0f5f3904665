/** Finds the tests that cover a set of files, by following what each file imports or reads. */
import { posix } from 'node:path';

/** A path in quotes, up to its first placeholder or wildcard: an import, a glob, or data that the file reads. */
const PATH = /['"`]((?:\.\.?|src|docs|scripts|e2e|bin|public)\/[^'"`*?$\s]*)([*$]?)/g;
const TYPE_IMPORT = /^(?:import|export) type [^;]*;/gm;

export interface Covering {
  /** The changed tests, the tests beside a changed file, and those that import or read one themselves. */
  readonly near: readonly string[];
  /** The tests that reach a changed file through other files. */
  readonly far: readonly string[];
}

/** `sources` has the text of every file of code, by its path from the root of the repository. */
export function testsCovering(changed: readonly string[], sources: ReadonlyMap<string, string>): Covering {
  const namedBy = new Map<string, string[]>();
  for (const [file, source] of sources)
    for (const path of pathsIn(file, source)) namedBy.set(path, [...(namedBy.get(path) ?? []), file]);

  // Whoever names a folder reads its files, but does not run the code that those import.
  const direct = changed.flatMap((file) => [file, ...foldersOf(file)]).flatMap((path) => namedBy.get(path) ?? []);
  const reached = new Set([...changed, ...direct]);
  for (const file of reached) for (const user of namedBy.get(file) ?? []) reached.add(user);

  const folders = new Set(changed.map((file) => posix.dirname(file)));
  const isNear = (test: string): boolean => direct.includes(test) || folders.has(posix.dirname(test));
  const tests = [...reached].filter((file) => sources.has(file) && /\.(test|spec)\.tsx?$/.test(file)).sort();
  return { near: tests.filter(isNear), far: tests.filter((test) => !isNear(test)) };
}

function pathsIn(file: string, source: string): Set<string> {
  const written = [...source.replace(TYPE_IMPORT, '').matchAll(PATH)].map(([, path = '', wildcard]) =>
    wildcard ? path.slice(0, path.lastIndexOf('/')) : path,
  );
  const resolved = written.map((path) => (path.startsWith('.') ? posix.join(posix.dirname(file), path) : path));
  return new Set(resolved.map((path) => path.replace(/\/$/, '')));
}

function foldersOf(file: string): string[] {
  const names = file.split('/').slice(0, -1);
  return names.map((_, index) => names.slice(0, index + 1).join('/'));
}
