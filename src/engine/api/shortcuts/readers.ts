/** A shortcut ends when somebody outside the cluster's own components starts to look at what it would change. */
import type { Env } from '../../kernel/types.ts';

type Shortcuts = Pick<Env, 'heartbeats' | 'backlog'>;

/** A read of Leases shows a skipped renewal once. The renewals after it are stored, each with a version of its own. */
export function noteRead({ heartbeats }: Shortcuts, kind: string): void {
  if (kind === 'Lease') heartbeats?.interrupt();
}

/** A watch sees each write. Without a kind, it watches everything. */
export function noteWatch({ heartbeats, backlog }: Shortcuts, kind?: string): void {
  backlog?.watch();
  if (kind === undefined || kind === 'Lease' || kind === 'Node') heartbeats?.watch();
}
