/** When the engine's worker has died, the page starts again from the kept run, with everything that waited for it. */
import type { Run } from '../../../model/runs/run.ts';
import { store, stored } from '../../kit/stored.ts';
import { unsavedWork } from '../../kit/unsaved.ts';
import type { Session } from '../../session/session.ts';
import { TEXT } from '../../session/text.ts';

const RESTART = 'orrery.restart';
/** If it dies again within this time, the cluster comes back paused, so that it cannot go on dying. */
const SOON_MS = 60_000;

interface Restart {
  readonly at: number;
  readonly wasPlaying: boolean;
  readonly isTold?: boolean;
}

const lastRestart = (): Restart | undefined => JSON.parse(stored('sessionStorage', RESTART) ?? 'null') ?? undefined;

/** A run that could not be stored is offered as a file instead. */
export function restartPage({ playback }: Session, run: Run | undefined): void {
  const at = Date.now();
  const wasPlaying = playback.getState().playing && at - (lastRestart()?.at ?? 0) > SOON_MS;
  if (unsavedWork.getState().includes('run')) {
    playback.setState({ missing: undefined, stopped: TEXT.engineDied, stoppedRun: run, playing: false });
    return;
  }
  store('sessionStorage', RESTART, JSON.stringify({ at, wasPlaying } satisfies Restart));
  location.reload();
}

/** The restart that has led to this page, if one has. It is given only once. */
export function takeRestart(): Restart | undefined {
  const restart = lastRestart();
  if (restart === undefined || restart.isTold) return undefined;
  store('sessionStorage', RESTART, JSON.stringify({ ...restart, isTold: true }));
  return restart;
}
