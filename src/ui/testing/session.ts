import type { ClusterSource } from '../../model/channel/source.ts';
import { createSession } from '../session/create-session.ts';
import { createReadOnlySource, type ReadOnlySource } from '../session/read-only-source.ts';
import type { Session } from '../session/session.ts';

/** A session without an engine. The test emits its events, and supplies the commands that it wants to observe. */
export function createTestSession(
  commands: Partial<ClusterSource> = {},
): Session & { readonly source: ReadOnlySource } {
  const source = { ...createReadOnlySource(), isConnected: () => true, ...commands };
  return Object.assign(createSession(source), { source });
}
