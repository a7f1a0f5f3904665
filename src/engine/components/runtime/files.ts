import { bulk, firstBytes, sizeOf } from '../../programs/shell/bulk.ts';
import { OutOfMemory } from '../../programs/shell/failure.ts';
import { baseName } from '../../programs/shell/tools/io.ts';
import type { Mount } from '../cri/messages.ts';
import { canHave, treeOf } from './image-content.ts';
import { imageNamed } from './images.ts';
import { bytesBelow, freeDiskBytes, layerOf, putFile, removeTree } from './node-files.ts';
import { programsOf } from './processes.ts';
import type { Container, ContainerdState } from './state.ts';
import { systemFile } from './system-files.ts';

/** Characters of one file that are kept; a log that only grows keeps its end, and its size. */
const FILE_MAX = 65_536;
const SHARED_MEMORY_BYTES = 64 * 1_048_576;

const above = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';
/** /var/run is a link to /run. */
const resolved = (path: string): string => path.replace(/^\/?(var\/(?=run(\/|$)))?/, '/').replace(/(?<=.)\/$/, '');

/** Where a path of a container lies on the node: in the mount with the longest fitting path, or in its own layer. */
interface Place {
  readonly key: string;
  readonly mount: Mount | undefined;
  /** Below the mount, without a slash in front. */
  readonly rest: string;
}

/** The files as a process in a container sees them: its image, what was written over that, and its mounts. */
export class Files {
  constructor(
    private readonly state: ContainerdState,
    private readonly container: Container,
    private readonly wallNow = 0,
  ) {}

  /** Undefined if there is no such file. */
  readonly read = (path: string): string | undefined => {
    const { key, mount, rest } = this.place(path);
    const written = this.state.files.get(key);
    if (written) return written.text;
    const given = mount
      ? this.given(mount)[rest]
      : (systemFile(this.state, this.container, path) ?? this.ofImage(path));
    return typeof given === 'string' ? given : undefined;
  };

  /** Names in a directory; undefined if it is none. */
  readonly list = (path: string): string[] | undefined => {
    const { files } = this.state;
    const { key, mount, rest } = this.place(path);
    if (files.get(key)?.isRemoved || this.read(path) !== undefined) return undefined;
    const { mounts, workingDir } = this.container.config;
    const below = (prefix: string, paths: readonly string[]): string[] =>
      paths.flatMap((one) => (one.startsWith(prefix) ? one.slice(prefix.length).split('/', 1) : []));
    const inImage = mount ? undefined : this.ofImage(resolved(path));
    const names = new Set([
      ...(mount ? below(rest && `${rest}/`, Object.keys(this.given(mount))) : (inImage ?? [])),
      ...below(resolved(path).replace(/\/?$/, '/'), [
        ...mounts.map(({ containerPath }) => resolved(containerPath)),
        `${workingDir}/`,
      ]),
      ...[...files.keysBy('directory', key)].map(baseName),
    ]);
    const isThere = names.size > 0 || inImage !== undefined || files.has(key) || rest === '';
    return isThere ? [...names].filter((name) => name !== '' && !files.get(`${key}/${name}`)?.isRemoved) : undefined;
  };

  /** Writes or appends; false if there is no such directory, no permission or no space. */
  readonly write = (path: string, text: string, append: boolean): boolean => {
    const { key, mount } = this.place(path);
    const before = this.read(path);
    if (this.denial(path) || (before === undefined && !this.makeRoomFor(path))) return false;
    const wanted = append ? (before ?? '') + text : text;
    const [bytes, had] = [sizeOf(text), this.state.files.get(key)?.bytes ?? 0];
    const room = this.room(mount) + (append ? 0 : had);
    const all = bytes > room ? firstBytes(wanted, room + (append ? had : 0)) : wanted;
    const kept = all.length > FILE_MAX ? bulk(sizeOf(all.slice(0, -FILE_MAX / 2))) + all.slice(-FILE_MAX / 2) : all;
    const size = Math.min(bytes, room) + (append ? had : 0);
    const limit = this.container.config.linux.memoryLimitBytes;
    if (mount?.memoryBytes && limit > 0 && bytesBelow(this.state, mount.hostPath) - had + size >= limit)
      throw new OutOfMemory();
    const mode = this.state.files.get(key)?.mode;
    putFile(this.state, key, { text: kept, bytes: size, at: this.wallNow, ...(mode !== undefined && { mode }) });
    return bytes <= room;
  };

  /** Removes a file or a directory with all in it; false if there was none, or it has to stay. */
  readonly remove = (path: string): boolean => {
    const { key, rest } = this.place(path);
    if (this.denial(path) || !(this.has(path) || this.mayHave(path))) return false;
    for (const name of this.list(path) ?? []) this.remove(`${path.replace(/\/$/, '')}/${name}`);
    if (rest === '') return false;
    if (this.ofImage(path) === undefined) removeTree(this.state, key);
    if (this.has(path) || this.mayHave(path)) putFile(this.state, key, { isRemoved: true });
    return true;
  };

