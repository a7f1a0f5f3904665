/**
 * A cluster in a program, or one with more than 50 workers, leaves out healthy heartbeats while it is quiet:
 * - It is quiet when no user has acted and no process has ended for a minute, and no link, clock or process is
 *   disturbed. A write to the API by a script or a pod, and a script's command on a node, count as acts. It does not
 *   matter in which steps time is advanced.
 * - The timers keep running. When one fires, its component asks `env.heartbeats.skip(name, hasSucceeded)`. If the
 *   previous heartbeat succeeded, it notes another success and sends nothing.
 * - A component that watches for silence asks `skippedAt(name)` before it gives up. The node lifecycle controller, a
 *   Raft follower, a standby scheduler and etcd's lease expiry do so. They therefore count from the last heartbeat that
 *   was due, and any node can fail by itself.
 * - Whoever reads a Lease gets the `renewTime` of its last skipped renewal. The read ends the quiet, so the next
 *   renewal is stored, and nobody sees a Lease change under one `resourceVersion`. A watch of Leases, or a
 *   program's `observe`, turns the skipping off for good. A watch that would begin before a skipped renewal is told
 *   that its `resourceVersion` is too old (`components/apiserver/shortcuts/skipped-renewals.ts`).
 * - Each heartbeat is still sent every five minutes, to find what changes without an event. None is skipped while a
 *   webhook is called for one, or while a certificate in a request expires within half an hour.
 *
 * Above 64 machines, the nodes' heartbeats would still be most of the work, so more is left out:
 * - Creating or changing an app's workloads, Services, ConfigMaps and Secrets does not end the quiet. Faults, commands
 *   on nodes, the end of a process and all other writes do.
 * - The timer of a node's Lease sleeps until the next renewal that is sent, and `skippedAt` counts the periods in
 *   between. Whatever ends the quiet sets every such timer back to its next period. So does a disk that is more than
 *   half full, because the kubelet checks it on that timer.
 *
 * The price: etcd's revision grows more slowly, and frames show no heartbeats while a cluster is quiet. The jitter of
 * later messages differs, so times can differ by some milliseconds from those in the page. Any other failure that comes
 * more than a minute after the last act or fault is noticed only with the next heartbeat that is sent.
 */
import { LARGE } from '../../model/runs/sizes.ts';
import type { Conditions } from './disturbances.ts';
import { type Address, FORGOTTEN, type HeartbeatSkipping } from './types.ts';

/** Longer than a cluster needs to notice a failure: a node's grace period, or a master lease after an election. */
export const QUIET_AFTER_MS = 60_000;
/**
 * A heartbeat is sent all the same every five minutes, to find what changes without an event, such as a certificate
 * that is about to expire. A large cluster waits five minutes for each 64 machines, up to 25 minutes, or for each thousand.
 */
const sendEveryMs = (machines: number): number =>
  300_000 * Math.max(Math.min(5, Math.ceil(machines / LARGE.machines)), Math.floor(machines / 1000));

interface ClusterConditions extends Conditions {
  readonly machines: ReadonlyMap<string, unknown>;
  readonly processes: ReadonlyMap<Address, unknown>;
  setTimer(address: Address, key: string, dueAt: number, cause: number, periodic: boolean): void;
}

interface Heartbeat {
  /** When it was last sent in a quiet cluster. */
  sentAt: number;
  skippedAt: number | null;
}

/** The timer of a heartbeat that has been put off, and the period in which it would have fired. */
type Sleeper = readonly [address: Address, key: string, periodMs: number];

export interface HeartbeatsDump {
  readonly interruptedAt: number | null;
  readonly isWatched: boolean;
  readonly shown?: HeartbeatSkipping['shown'];
  readonly areEndpointsRead?: boolean;
  readonly delayedEndpoints?: readonly (readonly [service: string, until: number])[];
  readonly heartbeats: readonly (readonly [name: string, sentAt: number, skippedAt: number | null])[];
  readonly sleepers?: readonly (readonly [name: string, sleeper: Sleeper])[];
}

/**
 * Lets a quiet cluster leave out the messages of heartbeats that would only succeed once more. The
 * sender notes the success, and the receiver asks when the last one was due. A cluster is quiet when no
 * user has acted, no process has ended and nothing has been disturbed for a minute.
 */
