/** A project's package.json, and npm's errors about it. Source: npm/cli lib/utils/error-message.js */
import { parseJson } from '../../../api/json.ts';
import { above } from '../../../os/shell/file-system.ts';
import { absolute } from '../../../os/shell/paths.ts';
import type { Io } from '../../../os/shell/world.ts';
import { isUnknownFile, UnknownProject } from '../unknown-files.ts';

export type Names = Readonly<Record<string, string>>;

export interface Manifest {
  readonly name?: string;
  readonly version?: string;
  readonly main?: string;
  readonly scripts?: Names;
  readonly dependencies?: Names;
  readonly devDependencies?: Names;
  readonly optionalDependencies?: Names;
}

export interface Project {
  readonly directory: string;
  readonly manifest: Manifest;
}

/** Ends a package manager. Each of its lines gets that program's prefix. */
export class NpmError extends Error {
  constructor(
    readonly lines: readonly string[],
    readonly exitCode = 1,
  ) {
    super(lines.join('\n'));
  }
}

/** A directory and those above it. */
export const upFrom = (directory: string): string[] =>
  directory === '/' ? ['/'] : [directory, ...upFrom(above(directory))];

/** The nearest directory that has a package.json, or else the current one. */
export const projectDirectory = ({ cwd, world }: Io): string =>
  upFrom(cwd).find((one) => world.peekFile(absolute(one, 'package.json')) !== undefined) ?? cwd;

export function readProject(io: Io, directory: string): Project {
  const path = absolute(directory, 'package.json');
  const text = io.world.readFile(path);
  if (text === undefined && isUnknownFile(io, path)) throw new UnknownProject();
  if (text === undefined)
    throw new NpmError(
      [
        'code ENOENT',
        'syscall open',
        `path ${path}`,
        'errno -2',
        `enoent Could not read package.json: Error: ENOENT: no such file or directory, open '${path}'`,
        'enoent This is related to npm not being able to find a file.',
        'enoent',
      ],
      254,
    );
  const read = parseJson(text.replace(BOM, ''));
  if ('error' in read)
    throw new NpmError([
      'code EJSONPARSE',
      `JSON.parse Invalid package.json: JSONParseError: ${read.error}`,
      'JSON.parse Failed to parse JSON data.',
      'JSON.parse Note: package.json must be actual JSON, not just JavaScript.',
    ]);
  return { directory, manifest: objectIn(read.value) };
}

const BOM = /^\ufeff/;

const objectIn = (value: unknown): object => (typeof value === 'object' && value !== null ? value : {});

/** An empty object for a file that is missing or broken. */
export function readJson(io: Io, path: string): Readonly<Record<string, unknown>> {
  const read = parseJson((io.world.readFile(path) ?? '').replace(BOM, ''));
  return ('value' in read ? objectIn(read.value) : {}) as Record<string, unknown>;
}

/** Those entries of a section of package.json whose values are text. */
export const namesIn = (section: unknown): Names =>
  Object.fromEntries(Object.entries(objectIn(section)).filter(([, value]) => typeof value === 'string'));

export function writeJson({ world }: Io, path: string, value: object): void {
  const isNewDirectory = world.list(above(path)) === undefined;
  world.makeDirectory(above(path));
  if (world.writeFile(path, `${JSON.stringify(value, null, 2)}\n`, false)) return;
  const [code, errno, words] =
    world.refusal(path) === 'Read-only file system'
      ? ['EROFS', 30, 'read-only file system']
      : ['EACCES', 13, 'permission denied'];
  const syscall = isNewDirectory ? 'mkdir' : 'open';
  const refused = upFrom(path).findLast((one) => one === path || world.list(one) === undefined);
  throw new NpmError(
    [
      `code ${code}`,
      `syscall ${syscall}`,
      `path ${refused}`,
      `errno -${errno}`,
      `Error: ${code}: ${words}, ${syscall} '${refused}'`,
    ],
    256 - errno,
  );
}

/** Whether a package is installed whose programs are in `$PATH`, as they are in a script of package.json. */
export const hasPackage = (io: Io, name: string): boolean =>
  (io.get('PATH') ?? '')
    .split(':')
    .some((one) => one.endsWith('/.bin') && io.world.list(io.path(`${above(one)}/${name}`)) !== undefined);

/** The file that a project begins with. */
export function mainOf(io: Io): string {
  const { main } = readJson(io, io.path('package.json'));
  return typeof main === 'string' ? main : 'index.js';
}