  /** With those above it. */
  readonly makeDirectory = (path: string): void => {
    const { key, rest } = this.place(path);
    if (rest === '' || this.read(path) !== undefined || (this.denial(path) && !this.list(path))) return;
    this.makeDirectory(above(path));
    if (this.state.files.get(key)?.isRemoved ?? !this.state.files.has(key))
      putFile(this.state, key, { at: this.wallNow });
  };

  /** Why a path cannot be written, unless its directory is missing. */
  readonly refusal = (path: string): string | undefined =>
    this.denial(path) ?? (this.room(this.place(path).mount) === 0 ? 'No space left on device' : undefined);

  readonly modeOf = (path: string): number | undefined => {
    const { key, mount, rest } = this.place(path);
    const own = this.state.files.get(key)?.mode;
    return own ?? (this.read(path) === undefined ? undefined : (mount?.modes?.[rest] ?? 0o644));
  };

  readonly setMode = (path: string, mode: number): string | undefined => {
    const { key } = this.place(path);
    const row = this.state.files.get(key);
    if (row && !this.denial(path)) putFile(this.state, key, { ...row, mode });
    return this.denial(path);
  };

  /** What a program that nobody has described may have written is fresh. */
  readonly writtenAt = (path: string): number =>
    this.state.files.get(this.place(path).key)?.at ?? (this.has(path) ? this.container.createdAt : this.wallNow);

  /** Whether a path that is not known may be there: in an image, or from a program, that nobody has described. */
  readonly mayHave = (path: string): boolean => {
    const { state, container } = this;
    const { key, mount } = this.place(path);
    if (mount?.files || state.files.has(key) || this.has(path) || /^\/(var\/)?run\/secrets\//.test(path)) return false;
    const hasUnknown = (one: Container): boolean => programsOf(one).some(({ program }) => program.isUnknown);
    if (mount) {
      const sharers = state.containers
        .by('sandbox', container.podSandboxId)
        .filter(({ config }) => config.mounts.some(({ hostPath }) => hostPath === mount.hostPath));
      return sharers.some(
        (one) =>
          hasUnknown(one) ||
          (one.state === 'EXITED' && one.config.name !== container.config.name && !imageNamed(one.config.image).known),
      );
    }
    const image = imageNamed(container.config.image);
    if (hasUnknown(container) || /^\/(proc|sys|etc\/ssl|lib|usr\/lib|usr\/src|usr\/share\/zoneinfo)\//.test(path))
      return true;
    return image.known ? /^[/a-z]*bin\//.test(path) && canHave(image, path) : !path.startsWith('/tmp/');
  };

  private has(path: string): boolean {
    return this.read(path) !== undefined || this.list(path) !== undefined;
  }

  private makeRoomFor(path: string): boolean {
    const directory = above(path);
    const isOpen = imageNamed(this.container.config.image).system === undefined;
    if (this.list(path) || !(this.list(directory) || this.mayHave(directory) || (isOpen && !this.place(path).mount)))
      return false;
    this.makeDirectory(directory);
    return true;
  }

  private denial(path: string): string | undefined {
    const { mount } = this.place(path);
    const { security, image, terminationMessagePath } = this.container.config;
    if (!mount && (path.startsWith('/dev/') || path === terminationMessagePath)) return undefined;
    if (mount ? mount.readonly || mount.files : security?.isReadOnly) return 'Read-only file system';
    const isRoots =
      !mount && imageNamed(image).system !== undefined && !/^(\/var)?\/tmp(\/|$)|^\/(home|data|var\/lib)\//.test(path);
    return isRoots && security?.uid ? 'Permission denied' : undefined;
  }

  private room(mount: Mount | undefined): number {
    return mount?.memoryBytes
      ? Math.max(0, mount.memoryBytes - bytesBelow(this.state, mount.hostPath))
      : freeDiskBytes(this.state);
  }

  private given({ hostPath }: Mount): Readonly<Record<string, string>> {
    return this.state.volumes.get(hostPath) ?? {};
  }

  private ofImage(path: string): string | readonly string[] | undefined {
    return treeOf(imageNamed(this.container.config.image)).get(path);
  }

  private place(given: string): Place {
    const { id, config, podUid } = this.container;
    const path = resolved(given);
    let mount: Mount | undefined;
    let length = 0;
    for (const one of path.startsWith('/dev/shm') ? [...config.mounts, sharedMemory(podUid)] : config.mounts) {
      const at = resolved(one.containerPath);
      if (at.length > length && path.startsWith(at) && (path[at.length] ?? '/') === '/')
        [mount, length] = [one, at.length];
    }
    const rest = path.slice(length + 1);
    return { key: (mount?.hostPath.replace(/\/$/, '') ?? layerOf(id)) + (rest && `/${rest}`), mount, rest };
  }
}

const sharedMemory = (podUid: string): Mount => ({
  containerPath: '/dev/shm',
  hostPath: `/var/lib/kubelet/pods/${podUid}/shm`,
  readonly: false,
  memoryBytes: SHARED_MEMORY_BYTES,
});
