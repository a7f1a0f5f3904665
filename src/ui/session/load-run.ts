import type { Run } from '../../model/runs/run.ts';
import { markForeign } from './authorship.ts';
import type { Session } from './session.ts';
import { when } from './when.ts';

/** Says that a run is being opened. What the reader does meanwhile is done in that run. */
export function expectRun({ past, source }: Session): void {
  past.setState({ loading: 0, loaded: undefined });
  source.holdInputs?.(when(past, ({ loaded }) => loaded !== undefined));
}

/** Replays a run. Resolves when it is shown, or with false when that was cancelled; rejects with a sentence when it cannot be. */
export async function loadRun(session: Session, run: Run, resumePoint?: string): Promise<boolean> {
  expectRun(session);
  markForeign(session);
  session.source.load(run, resumePoint);
  const { loaded } = await when(session.past, (state) => state.loaded !== undefined);
  if (loaded?.error !== undefined) throw new Error(loaded.error);
  return loaded?.isCancelled !== true;
}
