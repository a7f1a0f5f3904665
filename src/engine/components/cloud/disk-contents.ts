import { type Address, type Effect, hostOf, send } from '../../kernel/types.ts';
import type { DiskAccess, DiskContent, DiskRead } from '../../os/cri/disks.ts';
import type { CloudState } from './state.ts';

/** A new file system belongs to root, and mkfs.ext4 leaves a directory in it. */
const formatted = (fsType = 'ext4'): DiskContent => ({
  '': { mode: 0o755, uid: 0, gid: 0 },
  ...(fsType.startsWith('ext') && { '/lost+found': { mode: 0o700, uid: 0, gid: 0 } }),
});

/** Only the machine that a disk is attached to reads and writes it. */
export function accessDisk(
  { disks, contents }: CloudState,
  { type, disk, content: written, fsType }: DiskAccess,
  from: Address,
): Effect[] {
  const machine = hostOf(from);
  if (disks.get(disk)?.machine !== machine) return [];
  const before = contents.get(disk);
  const wasHere = before?.machine === machine;
  if (type === 'writeDisk') {
    // What a machine remembers from before another had the disk is out of date.
    if (wasHere && written) contents.set(disk, { machine, content: written });
    return [];
  }
  const content = before?.content ?? formatted(fsType);
  contents.set(disk, { machine, content });
  const answer: DiskRead = { type: 'diskRead', reply: true, disk, content, wasHere };
  return [send(from, answer)];
}
