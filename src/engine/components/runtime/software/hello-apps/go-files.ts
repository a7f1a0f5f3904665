/** The files of a Go program, and the binary that `go build` leaves in their place. */

import { isFields } from '../../../../../model/api/unvalidated.ts';
import { parseJson } from '../../../../api/json.ts';
import { Failure } from '../../../../os/shell/failure.ts';
import { above } from '../../../../os/shell/file-system.ts';
import { absolute } from '../../../../os/shell/paths.ts';
import { binaryText } from '../../../../os/shell/program-files.ts';
import { baseName } from '../../../../os/shell/tools/io.ts';
import type { Launch } from '../behaviour.ts';

export interface GoProgram {
  /** The sources of its main package, by their names. */
  readonly files: Readonly<Record<string, string>>;
  /** What the linker's `-X main.NAME=VALUE` has set. */
  readonly variables?: Readonly<Record<string, string>>;
  /** It was linked against the C library of Debian. */
  readonly needsGlibc?: boolean;
}

export const GLIBC_LOADER = '/lib64/ld-linux-x86-64.so.2';

const HEADER = binaryText('-go');

export const asBinary = (program: GoProgram): string => HEADER + JSON.stringify(program);

/** Undefined for any other file, and for one that somebody has damaged. */
export function fromBinary(text: string): GoProgram | undefined {
  const parsed = text.startsWith(HEADER) ? parseJson(text.slice(HEADER.length)) : undefined;
  const value = parsed && 'value' in parsed ? parsed.value : undefined;
  const areTexts = (fields: unknown): boolean =>
    isFields(fields) && Object.values(fields).every((one) => typeof one === 'string');
  return isFields(value) && areTexts(value.files) && areTexts(value.variables ?? {})
    ? (value as unknown as GoProgram)
    : undefined;
}

export type GoPlace = Pick<Launch, 'cwd' | 'env' | 'read' | 'list'>;

/** The options of `go build` and `go run` that take a value. */
const VALUED = /^(o|C|p|ldflags|gcflags|asmflags|tags|installsuffix|mod|modfile|buildmode|pkgdir|overlay)$/;

export function readGoOptions(words: readonly string[]): { options: Map<string, string>; operands: string[] } {
  const options = new Map<string, string>();
  const operands = [...words];
  while (operands[0]?.startsWith('-')) {
    const [name = '', value] = (operands.shift() as string).replace(/^--?/, '').split(/=(.*)/s);
    options.set(name, value ?? (VALUED.test(name) ? (operands.shift() ?? '') : ''));
  }
  return { options, operands };
}

/** The module that a directory belongs to. */
export function moduleAt({ read }: GoPlace, directory: string): { root: string; path: string } | undefined {
  for (let root = directory; ; root = above(root)) {
    const text = read(absolute(root, 'go.mod'));
    if (text !== undefined) return { root, path: /^\s*module\s+"?([^\s"]+)/m.exec(text)?.[1] ?? '' };
    if (root === '/') return undefined;
  }
}

export const NO_MODULE =
  "go: go.mod file not found in current directory or any parent directory; see 'go help modules'";

/**
 * The main package that the operands name, with the name that its binary gets. Throws a `Failure` with the words of `go`.
 * Source: golang/go src/cmd/go/internal/load/pkg.go, modload/init.go
 */
export function mainPackage(
  place: GoPlace,
  operands: readonly string[],
  usesModules: boolean,
): { name: string } & GoProgram {
  const { cwd, read, list } = place;
  const named = operands.filter((word) => word.endsWith('.go'));
  const sources = (paths: readonly string[]): GoProgram['files'] =>
    Object.fromEntries(paths.map((path) => [baseName(path), read(absolute(cwd, path)) ?? '']));
  const missing = named.find((path) => read(absolute(cwd, path)) === undefined);
  if (missing) throw new Failure(`stat ${missing}: no such file or directory`);
  if (named[0]) return { name: baseName(named[0]).slice(0, -3), files: sources(named) };
  const module = moduleAt(place, cwd);
  if (module === undefined && usesModules) throw new Failure(NO_MODULE);
  const wanted = (operands[0] ?? '.').replace(/\/\.\.\.$/, '');
  const inModule =
    module && `${wanted}/`.startsWith(`${module.path}/`) && module.root + wanted.slice(module.path.length);
  const directory = absolute(/^[./]/.test(wanted) ? cwd : '/go/src', inModule || wanted);
  const paths = list(directory).filter((name) => /^[^._].*(?<!_test|_windows|_darwin)\.go$/.test(name));
  if (paths.length === 0) throw new Failure(`no Go files in ${directory}`);
  const name = baseName(directory === module?.root ? module.path.replace(/\/v\d+$/, '') : directory);
  return { name, files: sources(paths.map((path) => absolute(directory, path))) };
}

/** Modules are required since Go 1.16. */
export const usesModules = ({ env }: GoPlace, version = ''): boolean =>
  !/^(off|auto)$/.test(env('GO111MODULE') ?? '') && !/^1\.(\d|1[0-5])(\.|$)/.test(version);
