import { onceForEach } from '../../../model/once-for-each.ts';
import { extended } from '../../api/share.ts';
import { part } from '../../kernel/parts.ts';
import type { ContainerStatus, Mount } from '../../os/cri/messages.ts';
import { NETFILTER } from '../../os/network/conntrack.ts';
import type { Content } from '../../os/shell/disk.ts';
import { type DiskLocation, type FileSystem, fileSystem, type User } from '../../os/shell/file-system.ts';
import { canHave, imageTree } from './image-content.ts';
import { imageFor, imageNamed } from './images.ts';
import { freeDiskBytes, layerOf } from './node-files.ts';
import { processTable, uidOf } from './process-table.ts';
import { programsOf } from './processes.ts';
import type { Container, ContainerdState } from './state.ts';
import { systemFile } from './system-files.ts';
import { KUBELET, namesBelow, placeInVolume, resolved } from './volumes.ts';

const SHARED_MEMORY_BYTES = 64 * 1_048_576;
/** Where a described image lets its user write. */
const WRITABLE = /^\/(home|data|var\/lib)(\/|$)/;

export function userOf(container: Container): User {
  const { security } = container.config;
  const { accounts, known, memberships, layers } = imageFor(container.config);
  const uid = uidOf(container);
  const groups = security?.groups ?? [];
  return {
    uid,
    gid:
      security?.gid ??
      (security?.uid === undefined ? layers?.gid : undefined) ??
      (Object.values(accounts).includes(uid) ? uid : 0),
    groups: memberships?.[uid] && !security?.ignoresImageGroups ? [...memberships[uid], ...groups] : groups,
    isAssumed: !known && security?.uid === undefined,
  };
}

/** For the container's status, where its image has a say in who its user is. */
export function reportedUser(container: Container): Pick<ContainerStatus, 'runsAs'> | undefined {
  if (!container.config.security && imageFor(container.config).user === undefined) return undefined;
  const { uid, gid, groups, isAssumed } = userOf(container);
  if (uid === 0 || isAssumed) return undefined;
  return { runsAs: { gid, supplementalGroups: [...new Set([gid, ...groups])], uid } };
}

/** The files as a process in a container sees them: its image, what was written over that, and its mounts. */
export function filesOf(
  state: ContainerdState,
  container: Container,
  now = 0,
  looksAt?: (path: string) => void,
): FileSystem {
  const { security, built } = container.config;
  const layers = built && imageFor(container.config).layers;
  const user = userOf(container);
  return fileSystem({
    disk: state.files,
    user,
    isRestricted: Boolean(layers ? user.uid : security?.uid),
    hasLinks: layers?.hasLinks,
    now,
    place: (path) => {
      looksAt?.(path);
      return placeOf(state, container, resolved(path), now);
    },
    mayHave: (path) => mayHave(state, container, resolved(path)),
    makesDirectory: (path) => imageFor(container.config).system === undefined && !mountAt(container, resolved(path)),
  });
}

/** Whether a path leads into the image, and not to what the kubelet, the kernel or the node has put there. */
export const isFromImage = (container: Container, path: string): boolean =>
  !/^\/(proc|sys|etc\/(host|resolv))/.test(resolved(path)) && mountAt(container, resolved(path)) === undefined;

/** Two containers that have the same key for a path share it. */
export const keyOnDisk = (state: ContainerdState, container: Container, path: string): string =>
  placeOf(state, container, resolved(path), 0).key;

/** The mount with the longest fitting path, and what is left of the path below it. */
function mountAt({ config, podUid }: Container, path: string): { mount: Mount; rest: string } | undefined {
  let mount: Mount | undefined;
  let length = 0;
  for (const one of path.startsWith('/dev/shm') ? [...config.mounts, sharedMemory(podUid)] : config.mounts) {
    const at = resolved(one.containerPath);
    if (at.length > length && path.startsWith(at) && (path[at.length] ?? '/') === '/')
      [mount, length] = [one, at.length];
  }
  return mount && { mount, rest: path.slice(length + 1) };
}

const sharedMemory = (podUid: string): Mount => ({
  containerPath: '/dev/shm',
  hostPath: `${KUBELET}pods/${podUid}/shm`,
  readonly: false,
  memoryBytes: SHARED_MEMORY_BYTES,
});

/** The container whose root `/proc/PID/root` is, and the path there. */
function throughProcess(state: ContainerdState, container: Container, path: string): [Container, string] | undefined {
  if (!path.startsWith('/proc/')) return undefined;
  const [, pid, rest = '/'] = /^\/proc\/(\d+)\/root(\/.*)?$/.exec(path) ?? [];
  const id = pid && processTable(state, container).find((one) => one.pid === Number(pid))?.containerId;
  const other = id && state.containers.get(id);
  return other ? [other, rest] : undefined;
}

