import { addWork } from '../../../model/work.ts';
import { bulk, firstBytes, sizeOf } from './bulk.ts';
import { type Content, type Disk, HAS_LINKS, putFile, removeTree } from './disk.ts';
import { absolute } from './paths.ts';

/** The files as a process sees them, on the laptop, on a node or in a container. Paths are absolute. Symbolic links are followed, except by `remove` and `readLink`. */
export interface FileSystem {
  /** Undefined if there is no such file. */
  readFile(path: string): string | undefined;
  /** The same, for who needs only to know whether the file is there, or its size. */
  peekFile(path: string): string | undefined;
  /** Writes or appends; false if there is no such directory, no permission or no space. */
  writeFile(path: string, text: string, append: boolean): boolean;
  /** Removes a file or a directory with all in it; false if there was none, or it has to stay. */
  remove(path: string): boolean;
  /** The names in a directory; undefined if the path is not a directory. */
  list(path: string): readonly string[] | undefined;
  /** With those above it. */
  makeDirectory(path: string): void;
  /** Where a symbolic link points; undefined if the path is not a link. */
  readLink(path: string): string | undefined;
  /** False if the path is taken, or cannot be written. */
  makeLink(path: string, target: string): boolean;
  /** The path without any symbolic link. */
  realPath(path: string): string;
  stat(path: string): Stat;
  /** Changes the permissions or the owner, or says why not. */
  change(path: string, to: Partial<Stat>): string | undefined;
  /** Why a path cannot be written, unless its directory is missing. */
  refusal(path: string): string | undefined;
  /** Whether the permissions let the user read it. */
  isReadable(path: string): boolean;
  /** Whether it is a file of an image or a node of which the model knows only the name. */
  isPlaceholder(path: string): boolean;
  /** Whether a path that the model does not know may be there all the same. */
  mayHave(path: string): boolean;
}

export interface Stat {
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  /** When it was written. */
  readonly at: number;
}

export interface User {
  readonly uid: number;
  readonly gid: number;
  readonly groups: readonly number[];
  /** It is the user of an image that is not described. */
  readonly isAssumed?: boolean;
}

export const ROOT: User = { uid: 0, gid: 0, groups: [] };

/** Where a path lies on the disk, and what holds there until something is written. */
export interface DiskLocation {
  readonly key: string;
  /** What the image, the operating system or the kubelet has put there. */
  given(): Content | undefined;
  /** It is a symbolic link of an image or of the kubelet. For the kubelet's, `given` and `usual` describe the target. */
  link?(): string | undefined;
  /** Where that differs from root's 0644 or 0755. */
  usual?(isDirectory: boolean): Partial<Stat> | undefined;
  readonly isReadOnly?: boolean;
  /** The kubelet has written it, so an empty file is really empty. */
  readonly isExact?: boolean;
  /** The root, or a mount point. */
  readonly isTop: boolean;
  /** Bytes that can still be written. */
  room?(): number;
  /** Called with the size that a file is about to gain. */
  grows?(bytes: number): void;
  /** Called when the file has been written or removed. */
  changed?(): void;
}

/** What makes one file system differ from another. */
export interface Layout {
  readonly disk: Disk;
  readonly user: User;
  /** Permissions hold this user back; root and the owner of the laptop may do anything. */
  readonly isRestricted?: boolean;
  /** There are symbolic links among the given files. */
  readonly hasLinks?: boolean | undefined;
  readonly now: number;
  place(path: string): DiskLocation;
  /** Asked only for a path that is not known. */
  mayHave?(path: string): boolean;
  /** Whether a directory that is not known is made when something is written into it. */
  makesDirectory?(path: string): boolean;
}

/** Characters of a file that are kept while it is appended to: a log that only grows keeps its end, and its size. */
const APPENDED_MAX = 262_144;
const READ = 4;
const WRITE = 2;
const SET_GROUP = 0o2000;
const TEMPORARY = /^(\/var)?\/tmp$|^\/dev\/shm$/;

