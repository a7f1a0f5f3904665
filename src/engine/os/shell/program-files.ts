/** A program needs its file. Only what somebody has written is looked at, because the files of an image have no content. */
import type { FileRow } from './disk.ts';
import { DEFAULT_PATH } from './state.ts';
import { baseName } from './tools/io.ts';
import type { ProgramFile } from './world.ts';

export interface ProgramPlaces {
  /** What was written over a path, if anything. */
  writtenAt(path: string): FileRow | undefined;
  realPath(path: string): string;
  /** Whether the model knows this program here. */
  isInstalled(name: string): boolean;
  /** Directories of programs beside the usual ones. */
  readonly directories?: readonly string[];
}

const USUAL_DIRECTORIES = DEFAULT_PATH.split(':');

const BINARY_MARK = '\x7fELF';
export const isBinary = (text: string | undefined): boolean => text?.startsWith(BINARY_MARK) === true;
/** The content that a copy of an installed program gets. With a dash before the name, a build has made the program. */
export const binaryText = (name: string): string => `${BINARY_MARK} ${name}\n`;
/** What a build copies in the place of a file whose content it cannot know. */
export const UNKNOWN_FILE = binaryText('-unknown');

const isExecutable = ({ mode = 0o755 }: FileRow): boolean => (mode & 0o111) !== 0;

/** `command` is an absolute path, or a name to search for in `searchPath`. */
export function programFile(places: ProgramPlaces, command: string, searchPath: string): ProgramFile | undefined {
  const name = baseName(command);
  const isPath = command.startsWith('/');
  let isDenied = false;
  for (const path of isPath ? [command] : searchPath.split(':').map((directory) => `${directory}/${name}`)) {
    const target = places.writtenAt(path)?.link ? places.realPath(path) : path;
    const row = places.writtenAt(target);
    if (row?.text?.startsWith(`${BINARY_MARK} -`) && isExecutable(row)) return { is: 'program', name: path };
    if (row?.text && isExecutable(row))
      return isBinary(row.text) ? copyOf(places, row.text.split(/\s/)[1] ?? name, name) : { is: 'script', path };
    if (target !== path && row === undefined)
      return installedFile(places, target) ?? copyOf(places, baseName(target), name);
    isDenied ||= Boolean(row?.text);
  }
  return installedFile(places, command) ?? (isDenied && isPath ? { is: 'denied' } : undefined);
}

/** BusyBox does what its own name says. */
function copyOf(places: ProgramPlaces, original: string, ownName: string): ProgramFile | undefined {
  const name = original === 'busybox' ? ownName : original;
  return places.isInstalled(name) ? { is: 'program', name } : undefined;
}

/** The model does not know in which of its directories an image keeps a program, so they all stand for the same file. */
function installedFile({ writtenAt, directories = [] }: ProgramPlaces, command: string): ProgramFile | undefined {
  const name = baseName(command);
  const usual = [...USUAL_DIRECTORIES, ...directories].map((directory) => `${directory}/${name}`);
  const isUsual = command === name || usual.includes(command);
  for (const path of isUsual ? usual : [command]) {
    const row = writtenAt(path);
    if (row?.isRemoved) return { is: 'missing' };
    // A download that is not executable yet does not hide the installed program, unless it has replaced it.
    const isInstalled =
      row?.text === '' || row?.text === binaryText(name) || (isBinary(row?.text) && path === `/usr/bin/${name}`);
    if (row && isInstalled && !isExecutable(row)) return { is: 'denied' };
  }
  return isUsual && ['/bin', '/usr/bin'].some((path) => writtenAt(path)?.isRemoved) ? { is: 'missing' } : undefined;
}
