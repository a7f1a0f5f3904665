import type { Run } from '../../worker/protocol.ts';
import { cluster } from './cluster.ts';
import { past } from './past.ts';
import { when } from './when.ts';

/** Replays a run, and resolves when it is shown; rejects with a sentence when it cannot be. */
export async function loadRun(run: Run): Promise<void> {
  past.setState({ loading: 0, loaded: undefined });
  cluster().load(run);
  const { loaded } = await when(past, (state) => state.loaded !== undefined);
  if (loaded?.error !== undefined) throw new Error(loaded.error);
}
