import { bytes } from '../../../model/api/quantity.ts';
import { extended } from '../../api/share.ts';
import { part } from '../../kernel/parts.ts';
import { sha256Hex } from '../../kernel/sha256.ts';
import type { Env } from '../../kernel/types.ts';
import { pathOfSetting } from '../network/conntrack.ts';
import { NODE_NAME_SERVER } from '../network/outside-names.ts';
import { type Content, type Disk, directories, type Tree, treeOf, usedBytes } from '../shell/disk.ts';
import { type DiskLocation, type FileSystem, fileSystem, ROOT } from '../shell/file-system.ts';
import { accountFiles, osRelease } from '../shell/operating-systems.ts';
import { ADMINISTERED, noteChange, SYSTEM_FILES } from './administration.ts';

/** What decides the files that a machine begins with. */
export interface NodeSetup {
  readonly name: string;
  readonly internalIP: string;
  readonly ephemeralStorage: string;
  readonly isBare?: true;
}

/** A machine with its disk. Where it has containers, this is containerd's state, which also has their logs. */
export interface NodeDisk {
  readonly config: NodeSetup;
  readonly files: Disk;
}

declare module '../../kernel/parts.ts' {
  interface Parts {
    /** What the packages, kubeadm and the running system have put at a path. */
    'node-files': { fileAt(node: NodeDisk, path: string, now: number): Content | undefined };
  }
}

/** The paths at which they may have put something. */
const INSTALLED =
  /^\/($|etc|root|kind|proc|usr($|\/(bin|lib))|var\/log\/|var\/lib($|\/(apt|etcd|dpkg|kubelet(?!\/(pods|plugins)))))/;

/** Undefined without power or a container runtime. */
export function nodeDiskAt(env: Env, host: string): NodeDisk | undefined {
  const machine = env.machineAt?.(host);
  const runtime = machine?.diskOf('containerd') as { files: Disk } | undefined;
  return machine && runtime && extended(runtime, { config: machine.config as NodeSetup });
}

/** The files of a node, which its shell, its kubelet and its hostPath volumes share. */
export function nodeFilesAt(env: Env, host: string): FileSystem | undefined {
  const node = nodeDiskAt(env, host);
  return node && nodeFiles(node, env.wallNow);
}

/** `root` is where the disk has the machine's files, if it has others too. */
export const nodeFiles = (node: NodeDisk, now: number, root = ''): FileSystem =>
  fileSystem({ disk: node.files, user: ROOT, now, place: (path) => placeOnNode(node, path, now, root) });

/** The directories of volumes that Kubernetes or a provisioner makes are open to every user. */
const VOLUME =
  /^\/var\/lib\/kubelet\/(pods\/.*\/|plugins\/)|^\/(var|opt)\/local-path-provisioner\/.|^\/tmp\/hostpath-provisioner\/./;
const ENTRIES = pathOfSetting('count');
const PRIVATE = /\.key$|^\/etc\/kubernetes\/.*\.(conf|yaml)$/;

export function placeOnNode(node: NodeDisk, given: string, now: number, root = ''): DiskLocation {
  const { config, files: disk } = node;
  const path = given.replace(/^\/var(?=\/run(\/|$))/, '');
  return {
    key: root + path.replace(/\/$/, ''),
    given: () =>
      merged(systemAt(config, path), INSTALLED.test(path) ? part('node-files').fileAt(node, path, now) : undefined),
    usual: (isDirectory) => {
      if (isDirectory) return VOLUME.test(path) ? { mode: 0o777 } : undefined;
      return PRIVATE.test(path) ? { mode: 0o600 } : path.includes('/bin/') ? { mode: 0o755 } : undefined;
    },
    isTop: path === '/',
    isReadOnly: path === ENTRIES,
    room: () => Math.max(0, bytes(config.ephemeralStorage) - usedBytes(disk)),
    changed: () => {
      if (root === '' && (SYSTEM_FILES.test(path) || (disk.has(ADMINISTERED) && !VOLUME.test(path))))
        noteChange(disk, path);
    },
  };
}

const merged = (own: Content | undefined, more: Content | undefined): Content | undefined =>
  typeof own === 'object' && typeof more === 'object' ? [...own, ...more] : (more ?? own);

/** Only these paths differ from node to node, so most nodes never need a tree of their own. */
const OWN = /^\/etc\/(host|machine-id)/;
const trees = new WeakMap<NodeSetup, Tree>();
let common: Tree | undefined;

function systemAt(config: NodeSetup, path: string): Content | undefined {
  if (common && !OWN.test(path)) return common.get(path);
  const tree = trees.get(config) ?? treeOf(filesOf(config));
  trees.set(config, tree);
  common ??= tree;
  return tree.get(path);
}

const DIRECTORIES = `bin boot dev etc/cni/net.d etc/containerd etc/kubernetes/manifests etc/ssl/certs etc/systemd home lib/modules
media mnt opt/cni/bin proc root run/containerd sbin srv sys tmp usr/bin usr/local/bin usr/share var/lib/containerd
var/lib/kubelet var/log/containers var/log/pods var/run var/tmp`;

const filesOf = ({ name, internalIP }: NodeSetup): Record<string, string> => ({
  ...directories(DIRECTORIES),
  ...accountFiles(),
  '/etc/os-release': osRelease('debian', '12'),
  '/etc/hostname': `${name}\n`,
  '/etc/hosts': `127.0.0.1\tlocalhost\n${internalIP}\t${name}\n`,
  '/etc/resolv.conf': `nameserver ${NODE_NAME_SERVER}\noptions ndots:0\n`,
  '/etc/machine-id': `${sha256Hex(`machine ${name}`).slice(0, 32)}\n`,
  '/etc/localtime': '',
  '/run/xtables.lock': '',
});
