import { LAPTOP_HOME } from '../../../model/laptop.ts';
import type { Env } from '../../kernel/types.ts';
import { type NodeSetup, nodeFiles, nodeFilesAt } from '../../os/node/node-files.ts';
import { directories, treeOf } from '../../os/shell/disk.ts';
import { Failure } from '../../os/shell/failure.ts';
import { type DiskLocation, type FileSystem, fileSystem, type User } from '../../os/shell/file-system.ts';
import { accountFiles } from '../../os/shell/operating-systems.ts';
import { withUsesNoted } from './file-uses.ts';
import type { Laptop } from './state.ts';

export const HOME = LAPTOP_HOME;
export const USER: User = { uid: 1000, gid: 1000, groups: [] };

/** The user owns these, because `sudo` changes no permissions here. */
const WRITABLE = ['/etc/hosts', '/usr/local/bin'];

const TREE = treeOf({
  ...directories('home/user opt tmp usr/local/bin'),
  ...accountFiles({ user: USER.uid }),
  '/etc/hostname': 'laptop\n',
  '/etc/hosts': '127.0.0.1\tlocalhost\n',
});

export function laptopFiles({ files }: Laptop, now = 0): FileSystem {
  const place = (path: string): DiskLocation => ({
    key: path.replace(/\/$/, ''),
    given: () => TREE.get(path),
    usual: () => (path.startsWith(HOME) || WRITABLE.includes(path) ? { uid: USER.uid, gid: USER.gid } : undefined),
    isTop: path === '/',
  });
  return fileSystem({ disk: files, user: USER, now, place });
}

/** The files that a shell works on: the laptop's, or after `ssh` those of that machine. */
export function filesAt(laptop: Laptop, env: Env, host: string | undefined): FileSystem {
  if (host === undefined) return withUsesNoted(laptopFiles(laptop, env.wallNow));
  const config = env.machineAt?.(host)?.config as NodeSetup | undefined;
  if (config === undefined) return unreachable(host);
  // A load balancer or a machine for etcd has no containers to share a disk with.
  return nodeFilesAt(env, host) ?? nodeFiles({ config, files: laptop.files }, env.wallNow, `${host}:`);
}

function unreachable(host: string): FileSystem {
  const fail = (): never => {
    /** @translate notes */
    throw new Failure(`${host} does not answer; exit leaves it.`, 255);
  };
  const reads = {
    readFile: fail,
    peekFile: fail,
    list: fail,
    stat: fail,
    refusal: fail,
    isReadable: fail,
    mayHave: fail,
    isPlaceholder: fail,
    readLink: fail,
    realPath: fail,
  };
  return { ...reads, writeFile: fail, remove: fail, makeDirectory: fail, makeLink: fail, change: fail };
}
