import { type Address, type Effect, hostOf, send } from '../../kernel/types.ts';
import type { DiskAccess, DiskRead } from '../../os/cri/disks.ts';
import type { CloudState } from './state.ts';

/** Only the machine that a disk is attached to reads and writes it. */
export function accessDisk(
  { disks, contents }: CloudState,
  { type, disk, content: written }: DiskAccess,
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
  const content = before?.content ?? {};
  contents.set(disk, { machine, content });
  const answer: DiskRead = { type: 'diskRead', reply: true, disk, content, wasHere };
  return [send(from, answer)];
}