const LINKS_MAX = 40;
/** Where a circle of links leads: nothing is there, and nothing can be made. */
const NOWHERE = '/dev/null/loop';

export const above = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';

export function fileSystem(layout: Layout): FileSystem {
  const { disk, user, now, place } = layout;

  function linkAt(path: string): string | undefined {
    const here = place(path);
    return disk.has(here.key) ? disk.get(here.key)?.link : here.link?.();
  }

  function realPath(path: string, links = 0): string {
    let directory = '';
    for (const name of path.split('/').filter(Boolean)) {
      const next = `${directory}/${name}`;
      const target = linkAt(next);
      if (target === undefined) directory = next;
      else
        return links < LINKS_MAX ? realPath(absolute(directory, target + path.slice(next.length)), links + 1) : NOWHERE;
    }
    return directory || '/';
  }

  const hasLinks = (): boolean => layout.hasLinks || disk.has(HAS_LINKS);
  const followed = (path: string): string => (hasLinks() ? realPath(path) : path);
  /** The directory is resolved, and the last name is not. */
  const entryOf = (path: string): string =>
    hasLinks() ? absolute(realPath(above(path)), path.slice(path.lastIndexOf('/') + 1)) : path;
  const following =
    <Rest extends unknown[], Result>(run: (path: string, ...rest: Rest) => Result) =>
    (path: string, ...rest: Rest): Result =>
      run(followed(path), ...rest);

  function makeLink(path: string, link: string): boolean {
    if (has(path) || !writeFile(path, '', false)) return false;
    putFile(disk, place(path).key, { ...newIn(path, 0o777, false), link });
    return true;
  }

  function readFile(path: string): string | undefined {
    const here = place(path);
    const written = disk.get(here.key);
    addWork('io', written?.text?.length ?? 0);
    if (written) return written.text;
    const given = here.given();
    return typeof given === 'string' ? given : undefined;
  }

  function list(path: string): string[] | undefined {
    const here = place(path);
    const row = disk.get(here.key);
    const given = here.given();
    if (row ? row.isRemoved || row.link || row.text !== undefined : typeof given !== 'object') return undefined;
    const written = [...disk.keysBy('directory', here.key)].map((key) => key.slice(here.key.length + 1));
    const names = new Set([...(typeof given === 'object' ? given : []), ...written]);
    return [...names].filter((name) => !disk.get(`${here.key}/${name}`)?.isRemoved).sort();
  }

  function has(path: string): boolean {
    const here = place(path);
    const row = disk.get(here.key);
    return row ? !row.isRemoved : here.given() !== undefined;
  }

  const mayHave = (path: string): boolean =>
    !disk.has(place(path).key) && !has(path) && layout.mayHave?.(path) === true;

  function stat(path: string): Stat {
    const here = place(path);
    const isDirectory = has(path) && readFile(path) === undefined;
    const usual = {
      mode: TEMPORARY.test(path) ? 0o1777 : isDirectory ? 0o755 : 0o644,
      uid: 0,
      gid: 0,
      ...here.usual?.(isDirectory),
    };
    // What a program that nobody has described may have written is fresh.
    const {
      mode = usual.mode,
      uid = usual.uid,
      gid = usual.gid,
      at = has(path) ? (usual.at ?? 0) : now,
    } = disk.get(here.key) ?? {};
    return { mode, uid, gid, at };
  }

  function allows(path: string, access: number): boolean {
    if (!layout.isRestricted) return true;
    const { mode, uid, gid } = stat(path);
    return ((mode >> (uid === user.uid ? 6 : gid === user.gid || user.groups.includes(gid) ? 3 : 0)) & access) !== 0;
  }

  /** A file is written by its own permissions; it is made or removed by those of its directory. */
  function denial(path: string, byDirectory = !has(path)): string | undefined {
    if (place(path).isReadOnly) return 'Read-only file system';
    if (!layout.isRestricted) return undefined;
    let deciding = byDirectory ? above(path) : path;
    while (deciding !== '/' && !has(deciding)) deciding = above(deciding);
    return allows(deciding, WRITE) ? undefined : 'Permission denied';
  }

  /** A new entry belongs to its maker, and to the group of a directory that passes its own on. */
  function newIn(path: string, mode: number, isDirectory: boolean): Stat {
    const parent = stat(above(path));
    const passed = parent.mode & SET_GROUP;
    return { mode: isDirectory ? mode | passed : mode, uid: user.uid, gid: passed ? parent.gid : user.gid, at: now };
  }

  function makeDirectory(path: string): void {
    if (path === '/' || has(path) || denial(path)) return;
    makeDirectory(above(path));
    if (readFile(above(path)) === undefined) putFile(disk, place(path).key, newIn(path, 0o755, true));
  }

  function writeFile(path: string, text: string, append: boolean): boolean {
    const here = place(path);
    const before = readFile(path);
    if (denial(path) || (before === undefined && has(path))) return false;
    if (mayHave(above(path)) || layout.makesDirectory?.(above(path))) makeDirectory(above(path));
    if (!has(above(path)) || readFile(above(path)) !== undefined) return false;
    const had = disk.get(here.key)?.bytes ?? 0;
    const [start, kept] = append ? [before ?? '', had] : ['', 0];
    const bytes = sizeOf(text);
    const room = (here.room?.() ?? Infinity) + had - kept;
    const all = start + (bytes > room ? firstBytes(text, room) : text);
    const size = kept + Math.min(bytes, room);
    here.grows?.(size - had);
    const isCut = start.length > APPENDED_MAX && here.room !== undefined;
    const stored = isCut ? bulk(sizeOf(all.slice(0, -APPENDED_MAX / 2))) + all.slice(-APPENDED_MAX / 2) : all;
    const owner = before === undefined ? newIn(path, 0o644, false) : stat(path);
    putFile(disk, here.key, { ...owner, text: stored, bytes: size, at: now });
    here.changed?.();
    return bytes <= room;
  }

  function remove(path: string): boolean {
    const here = place(path);
    if (here.isReadOnly || !(has(path) || mayHave(path))) return false;
    const isEmptied = (list(path) ?? []).map((name) => remove(`${path.replace(/\/$/, '')}/${name}`)).every(Boolean);
    if (here.isTop || !isEmptied || denial(path, true)) return false;
    removeTree(disk, here.key);
    if (has(path) || mayHave(path)) putFile(disk, here.key, { isRemoved: true });
    here.changed?.();
    return true;
  }

  function change(path: string, to: Partial<Stat>): string | undefined {
    const here = place(path);
    const before = stat(path);
    if (here.isReadOnly) return 'Read-only file system';
    const givesAway =
      (to.uid ?? user.uid) !== user.uid || ![before.gid, user.gid, ...user.groups].includes(to.gid ?? user.gid);
    if (layout.isRestricted && (before.uid !== user.uid || givesAway)) return 'Operation not permitted';
    const text = readFile(path);
    putFile(disk, here.key, { ...disk.get(here.key), ...before, ...to, ...(text !== undefined && { text }) });
    return undefined;
  }

  return {
    readFile: following(readFile),
    peekFile: following(readFile),
    writeFile: following(writeFile),
    list: following(list),
    stat: following(stat),
    makeDirectory: following(makeDirectory),
    change: following(change),
    mayHave: following(mayHave),
    remove: (path) => remove(entryOf(path)),
    readLink: (path) => linkAt(entryOf(path)),
    makeLink: (path, target) => makeLink(entryOf(path), target),
    realPath: (path) => realPath(path),
    refusal: following((path) => denial(path) ?? (place(path).room?.() === 0 ? 'No space left on device' : undefined)),
    isPlaceholder: following(
      (path) => !place(path).isExact && place(path).given() === '' && !disk.has(place(path).key),
    ),
    isReadable: following((path) => allows(path, READ)),
  };
}

/** Writes files, and the directories that they need. */
export function install(files: FileSystem, texts: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(texts)) {
    files.makeDirectory(above(path));
    files.writeFile(path, text, false);
  }
}
