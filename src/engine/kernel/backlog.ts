/**
 * A cluster that takes shortcuts is busy after 200 normal Events about pods and nodes without a pause of ten seconds,
 * unless something is disturbed:
 * - A component puts such an Event into the kernel's backlog instead of sending it. Warnings and repetitions are sent
 *   as usual. The backlog is part of snapshots, and forgets an Event after an hour.
 * - Before the API server serves a request for Events, it writes the deferred ones that the request could see
 *   (`components/apiserver/shortcuts/deferred-events.ts`). `cluster.list`, `cluster.get`, `why` and the inspector read
 *   the backlog together with etcd, and so does `etcdctl` (`nodes/deferred-keys.ts`).
 * - `why`, `effects` and `trace` show the messages that would have carried a deferred Event
 *   (`observe/deferred-messages.ts`).
 * - Calls that a client's rate limit would spread over two seconds leave together at their start. The rate stays the
 *   same.
 *
 * A shortcut ends when somebody looks (`api/shortcuts/readers.ts`). After any watch by a user or a program, or a
 * program's `observe`, or a new admission webhook or policy, the cluster is never busy again. Requests of the cluster's
 * own components and the page's frames do not count.
 *
 * No shortcut changes a chain of causes, because `why` can be asked afterwards. Every message on the way from a user's
 * act to a ready pod is therefore sent, and kept in the log. One call that starts a whole pod would save 3 % of the
 * time, and batches of writes and of scheduling cycles 8 %, but both would show in `why`. One status in place of a new
 * pod's four would save 15 to 25 %, but would show in a watch from an earlier `resourceVersion`.
 *
 * The price: a deferred Event passes no authorization or quota, and its messages take no time. It is missing from
 * the page's frames until a request has asked for it, and takes no space in etcd. None is deferred near etcd's quota.
 */
import { LARGE } from '../../model/runs/sizes.ts';
import type { Conditions } from './disturbances.ts';
import { defineTable, type Table } from './table.ts';
import type { Address, Deferred, Deferring } from './types.ts';

const PAUSE_MS = 10_000;
/** How long a write is kept if nobody asks for it: as long as an Event lives. */
const KEPT_MS = 3_600_000;
const SHARED_LEASE_MS = 60_000;
const SWEEP_EVERY_MS = 300_000;
/** To a load balancer, an API server and etcd, back again, and etcd's watch response. */
const MESSAGES_OF_WRITE = 7;

/** The Events of one minute expire together, as those that share a lease in etcd do. */
export const expiryOf = ({ at }: Deferred): number => Math.ceil(at / SHARED_LEASE_MS) * SHARED_LEASE_MS + KEPT_MS;

const newWrites = defineTable<readonly Deferred[]>('kernel/backlog');

export interface BacklogDump {
  readonly inARow: number;
  readonly lastAt: number;
  readonly sweptAt: number;
  readonly isWatched: boolean;
  readonly writes: Table<readonly Deferred[]>;
}

/**
 * Holds the writes of a busy cluster that nobody waits for, by subject, until somebody asks for them. Like the store
 * that they are meant for, it outlives the processes that made them.
 */
export class Backlog implements Deferring {
  isWatched = false;
  private inARow = 0;
  private lastAt = 0;
  private sweptAt = 0;
  private readonly writes = newWrites();
  private sorted: { readonly changes: number; readonly all: readonly Deferred[] } | undefined;
  private readonly kernel: Conditions & { nextMessageId: number };

  constructor(kernel: Conditions & { nextMessageId: number }, dump?: BacklogDump) {
    Object.assign(this, dump);
    this.kernel = kernel;
  }

  dump(): BacklogDump {
    const { inARow, lastAt, sweptAt, isWatched, writes } = this;
    return { inARow, lastAt, sweptAt, isWatched, writes };
  }

  get isBusy(): boolean {
    const { now, disturbances } = this.kernel;
    const isUndisturbed = !this.isWatched && !disturbances?.active.size;
    return isUndisturbed && this.inARow > LARGE.eventsInARow && now - this.lastAt < PAUSE_MS;
  }

  defer(subject: string, from: Address, to: Address, by: string, cause: number, value: object): boolean {
    const { now } = this.kernel;
    this.inARow = now - this.lastAt < PAUSE_MS ? this.inARow + 1 : 1;
    this.lastAt = now;
    if (!this.isBusy) return false;
    if (now - this.sweptAt >= SWEEP_EVERY_MS) this.sweep();
    const id = this.kernel.nextMessageId;
    this.kernel.nextMessageId += MESSAGES_OF_WRITE;
    this.writes.set(subject, this.allOf(subject).concat([{ at: now, by, cause, value, id, from, to }]));
    return true;
  }

  subjects(): string[] {
    return [...this.writes.keys()];
  }

  of(subject: string): Deferred[] {
    return this.writes.get(subject)?.filter((one) => !one.isWritten && this.kernel.now < expiryOf(one)) ?? [];
  }

  /** Also those that have been written. */
  allOf(subject: string): readonly Deferred[] {
    return this.writes.get(subject) ?? [];
  }

  /** All of them, oldest first. */
  inOrder(): readonly Deferred[] {
    const { changes } = this.writes;
    if (this.sorted?.changes !== changes)
      this.sorted = { changes, all: [...this.writes.values()].flat().sort((a, b) => a.id - b.id) };
    return this.sorted.all;
  }

  markWritten(subject: string, lastId = Number.POSITIVE_INFINITY): void {
    this.writes.set(
      subject,
      this.allOf(subject).map((one) => (one.id <= lastId ? { ...one, isWritten: true } : one)),
    );
  }

  remove(subject: string): void {
    this.writes.delete(subject);
  }

  watch(): void {
    this.isWatched = true;
  }

  private sweep(): void {
    this.sweptAt = this.kernel.now;
    for (const [subject, writes] of this.writes.entries())
      if (this.sweptAt >= expiryOf(writes.at(-1) as Deferred)) this.writes.delete(subject);
  }
}
