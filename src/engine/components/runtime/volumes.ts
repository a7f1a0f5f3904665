import { deepEqual, extended } from '../../api/share.ts';
import { hash32 } from '../../kernel/random.ts';
import type { ContainerConfig, Mount } from '../../os/cri/messages.ts';
import { serviceAccountFiles } from '../../os/cri/service-account.ts';
import { isAdministered, KUBEADM_FILES } from '../../os/node/administration.ts';
import { nodeFiles, placeOnNode } from '../../os/node/node-files.ts';
import { formatDate } from '../../os/shell/date.ts';
import { bytesBelow, HAS_LINKS, putFile } from '../../os/shell/disk.ts';
import { OutOfMemory } from '../../os/shell/failure.ts';
import type { DiskLocation, Stat } from '../../os/shell/file-system.ts';
import { contentOfImageVolume } from './image-volumes.ts';
import type { Container, ContainerdState } from './state.ts';

/** Below it lie the volumes that Kubernetes makes, to which `fsGroup` applies. It does not apply to a hostPath. */
export const KUBELET = '/var/lib/kubelet/';
/** Among the files of a volume, the time of their last update. No file's name may begin with two dots. */
const UPDATED = '..at';
const DATA = '..data';
const SET_GROUP = 0o2000;
const STICKY = 0o1000;

/** /var/run is a link to /run. */
export const resolved = (path: string): string =>
  path.startsWith('/') && !path.startsWith('/var/run') && !path.endsWith('/')
    ? path
    : path.replace(/^\/?(var\/(?=run(\/|$)))?/, '/').replace(/(?<=.)\/$/, '');

export function namesBelow(prefix: string, paths: readonly string[]): string[] {
  const names: string[] = [];
  for (const one of paths) if (one.startsWith(prefix)) names.push(one.slice(prefix.length).split('/', 1)[0] as string);
  return names;
}

/** Of the volumes that the kubelet fills, only a ConfigMap's is on the disk. */
export const isInMemory = ({ memoryBytes, files, hostPath }: Mount): boolean =>
  memoryBytes !== undefined || (files !== undefined && !hostPath.includes('~configmap/'));

/** Replaces all files of a volume at once, if any differs. Source: pkg/volume/util/atomic_writer.go */
export function writeVolume(
  state: ContainerdState,
  hostPath: string,
  files: Required<Mount>['files'],
  now: number,
): void {
  const before = state.volumes.get(hostPath);
  if (before === undefined) state.volumes.set(hostPath, files);
  else if (!deepEqual({ ...before, [UPDATED]: '' }, { ...files, [UPDATED]: '' }))
    state.volumes.set(hostPath, { ...files, [UPDATED]: String(now) });
}

/**
 * The container with the links in its subPaths resolved, or why one cannot be mounted.
 * Source: pkg/volume/util/subpath/subpath_linux.go
 */
export function withSubPaths(state: ContainerdState, config: ContainerConfig): ContainerConfig | string {
  if (!state.files.has(HAS_LINKS)) return config;
  const mounts: Mount[] = [];
  const { realPath } = nodeFiles(state, 0);
  for (const mount of config.mounts) {
    const { hostPath, subPath } = mount;
    const real = realPath(hostPath);
    if (subPath && !`${real}/`.startsWith(`${realPath(hostPath.slice(0, -subPath.length))}/`))
      return `failed to prepare subPath for volumeMount "${mount.containerPath}" of container "${config.name}"`;
    mounts.push(real === hostPath ? mount : { ...mount, hostPath: real });
  }
  return { ...config, mounts };
}

/** Makes what is to be mounted from the node and is not there yet. `isFirst` says whether the pod has not mounted a path before. */
export function prepareMounts(
  state: ContainerdState,
  { mounts, security }: ContainerConfig,
  now: number,
  isFirst: (hostPath: string) => boolean,
): void {
  for (const { hostPath, files, isFile, subPath, serviceAccount, image } of mounts) {
    if (image) continue;
    if (files && serviceAccount === undefined) writeVolume(state, hostPath, files, now);
    if (files || (hostPath.startsWith(KUBELET) && !subPath)) continue;
    if (KUBEADM_FILES.test(hostPath) && !isAdministered(state.config, state.files)) continue;
    const { key, given } = placeOnNode(state, resolved(hostPath), now);
    const row = state.files.get(key);
    // The kubelet makes a subPath with the mode of its volume.
    const { mode } = (subPath && state.files.get(key.slice(0, -subPath.length - 1))) || {};
    if (row ? row.isRemoved : given() === undefined)
      putFile(state.files, key, { at: now, ...(mode && { mode }), ...(isFile && { text: '' }) });
  }
  if (!security?.fsGroup) return;
  for (const { hostPath, readonly, isLocal } of mounts) {
    if (readonly || !(isLocal || hostPath.startsWith(`${KUBELET}plugins/`)) || !isFirst(hostPath)) continue;
    const root = state.files.get(hostPath);
    if (isLocal || root?.mode !== undefined)
      state.files.set(hostPath, { ...root, gid: security.fsGroup, mode: (root?.mode ?? 0o755) | SET_GROUP | 0o770 });
    giveToGroup(state, hostPath, security.fsGroup, security.keepsOwners);
  }
}

