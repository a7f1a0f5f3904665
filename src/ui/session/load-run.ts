import type { Run } from '../../worker/protocol.ts';
import { markForeign } from './authorship.ts';
import type { Session } from './session.ts';
import { when } from './when.ts';

/** Replays a run. Resolves when it is shown, or with false when that was cancelled; rejects with a sentence when it cannot be. */
export async function loadRun(session: Session, run: Run): Promise<boolean> {
  session.past.setState({ loading: 0, loaded: undefined });
  markForeign(session);
  session.source.load(run);
  const { loaded } = await when(session.past, (state) => state.loaded !== undefined);
  if (loaded?.error !== undefined) throw new Error(loaded.error);
  return loaded?.isCancelled !== true;
}
