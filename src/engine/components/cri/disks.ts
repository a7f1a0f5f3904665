import type { Body } from '../../kernel/types.ts';

/** What is on a disk, by path below its root; a folder has no text. */
export type DiskContent = Readonly<Record<string, { readonly text?: string }>>;

/** Where a node has a volume that is none of its own folders. */
export const mountPointOf = (volume: string): string => `/var/lib/kubelet/plugins/${volume}`;

/** The kubelet has an attached disk mounted or unmounted on its machine. */
export interface DiskMount extends Body {
  readonly type: 'mountDisk' | 'unmountDisk';
  readonly disk: string;
}

export interface DiskMounted extends Body {
  readonly type: 'diskMounted';
  readonly reply: true;
  readonly disk: string;
}

/** A machine reads an attached disk, or writes to it. */
export interface DiskAccess extends Body {
  readonly type: 'readDisk' | 'writeDisk';
  readonly disk: string;
  readonly content?: DiskContent;
}

export interface DiskRead extends Body {
  readonly type: 'diskRead';
  readonly reply: true;
  readonly disk: string;
  readonly content: DiskContent;
  /** No other machine has had it since this one last read it. */
  readonly wasHere: boolean;
}
