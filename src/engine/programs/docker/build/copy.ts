/** Finds the files that COPY and ADD name, and puts them into an image. Source: moby/buildkit solver/llbsolver/file/backend.go */
import { sha256Base32 } from '../../../kernel/sha256.ts';
import { sizeOf } from '../../../os/shell/bulk.ts';
import type { FileRow } from '../../../os/shell/disk.ts';
import { Failure } from '../../../os/shell/failure.ts';
import { above, type FileSystem } from '../../../os/shell/file-system.ts';
import { absolute } from '../../../os/shell/paths.ts';
import { UNKNOWN_FILE } from '../../../os/shell/program-files.ts';
import { matchesPattern } from '../../../os/shell/regex.ts';
import { unpacked } from '../../../os/shell/tools/archives.ts';
import { baseName } from '../../../os/shell/tools/io.ts';
import { changedMode } from '../../../os/shell/tools/owners.ts';
import { type Owner, ownerOf } from './accounts.ts';
import { BuildError, inQuotes } from './build-error.ts';
import type { BuildContainer } from './container.ts';
import { isIgnored, partsOf, type Rule, type Source } from './context.ts';
import { checkSize } from './limits.ts';

/** A file, or a directory with all in it. */
export interface Item {
  /** Its path in the source. */
  readonly path: string;
  /** By their paths below the item, which itself has the empty path. A directory comes before what is in it. */
  readonly rows: readonly (readonly [path: string, row: FileRow])[];
}

export interface Placing {
  /** An absolute path. With a slash at its end it is a directory in any case. */
  readonly destination: string;
  readonly chown?: string | undefined;
  readonly chmod?: string | undefined;
  readonly keepsParents?: boolean;
}

/** The paths that a source operand stands for. A pattern may match nothing. */
export function pathsMatching(source: Source, operand: string): string[] {
  let paths = ['/'];
  for (const part of partsOf(absolute('/', operand)))
    paths = paths.flatMap((path) => {
      const names = isPattern(part) ? (source.list(path) ?? []).filter((name) => matchesPattern(name, part)) : [part];
      return names.map((name) => absolute(path, name));
    });
  return isPattern(operand) ? paths.filter((path) => exists(source, path)) : paths;
}

export const isPattern = (text: string): boolean => /[*?[]/.test(text);

export const exists = (source: Source, path: string): boolean =>
  (source.list(path) ?? source.readFile(path)) !== undefined;

export function itemAt(source: Source, top: string, excluded: readonly Rule[] = []): Item {
  const rows: [string, FileRow][] = [];
  let characters = 0;
  const visit = (below: string): void => {
    if (isIgnored(excluded, below)) return;
    const path = absolute('/', top + below);
    const link = below === '' ? undefined : source.readLink(path);
    if (link !== undefined) return void rows.push([below, { link, mode: 0o777, uid: 0, gid: 0 }]);
    const { mode, uid, gid } = source.stat(path);
    const text = source.readFile(path);
    characters += text?.length ?? 0;
    checkSize(rows.push([below, { mode, uid, gid, ...(text !== undefined && { text }) }]), characters);
    if (text === undefined) for (const name of source.list(path) ?? []) visit(`${below}/${name}`);
  };
  visit('');
  return { path: top, rows };
}

export const fileItem = (path: string, text: string, mode = 0o644): Item => ({
  path,
  rows: [['', { text, mode, uid: 0, gid: 0 }]],
});

/** Takes the place of a file whose content the model cannot know. It runs as an unknown program does. */
export const standIn = (path: string): Item => fileItem(path, UNKNOWN_FILE, 0o755);
export const isStandIn = ({ rows }: Item): boolean => rows[0]?.[1].text === UNKNOWN_FILE;

/** What is in an archive, or else the item itself. */
export function extracted(item: Item): Item {
  const directory = { mode: 0o755, uid: 0, gid: 0 };
  const rows = unpacked(item.rows[0]?.[1].text ?? '').map(([name, text]): [string, FileRow] => [
    absolute('/', name).replace(/\/$/, ''),
    name.endsWith('/') ? directory : { ...directory, text, mode: 0o644 },
  ]);
  return rows.length === 0 ? item : { ...item, rows: [['', directory], ...rows] };
}

const refOf = (seed: string): string => sha256Base32(seed, 25).toLowerCase();

export const notFound = (path: string, seed: string): string =>
  `failed to calculate checksum of ref ${refOf('builder')}::${refOf(seed)}: ${inQuotes(path)}: not found`;

export function place({ files, put }: BuildContainer, items: readonly Item[], placing: Placing, now: number): void {
  const { destination, chown, chmod, keepsParents } = placing;
  const owner = chown ? ownerOf(files, chown) : {};
  const target = files.realPath(absolute('/', destination));
  for (const { path, rows } of items) {
    const isFile = rows[0]?.[1].text !== undefined;
    const goesInside = isFile && (destination.endsWith('/') || files.list(target) !== undefined);
    const top = keepsParents ? absolute('/', target + path) : goesInside ? absolute(target, baseName(path)) : target;
    for (const [below, row] of rows) {
      const to = absolute('/', top + below);
      const isDirectory = row.text === undefined && row.link === undefined;
      if (isDirectory && (files.readFile(to) ?? UNKNOWN_FILE) !== UNKNOWN_FILE)
        throw new BuildError(`cannot copy to non-directory: ${to}`);
      if (!isDirectory && files.readLink(to) === undefined && files.list(to))
        throw new BuildError(`cannot replace to directory ${to} with file`);
      makeDirectories(files, above(to), owner);
      // The destination keeps its own owner and permissions, and a link to a directory stays one.
      if (isDirectory && files.list(to) && (below === '' || files.readLink(to) !== undefined)) continue;
      const mode = chmod && !row.link ? modeAfter(row.mode ?? 0, chmod) : row.mode;
      const size = row.text !== undefined && { bytes: sizeOf(row.text) };
      put({ [absolute(files.realPath(above(to)), baseName(to))]: { ...row, ...owner, ...size, mode, at: now } });
    }
  }
}

/** Those that are new belong to the owner. */
export function makeDirectories(files: FileSystem, path: string, owner: Owner): void {
  if (files.list(path)) return;
  // It turns out to have stood for a directory.
  if (files.readFile(path) === UNKNOWN_FILE) files.remove(path);
  if (files.readFile(path) !== undefined) throw new BuildError(`mkdir ${path}: not a directory`);
  makeDirectories(files, above(path), owner);
  files.makeDirectory(path);
  files.change(path, owner);
}

function modeAfter(mode: number, setting: string): number {
  try {
    return changedMode(mode, setting);
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    throw new BuildError(`invalid chmod parameter: '${setting}'. it should be octal string and between 0 and 07777`);
  }
}
