/** Finds the file or package that a name stands for. Source: Node's doc/api/modules.md, "All together". */
import { dirname, join, resolve } from 'node:path';
import { ask, system } from '../core/host.ts';
import { lacksPackage } from '../core/output.ts';

interface Manifest {
  readonly main?: string;
  readonly type?: string;
  readonly version?: string;
  readonly exports?: unknown;
  readonly imports?: unknown;
}

/** A file, or a package that Orrery has in one of its scripts. */
export interface Resolved {
  readonly path: string;
  readonly bundled?: { readonly id: string; readonly name: string; readonly subpath: string };
}

export const isFile = (path: string): boolean => system.stat(path)?.isDirectory === false;
export const isPath = (id: string): boolean => /^(\/|\.\.?(\/|$))/.test(id);

export function jsonIn(path: string): unknown {
  try {
    return JSON.parse(system.readFile(path)?.replace(/^\uFEFF/, '') ?? 'null');
  } catch (error) {
    throw error instanceof SyntaxError ? new SyntaxError(`${path}: ${error.message}`) : error;
  }
}

const manifestIn = (directory: string): Manifest | null => jsonIn(join(directory, 'package.json')) as Manifest | null;

export function ancestorsOf(directory: string): string[] {
  return directory === '/' ? ['/'] : [directory, ...ancestorsOf(dirname(directory))];
}

/** The nearest package.json. */
export function scopeOf(directory: string): { readonly directory: string; readonly manifest: Manifest } | undefined {
  for (const one of ancestorsOf(directory)) {
    const manifest = manifestIn(one);
    if (manifest) return { directory: one, manifest };
  }
  return undefined;
}

/** As `require` looks for it: with the usual endings, or as a directory. */
export function fileAt(path: string): string | undefined {
  const withEnding = (base: string): string | undefined => [base, `${base}.js`, `${base}.json`].find(isFile);
  const indexOf = (directory: string): string | undefined => withEnding(join(directory, 'index'));
  const file = withEnding(path);
  if (file !== undefined || system.stat(path) === undefined) return file;
  const main = manifestIn(path)?.main;
  return (main && (withEnding(resolve(path, main)) ?? indexOf(resolve(path, main)))) || indexOf(path);
}

export function resolveName(id: string, directory: string, condition: 'require' | 'import'): Resolved | undefined {
  const found = (path: string | undefined): Resolved | undefined => (path === undefined ? undefined : { path });
  if (isPath(id)) return found(fileAt(resolve(directory, id)));
  if (id.startsWith('#')) {
    const scope = scopeOf(directory);
    return found(scope && mapped(scope.directory, scope.manifest.imports, id, condition));
  }
  const [, name = '', subpath = ''] = /^((?:@[^/]+\/)?[^/]*)(.*)/.exec(id) ?? [];
  const folders = ancestorsOf(directory).map((one) => join(one, 'node_modules'));
  for (const folder of folders) {
    const root = join(folder, name);
    const manifest = manifestIn(root);
    const known = manifest && bundledAs(name, manifest, root, subpath);
    if (known) return subpath === '/package.json' ? { path: root + subpath } : known;
    const path = manifest?.exports ? mapped(root, manifest.exports, `.${subpath}`, condition) : fileAt(root + subpath);
    if (path !== undefined) return { path };
    // Orrery's `npm install` writes nothing but this file.
    if (manifest && system.list(root)?.length === 1) lacksPackage(name);
  }
  for (const bringer of ask<string[]>('bringersOf', name))
    for (const folder of folders) {
      const manifest = manifestIn(join(folder, bringer));
      const known = manifest && bundledAs(bringer, manifest, join(folder, name), subpath);
      if (known?.bundled) return { path: known.path, bundled: { ...known.bundled, name } };
    }
  return undefined;
}

function bundledAs(name: string, { version = '' }: Manifest, root: string, subpath: string): Resolved | undefined {
  const id = ask<{ id: string } | null>('packageFor', name, String(version))?.id;
  return id === undefined ? undefined : { path: root + (subpath || '/index.js'), bundled: { id, name, subpath } };
}

/** Looks a key up in the `exports` or `imports` of a package.json. */
function mapped(root: string, map: unknown, key: string, condition: string): string | undefined {
  const isTable = typeof map === 'object' && map !== null && Object.keys(map).some((one) => /^[.#]/.test(one));
  const targetOf = (value: unknown): string | undefined => {
    if (typeof value !== 'object' || value === null) return typeof value === 'string' ? value : undefined;
    const fitting = Object.entries(value).filter(
      ([name]) => Array.isArray(value) || [condition, 'node', 'default'].includes(name),
    );
    return fitting.map(([, inner]) => targetOf(inner)).find(Boolean);
  };
  for (const [pattern, value] of isTable ? Object.entries(map) : [['.', map] as const]) {
    const [head = '', tail] = pattern.split('*');
    if (tail === undefined ? key !== head : !key.startsWith(head) || !key.endsWith(tail)) continue;
    const target = targetOf(value)?.replaceAll('*', key.slice(head.length, key.length - (tail?.length ?? 0)));
    if (target !== undefined && isFile(join(root, target))) return join(root, target);
  }
  return undefined;
}