/** The paths that exist even if the image lacks them. */
const madeByRuntime = onceForEach(({ mounts, workingDir }: Container['config']): readonly string[] => [
  ...mounts.map((one) => resolved(one.containerPath)),
  `${workingDir}/`,
]);

function placeOf(state: ContainerdState, container: Container, path: string, now: number): DiskLocation {
  const other = throughProcess(state, container, path);
  if (other) return placeOf(state, ...other, now);
  if (path.startsWith('/proc/') && `${path}/`.startsWith(`${NETFILTER}/`))
    return part('procfs').placeOfSetting(state, container, path, now);
  const found = mountAt(container, path);
  const place = found
    ? placeInVolume(state, container, found.mount, found.rest, now)
    : placeInImage(state, container, path, now);
  const given = (): Content | undefined => {
    const isCgroup = found?.mount.hostPath.match(/^\/(sys|$)/);
    const own = (isCgroup && part('procfs').nodeFile(state, place.key, now)) || place.given();
    if (typeof own === 'string') return own;
    const made = namesBelow(path.endsWith('/') ? path : `${path}/`, madeByRuntime(container.config));
    return made.length > 0 ? [...(own ?? []), ...made.filter(Boolean)] : own;
  };
  return extended(place, { given });
}

function placeInImage(state: ContainerdState, container: Container, path: string, now: number): DiskLocation {
  const { security, terminationMessagePath } = container.config;
  const image = imageFor(container.config);
  const { base, layers } = image;
  const row = layers?.rows.get(path);
  const isDevice = /^\/dev(\/|$)/.test(path) || path === terminationMessagePath;
  // An image of nginx that does not run as root gives its user these directories.
  const isHandedOver = (): boolean => Boolean((base ?? image).user) && /^\/(etc|var\/cache)\/nginx\b/.test(path);
  // Nobody knows the owners in an image that is not described, so nothing is refused there.
  // Below the layers of a built image, files are root's unless its base runs as somebody else.
  const isUsers = (): boolean =>
    isDevice ||
    isHandedOver() ||
    (image.system === undefined && (!base || base.user !== undefined)) ||
    WRITABLE.test(path);
  const isProgram = (): boolean => !row && image.known && /^[/a-z]*bin\//.test(path) && canHave(image, path);
  return {
    key: layerOf(container.id) + (path === '/' ? '' : path),
    given: () =>
      systemFile(state, container, path, now) ?? imageTree(image).get(path) ?? (isProgram() ? '' : undefined),
    usual: () => ({
      at: container.createdAt,
      ...(row ?? (isUsers() && { uid: base ? userOf(container).uid : (security?.uid ?? 0) })),
      ...(isProgram() && { mode: 0o755 }),
    }),
    ...(row && { isExact: true, link: () => row.link }),
    isReadOnly: !isDevice && security?.isReadOnly === true && !`${path}/`.startsWith(`${image.volume}/`),
    isTop: path === '/',
    room: () => freeDiskBytes(state),
  };
}

/** Whether a path that is not known may be there: in an image, or from a program, that nobody has described. */
function mayHave(state: ContainerdState, container: Container, path: string): boolean {
  const other = throughProcess(state, container, path);
  if (other) return mayHave(state, ...other);
  const { mount } = mountAt(container, path) ?? {};
  if (mount?.image) return !imageNamed(mount.image).known;
  if (mount?.files || path.startsWith('/run/secrets/')) return false;
  const hasUnknown = (one: Container): boolean => programsOf(one).some(({ program }) => program.isUnknown);
  if (mount) {
    const sharers = state.containers
      .by('sandbox', container.podSandboxId)
      .filter(({ config }) => config.mounts.some(({ hostPath }) => hostPath === mount.hostPath));
    return sharers.some(
      (one) =>
        hasUnknown(one) ||
        (one.state === 'EXITED' && one.config.name !== container.config.name && !imageFor(one.config).known),
    );
  }
  const { layers, hasShell } = imageFor(container.config);
  if (layers?.rows.has(path)) return false;
  // Dockerfiles put their apps into /usr/src, and a base without a shell has nothing outside the system's directories.
  if (layers && (path.startsWith('/usr/src/') || !(hasShell || /^\/(proc|sys|etc|lib|usr)\//.test(path))))
    return hasUnknown(container);
  if (hasUnknown(container) || /^\/(proc|sys|etc\/ssl|lib|usr\/lib|usr\/src|usr\/share\/zoneinfo)\//.test(path))
    return true;
  return !imageFor(container.config).known && !path.startsWith('/tmp/');
}
