import type { BaseBody } from '../../kernel/types.ts';
import type { FileRow } from '../shell/disk.ts';

/** What is on a disk, by path below its root; a folder has no text. */
export type DiskContent = Readonly<Record<string, FileRow>>;

/** Where a node mounts a volume that is not one of its own directories. */
export const mountPointOf = (volume: string): string => `/var/lib/kubelet/plugins/${volume}`;

/** The kubelet has an attached disk mounted or unmounted on its machine. */
export interface DiskMount extends BaseBody {
  readonly type: 'mountDisk' | 'unmountDisk';
  readonly disk: string;
  readonly fsType?: string | undefined;
}

export interface DiskMounted extends BaseBody {
  readonly type: 'diskMounted';
  readonly reply: true;
  readonly disk: string;
}

/** A machine reads an attached disk, or writes to it. */
export interface DiskAccess extends BaseBody {
  readonly type: 'readDisk' | 'writeDisk';
  readonly disk: string;
  readonly content?: DiskContent;
  /** What a new disk is formatted with. */
  readonly fsType?: string | undefined;
}

export interface DiskRead extends BaseBody {
  readonly type: 'diskRead';
  readonly reply: true;
  readonly disk: string;
  readonly content: DiskContent;
  /** No other machine has had it since this one last read it. */
  readonly wasHere: boolean;
}

declare module '../../kernel/types.ts' {
  interface Bodies {
    criDisks: DiskMount | DiskMounted | DiskAccess | DiskRead;
  }
}