/** What earlier pods have left on a disk is opened to this pod's `fsGroup`. Source: pkg/volume/volume_linux.go */
function giveToGroup(state: ContainerdState, directory: string, gid: number, keepsOwners = false): void {
  const { files } = state;
  const keys = [...files.keysBy('directory', directory)];
  if (keepsOwners && keys.every((key) => (files.get(key)?.gid ?? gid) === gid)) return;
  for (const key of keys) {
    const row = files.get(key);
    if (row?.mode !== undefined)
      files.set(key, { ...row, gid, mode: row.mode | (row.text === undefined ? SET_GROUP | 0o770 : 0o660) });
    giveToGroup(state, key, gid);
  }
}

/** Where a path below a mount point lies. */
export function placeInVolume(
  state: ContainerdState,
  container: Container,
  mount: Mount,
  rest: string,
  now: number,
): DiskLocation {
  const { hostPath, files, memoryBytes, readonly } = mount;
  const onNode = placeOnNode(state, resolved(rest ? `${hostPath.replace(/\/$/, '')}/${rest}` : hostPath), now);
  const common = { ...onNode, isTop: rest === '', isReadOnly: readonly || files !== undefined };
  if (mount.image)
    return { ...common, given: () => contentOfImageVolume(mount, rest), usual: () => ({ at: container.createdAt }) };
  if (!hostPath.startsWith(KUBELET) || !/^(pods|plugins)\/./.test(hostPath.slice(KUBELET.length))) return common;
  const {
    security: { fsGroup: gid = 0 } = {},
    linux: { memoryLimitBytes: limit },
  } = container.config;
  const open = 0o777 | (isInMemory(mount) ? STICKY : 0) | (gid && SET_GROUP);
  const top = { at: container.createdAt, gid, mode: open };
  if (files) return extended(common, { isExact: true, ...writtenByKubelet(state, container, mount, rest, top) });
  const used = (): number => bytesBelow(state.files, hostPath);
  return {
    ...common,
    isExact: true,
    given: () => (rest === '' ? [] : undefined),
    usual: (isDirectory) => (isDirectory ? top : { gid }),
    ...(memoryBytes && {
      room: () => Math.max(0, memoryBytes - used()),
      grows: (bytes) => {
        if (limit > 0 && used() + bytes >= limit) throw new OutOfMemory();
      },
    }),
  };
}

/**
 * The files lie in a directory that is named after the time of their last update. `..data` is a link to it, and each name
 * at the top is a link into `..data`, so that switching one link updates them all. A subPath shows the files alone.
 */
function writtenByKubelet(
  state: ContainerdState,
  { podSandboxId }: Container,
  { hostPath, modes, owners, defaultMode = 0o644, serviceAccount }: Mount,
  rest: string,
  top: Omit<Stat, 'uid'>,
): Pick<DiskLocation, 'given' | 'link' | 'usual'> {
  const sandbox = state.sandboxes.get(podSandboxId);
  const made = sandbox && serviceAccount !== undefined && serviceAccountFiles(sandbox.config, serviceAccount);
  const { [UPDATED]: updated, ...files } = made || state.volumes.get(hostPath) || {};
  const at = Number(updated ?? sandbox?.createdAt ?? 0);
  const stamp = (): string => `..${formatDate(at, '%Y_%m_%d_%H_%M_%S')}.${hash32(hostPath + at) >>> 0}`;
  const isWhole = /~[^/]+\/[^/]+$/.test(hostPath);
  const [first = ''] = rest.split('/', 1);
  const isInData = isWhole && first.startsWith('..') && (first === DATA || first === stamp());
  const path = isInData ? rest.slice(first.length + 1) : rest;
  const isTop = isWhole && rest === '';
  const given = (): string | string[] | undefined => {
    if (Object.hasOwn(files, path)) return files[path];
    const names = namesBelow(path && `${path}/`, Object.keys(files));
    return isTop ? [stamp(), DATA, ...names] : names.length > 0 || path === '' ? names : undefined;
  };
  return {
    given,
    link: () => {
      if (rest === DATA && isWhole) return stamp();
      return isWhole && !isInData && rest !== '' && rest === first && given() !== undefined
        ? `${DATA}/${rest}`
        : undefined;
    },
    usual: (isDirectory) => {
      if (isTop) return { ...top, at };
      const mode = isDirectory ? 0o755 : (modes?.[path] ?? defaultMode);
      const forGroup = top.gid && (isDirectory ? SET_GROUP : 0o440);
      return { at, uid: owners?.[path] ?? 0, gid: top.gid, mode: mode | forGroup };
    },
  };
}