export class Heartbeats implements HeartbeatSkipping {
  isWatched: boolean;
  shown: HeartbeatSkipping['shown'];
  areEndpointsRead: boolean;
  readonly delayedEndpoints: Map<string, number>;
  /** Null if nothing has ever interrupted the quiet. */
  private interruptedAt: number | null;
  private readonly byName = new Map<string, Heartbeat>();
  private readonly sleepers: Map<string, Sleeper>;
  private readonly kernel: ClusterConditions;

  constructor(
    kernel: ClusterConditions,
    {
      interruptedAt = null,
      isWatched = false,
      heartbeats = [],
      sleepers,
      shown,
      areEndpointsRead = false,
      delayedEndpoints,
    }: Partial<HeartbeatsDump>,
  ) {
    this.kernel = kernel;
    this.interruptedAt = interruptedAt;
    this.isWatched = isWatched;
    this.shown = shown;
    this.areEndpointsRead = areEndpointsRead;
    this.delayedEndpoints = new Map(delayedEndpoints);
    this.sleepers = new Map(sleepers);
    for (const [name, sentAt, skippedAt] of heartbeats) this.byName.set(name, { sentAt, skippedAt });
  }

  dump(): HeartbeatsDump {
    const heartbeats = [...this.byName].map(([name, { sentAt, skippedAt }]) => [name, sentAt, skippedAt] as const);
    const { interruptedAt, isWatched, shown, areEndpointsRead } = this;
    return {
      interruptedAt,
      isWatched,
      heartbeats,
      sleepers: [...this.sleepers],
      ...(shown && { shown }),
      ...(areEndpointsRead && { areEndpointsRead }),
      ...(this.delayedEndpoints.size > 0 && { delayedEndpoints: [...this.delayedEndpoints] }),
    };
  }

  interrupt(forMs = QUIET_AFTER_MS): void {
    this.interruptedAt = Math.max(this.quietSince, this.kernel.now + forMs) - QUIET_AFTER_MS;
    this.wake();
  }

  interruptIfSmall(): void {
    if (this.kernel.machines.size <= LARGE.machines) this.interrupt();
  }

  watch(): void {
    this.isWatched = true;
    this.wake();
  }

  private get quietSince(): number {
    return (this.interruptedAt ?? Number.NEGATIVE_INFINITY) + QUIET_AFTER_MS;
  }

  get isQuiet(): boolean {
    return this.kernel.now >= this.quietSince && !this.isWatched && !this.kernel.disturbances?.active.size;
  }

  skip(name: string, hasSucceeded: boolean): boolean {
    const { now, machines } = this.kernel;
    // A sleeper's timer has fired: the heartbeat that is due now is not one of those that it slept through.
    this.endSleep(name, now - 1);
    if (!this.isQuiet) return false;
    const heartbeat = this.byName.get(name);
    if (heartbeat === undefined) this.byName.set(name, { sentAt: now, skippedAt: null });
    else if (
      !hasSucceeded ||
      heartbeat.sentAt < this.quietSince ||
      now - heartbeat.sentAt >= sendEveryMs(machines.size)
    )
      heartbeat.sentAt = now;
    else {
      heartbeat.skippedAt = now;
      this.shown = undefined;
      return true;
    }
    return false;
  }

  sleep(name: string, address: Address, key: string, periodMs: number): number {
    const { now, machines } = this.kernel;
    if (machines.size <= LARGE.machines) return periodMs;
    this.sleepers.set(name, [address, key, periodMs]);
    const { sentAt } = this.byName.get(name) as Heartbeat;
    return Math.ceil((sentAt + sendEveryMs(machines.size) - now) / periodMs) * periodMs;
  }

  skippedAt(name: string, until = this.kernel.now): number {
    const skippedAt = this.byName.get(name)?.skippedAt ?? Number.NEGATIVE_INFINITY;
    const periodMs = this.sleepers.get(name)?.[2];
    return periodMs === undefined ? skippedAt : until - ((until - skippedAt) % periodMs);
  }

  private endSleep(name: string, until: number): void {
    if (!this.sleepers.has(name)) return;
    (this.byName.get(name) as Heartbeat).skippedAt = this.skippedAt(name, until);
    this.sleepers.delete(name);
  }

  wake(): void {
    const { kernel } = this;
    for (const [name, [address, key, periodMs]] of this.sleepers) {
      this.endSleep(name, kernel.now);
      if (kernel.processes.has(address))
        kernel.setTimer(address, key, this.skippedAt(name) + periodMs, FORGOTTEN, true);
    }
  }
}
