import type { Conditions } from './disturbances.ts';
import type { HeartbeatSkipping } from './types.ts';

/** Longer than a cluster needs to notice a failure: a node's grace period, or a master lease after an election. */
export const QUIET_AFTER_MS = 60_000;
/**
 * A heartbeat is sent all the same every five minutes, to find what changes without an event, such as a certificate
 * that is about to expire. Each further thousand machines add five minutes, so that these messages do not grow with the cluster.
 */
const sendEveryMs = (machines: number): number => 300_000 * Math.max(1, Math.floor(machines / 1000));

interface ClusterConditions extends Conditions {
  readonly machines: ReadonlyMap<string, unknown>;
}

interface Heartbeat {
  /** When it was last sent in a quiet cluster. */
  sentAt: number;
  skippedAt: number | null;
}

export interface HeartbeatsDump {
  readonly interruptedAt: number | null;
  readonly isWatched: boolean;
  readonly heartbeats: readonly (readonly [name: string, sentAt: number, skippedAt: number | null])[];
}

/**
 * Lets a quiet cluster leave out the messages of heartbeats that would only succeed once more. Their timers keep
 * running: the sender notes the success, and the receiver asks when the last one was due. A cluster is quiet when no
 * user has acted, no process has ended and nothing has been disturbed for a minute (docs/decisions/0004).
 */
export class Heartbeats implements HeartbeatSkipping {
  isWatched: boolean;
  /** Null if nothing has ever interrupted the quiet. */
  private interruptedAt: number | null;
  private readonly byName = new Map<string, Heartbeat>();
  private readonly kernel: ClusterConditions;

  constructor(
    kernel: ClusterConditions,
    { interruptedAt = null, isWatched = false, heartbeats = [] }: Partial<HeartbeatsDump>,
  ) {
    this.kernel = kernel;
    this.interruptedAt = interruptedAt;
    this.isWatched = isWatched;
    for (const [name, sentAt, skippedAt] of heartbeats) this.byName.set(name, { sentAt, skippedAt });
  }

  dump(): HeartbeatsDump {
    const heartbeats = [...this.byName].map(([name, { sentAt, skippedAt }]) => [name, sentAt, skippedAt] as const);
    return { interruptedAt: this.interruptedAt, isWatched: this.isWatched, heartbeats };
  }

  interrupt(): void {
    this.interruptedAt = this.kernel.now;
  }

  watch(): void {
    this.isWatched = true;
  }

  skip(name: string, hasSucceeded: boolean): boolean {
    const { now, disturbances, machines } = this.kernel;
    const quietSince = (this.interruptedAt ?? Number.NEGATIVE_INFINITY) + QUIET_AFTER_MS;
    if (now < quietSince || this.isWatched || (disturbances !== null && disturbances.active.size > 0)) return false;
    const heartbeat = this.byName.get(name);
    if (heartbeat === undefined) this.byName.set(name, { sentAt: now, skippedAt: null });
    else if (!hasSucceeded || heartbeat.sentAt < quietSince || now - heartbeat.sentAt >= sendEveryMs(machines.size))
      heartbeat.sentAt = now;
    else {
      heartbeat.skippedAt = now;
      return true;
    }
    return false;
  }

  skippedAt(name: string): number {
    return this.byName.get(name)?.skippedAt ?? Number.NEGATIVE_INFINITY;
  }
}
