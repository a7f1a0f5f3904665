import type { SlowedBy } from '../../../../model/views/users.ts';
import { defineTable, type Table } from '../../../kernel/table.ts';
import type { Queue } from '../../../os/work/queue.ts';
import type { Held } from './held.ts';

/** In each period of this length, the kernel lets a container run only up to its limit. Source: Linux, sched-bwc.rst */
export const PERIOD_MS = 100;
export const ONE_CORE = 1000;
/** A process that uses no more than this by itself is idle, and gets in nobody's way. */
export const IDLE_MILLIS = 10;

/** What `cpu.stat` counts. */
export interface Counters {
  readonly cpuMs: number;
  readonly periods: number;
  readonly throttledPeriods: number;
  readonly throttledMs: number;
}

export const NOTHING: Counters = { cpuMs: 0, periods: 0, throttledPeriods: 0, throttledMs: 0 };

export const plus = (sum: Counters, more: Counters, times = 1): Counters => ({
  cpuMs: sum.cpuMs + more.cpuMs * times,
  periods: sum.periods + more.periods * times,
  throttledPeriods: sum.throttledPeriods + more.throttledPeriods * times,
  throttledMs: sum.throttledMs + more.throttledMs * times,
});

/** The requests that a container has taken, as of the latest, which came `at`. */
export interface Backlog {
  readonly at: number;
  readonly queue: Queue;
  /** Those that take only memory. With a limit on its workers they keep one, and are in the queue instead. */
  readonly held?: Held | undefined;
  /** They use up its share of the node's CPUs until then, and its quota until then. */
  readonly sharedUntil: number;
  readonly quotaUntil: number;
  /** When the last of them has had its CPU time, and when the last one that is throttled has. */
  readonly endsAt: number;
  readonly throttledAt: number;
  readonly slowedBy: SlowedBy | undefined;
  /** The cores that the node can give them, and when that was worked out. */
  readonly cores: number;
  readonly coresAt: number;
  /** The cores that they can use, within the limit and the number of workers. */
  readonly pace: number;
  /** The CPU that they have asked for lately. */
  readonly askedMillis: number;
  /** What has been used by `at`, and what will be used between then and `endsAt`. */
  readonly done: Counters;
  readonly owed: Counters;
}

/** The CPU that a container's processes use by themselves from `at` on, and what they have used until then. */
export interface Burn {
  readonly at: number;
  readonly millis: number;
  readonly perMs: Counters;
  readonly done: Counters;
}

export interface NodeWork {
  /** By container. */
  readonly backlogs: Table<Backlog>;
  /** By container. One whose use has not changed since its start has no row. */
  readonly burns: Table<Burn>;
  /** The CPU that all containers wanted when it was last shared out. */
  wantedMillis: number;
  sharedAt: number;
  /** They want about all that the node has, or more. */
  isCrowded: boolean;
  /** The timer that follows long queues: see watch.ts. */
  watch: 'off' | 'wanted' | 'on';
}

export const WATCH_KEY = 'work/';

const newBacklogs = defineTable<Backlog>('containerd/backlogs');
const newBurns = defineTable<Burn>('containerd/burns');

export function workOf(state: { recentLoad?: NodeWork }): NodeWork {
  state.recentLoad ??= {
    backlogs: newBacklogs(),
    burns: newBurns(),
    wantedMillis: 0,
    sharedAt: -PERIOD_MS,
    isCrowded: false,
    watch: 'off',
  };
  return state.recentLoad;
}
