import { CLOUD } from '../../api/client/cloud-api.ts';
import { deepEqual } from '../../api/share.ts';
import { type Effect, type Env, send } from '../../kernel/types.ts';
import {
  type DiskAccess,
  type DiskContent,
  type DiskMount,
  type DiskMounted,
  type DiskRead,
  mountPointOf,
} from '../../os/cri/disks.ts';
import { putFile, removeTree } from '../../os/shell/disk.ts';
import type { ContainerdState } from './state.ts';

/** Mounts a disk of the cloud among the machine's files, or takes it out. */
export function takeDiskMessage(state: ContainerdState, body: DiskMount | DiskRead, env: Env): Effect[] {
  const { disk } = body;
  const root = mountPointOf(disk);
  if (body.type === 'mountDisk') return [toDisk({ type: 'readDisk', disk, fsType: body.fsType })];
  const { [disk]: known, ...others } = state.disks ?? {};
  if (body.type !== 'diskRead') {
    // Once more, for what a cut wire may have lost.
    const last = known ? [toDisk({ type: 'writeDisk', disk, content: known })] : [];
    removeTree(state.files, root);
    state.disks = others;
    return last;
  }
  if (!known || !body.wasHere) {
    removeTree(state.files, root);
    for (const [path, row] of Object.entries(body.content)) putFile(state.files, root + path, row);
    state.disks = { ...others, [disk]: body.content };
  }
  const mounted: DiskMounted = { type: 'diskMounted', reply: true, disk };
  return [send(`kubelet@${env.host}`, mounted)];
}

/** Writes through to the mounted disks what containers have changed on them. */
export function flushDisks(state: ContainerdState): Effect[] {
  return Object.entries(state.disks ?? {}).flatMap(([disk, known]) => {
    const content = contentOf(state, mountPointOf(disk));
    if (deepEqual(content, known)) return [];
    state.disks = { ...state.disks, [disk]: content };
    return toDisk({ type: 'writeDisk', disk, content });
  });
}

const toDisk = (access: DiskAccess): Effect => send(CLOUD, access);

function contentOf({ files }: ContainerdState, root: string): DiskContent {
  const inside = `${root}/`;
  const folders = [...files.indexValues('directory')].filter((folder) => folder === root || folder.startsWith(inside));
  const below = folders.flatMap((folder) => [...files.keysBy('directory', folder)]).sort();
  const paths = files.get(root)?.mode === undefined ? below : [root, ...below];
  return Object.fromEntries(paths.map((path) => [path.slice(root.length), files.get(path) ?? {}]));
}
