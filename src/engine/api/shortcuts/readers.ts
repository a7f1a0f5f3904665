/** A shortcut ends when somebody outside the cluster's own components starts to look at what it would change. */
import type { Env } from '../../kernel/types.ts';

type Shortcuts = Pick<Env, 'heartbeats' | 'backlog'>;

/** Longer than an API server remembers the changes of Leases: for 75 seconds, or the last hundred of them. */
const HISTORY_MS = 90_000;

/**
 * A read of Leases shows a skipped renewal once. The renewals after it are stored, each with a version of its own.
 * Whoever reads Endpoints may be polling them, so they are no longer delayed.
 */
export function noteRead({ heartbeats }: Shortcuts, kind: string): void {
  if (kind === 'Endpoints' && heartbeats) heartbeats.areEndpointsRead = true;
  if (kind !== 'Lease' || heartbeats === undefined) return;
  heartbeats.interrupt(HISTORY_MS);
  heartbeats.shown ??= {};
}

/** A list has shown the Leases with their skipped renewals, so a watch may go on from its revision. */
export function noteListOfLeases({ heartbeats }: Shortcuts, revision: number): void {
  if (heartbeats?.shown && heartbeats.shown.listedAt === undefined) heartbeats.shown = { listedAt: revision };
}

/** A watch sees each write. Without a kind, it watches everything. */
export function noteWatch({ heartbeats, backlog }: Shortcuts, kind?: string): void {
  backlog?.watch();
  if (kind === undefined || kind === 'Lease') heartbeats?.watch();
  if (kind === 'Endpoints' && heartbeats) heartbeats.areEndpointsRead = true;
}
