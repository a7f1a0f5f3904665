/** Volumes are directories on the laptop's disk. Source: moby/moby daemon/volumes.go, create_unix.go and volume/local */
import { filesOf } from '../../../components/runtime/files.ts';
import { newId } from '../../../components/runtime/ids.ts';
import type { Container } from '../../../components/runtime/state.ts';
import type { Mount } from '../../../os/cri/messages.ts';
import { sizeOf } from '../../../os/shell/bulk.ts';
import { bytesBelow, type Disk, putFile, removeTree } from '../../../os/shell/disk.ts';
import { Failure } from '../../../os/shell/failure.ts';
import type { FileSystem } from '../../../os/shell/file-system.ts';
import { laptopFiles } from '../../laptop/files.ts';
import type { MountSpec } from '../container-spec.ts';
import { containersOf, type Daemon, type Handler } from './state.ts';

export const VOLUMES = '/var/lib/docker/volumes';

export const dataOf = (volume: string): string => `${VOLUMES}/${volume}/_data`;
/** Where a container's earlier logs and its tmpfs mounts lie. */
export const homeOf = (containerId: string): string => `/var/lib/docker/containers/${containerId}`;
export const isAnonymous = (volume: string): boolean => /^[0-9a-f]{64}$/.test(volume);

export const createVolume = ({ laptop, env }: Daemon, asked: { readonly name: string }): { name: string } => {
  const name = asked.name || newId(env);
  if (!laptop.files.has(dataOf(name))) putFile(laptop.files, dataOf(name), { at: env.wallNow });
  return { name };
};

export const usersOfVolume = (daemon: Daemon, name: string): string[] =>
  containersOf(daemon)
    .filter(({ mounts }) => mounts.some(({ type, source }) => type === 'volume' && source === name))
    .map(({ id }) => id);

export const removeVolume: Handler<'removeVolume'> = (daemon, { name }) => {
  const { files } = daemon.laptop;
  const users = usersOfVolume(daemon, name);
  if (!files.has(dataOf(name))) throw new Failure(`get ${name}: no such volume`);
  if (users.length > 0) throw new Failure(`remove ${name}: volume is in use - [${users.join(', ')}]`);
  const bytes = bytesBelow(files, dataOf(name));
  removeTree(files, `${VOLUMES}/${name}`);
  return { bytes };
};

/** Gives a new container its mounts, with a volume for each `VOLUME` of its image that has none. */
export function prepareMounts(
  daemon: Daemon,
  row: Container,
  wanted: readonly MountSpec[],
  ofImage: readonly string[],
): MountSpec[] {
  const { state, laptop, env } = daemon;
  const more = ofImage
    .map(
      (path): MountSpec => ({ type: 'volume', source: '', target: path.replace(/(?<=.)\/$/, ''), isReadOnly: false }),
    )
    .filter(({ target }) => !wanted.some((one) => one.target === target));
  const specs = [...wanted, ...more].map((one) =>
    one.type === 'volume' ? { ...one, source: createVolume(daemon, { name: one.source }).name } : one,
  );
  const image = filesOf(state.runtime, row, env.wallNow);
  for (const { type, source, target } of specs) {
    const isEmpty = type === 'volume' && laptop.files.keysBy('directory', dataOf(source)).size === 0;
    if (isEmpty && image.list(target)) copyTree(image, target, laptop.files, dataOf(source));
  }
  const mounts = specs.map((spec, i) => mountOf(daemon, spec, `${homeOf(row.id)}/mounts/${i}`));
  state.runtime.containers.set(row.id, { ...row, config: { ...row.config, mounts } });
  return specs;
}

function mountOf({ laptop, env }: Daemon, { type, source, target, isReadOnly }: MountSpec, spare: string): Mount {
  const common = { containerPath: target, readonly: isReadOnly };
  if (type !== 'bind') return { ...common, hostPath: type === 'volume' ? dataOf(source) : spare };
  const files = laptopFiles(laptop, env.wallNow);
  const hostPath = files.realPath(source);
  // Docker makes a directory for a path that is missing, also where a file was meant.
  files.makeDirectory(hostPath);
  return { ...common, hostPath, ...(files.peekFile(hostPath) !== undefined && { isFile: true }) };
}

/** An empty volume begins with what the image has at its place. */
function copyTree(image: FileSystem, path: string, disk: Disk, key: string): void {
  const link = image.readLink(path);
  const text = link === undefined ? image.readFile(path) : '';
  putFile(disk, key, {
    ...image.stat(path),
    ...(link && { link }),
    ...(text !== undefined && { text, bytes: sizeOf(text) }),
  });
  if (text !== undefined) return;
  for (const name of image.list(path) ?? []) copyTree(image, `${path}/${name}`, disk, `${key}/${name}`);
}

/** A tmpfs is empty at each start. */
export function emptyTmpfs({ laptop, env }: Daemon, { id, config }: Container): void {
  for (const { hostPath } of config.mounts.filter((one) => one.hostPath.startsWith(homeOf(id)))) {
    removeTree(laptop.files, hostPath);
    putFile(laptop.files, hostPath, { mode: 0o1777, at: env.wallNow });
  }
}
