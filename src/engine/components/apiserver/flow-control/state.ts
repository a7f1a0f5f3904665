import { defineTable, type Table } from '../../../kernel/table.ts';
import type { Address, Body } from '../../../kernel/types.ts';
import { EMPTY_QUEUE, type Queue } from '../../../os/work/queue.ts';
import type { Queued } from '../queued.ts';

export interface Classification {
  readonly level: string;
  /** The requests of one flow share their part of the level. */
  readonly flow: string;
  readonly seats: number;
}

export type InLine = Classification & Queued;

/** A request that has its seats. With `held`, its response is ready and waits for the CPU. */
export interface Seated extends Classification, Pick<Queued, 'from' | 'request'> {
  readonly held?: { readonly to: Address; readonly body: Body; readonly bytes: number };
}

/** The requests of a level that were rejected. */
export interface Rejections {
  /** When the last one was, and whose. */
  readonly lastAt: number;
  readonly user: string;
  /** What clients are told to wait, in seconds, and how many were rejected since that was last changed. */
  readonly retryAfter: number;
  readonly since: number;
  readonly count: number;
}

/** What the API server knows while requests may have to wait. Rows are by client and request id. */
export interface Flow {
  readonly seated: Table<Seated>;
  readonly inLine: Table<InLine>;
  /** The seats in use, by level and by flow. */
  readonly used: Table<number>;
  readonly rejections: Table<Rejections>;
  readonly cores: number;
  cpu: Queue;
  /** The memory of the responses that are held, and what the container runtime was last told of it. */
  heldBytes: number;
  toldBytes: number;
  /** When a request last had to wait or was costly. */
  busyAt: number;
}

const newSeated = defineTable<Seated>('apiserver/seated');
const newInLine = defineTable<InLine>('apiserver/in-line', { level: ({ level }) => level, flow: ({ flow }) => flow });
const newUsed = defineTable<number>('apiserver/seats-used');
const newRejections = defineTable<Rejections>('apiserver/rejections');

export const newFlow = (cores: number, now: number): Flow => ({
  seated: newSeated(),
  inLine: newInLine(),
  used: newUsed(),
  rejections: newRejections(),
  cores,
  cpu: EMPTY_QUEUE,
  heldBytes: 0,
  toldBytes: 0,
  busyAt: now,
});
