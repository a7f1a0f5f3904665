import { createStore } from 'zustand/vanilla';
import { whenErased } from '../../kit/storage/erased.ts';
import { store, stored } from '../../kit/stored.ts';
import { guideOf } from '../../session/guide.ts';
import { expectRun } from '../../session/load-run.ts';
import { playUnlessPaused } from '../../session/reader-pause.ts';
import { say } from '../../session/said.ts';
import type { Session } from '../../session/session.ts';
import { openView } from '../../session/view.ts';
import { hasReturned } from './kept.ts';
import { takeRestart } from './restart.ts';
import { TEXT } from './text.ts';
import { keepViewInAddress } from './view-address.ts';

/** Stored if the clock was running, or the page was presenting, when it was left. */
const PLAYING = 'orrery.playing';
const PRESENTING = 'orrery.presenting';

/** Whether the page shows none of the reader's earlier clusters, and may offer one. */
export const mayOfferEarlier = createStore<boolean>(() => false);

/** Shows the tab's cluster again, if the page begins with the `kept` one. From then on what is shown is kept. */
export async function keepForReload(session: Session, beginning: 'address' | 'kept' | 'tour'): Promise<void> {
  const isResumed = beginning === 'kept';
  const { address } = session.view.getState();
  const restart = takeRestart();
  whenErased();
  if (hasReturned() && stored('sessionStorage', PRESENTING)) session.view.setState({ presenting: true });
  addEventListener('pagehide', () => store('sessionStorage', PRESENTING, yesIf(session.view.getState().presenting)));
  const isBack = isResumed && (await bringBack(session, restart?.wasPlaying));
  // The view that an address names counts for more than the one that was kept.
  if (isBack && /[?&]view=/.test(location.search)) openView(session, address);
  keepViewInAddress(session);
  // There is nothing to keep before that, and the engine needs the connection.
  await untilRunning(session);
  if (restart !== undefined) say(session, TEXT.restarted);
  addEventListener('pagehide', () => store('sessionStorage', PLAYING, yesIf(session.playback.getState().playing)));
  await (await import('./open-stored.ts')).startKeeping(session, beginning !== 'tour');
  // Whoever has followed a link to a run or a lesson wants that.
  const isLinked = location.hash !== '' || new URLSearchParams(location.search).has('lesson');
  mayOfferEarlier.setState(!isBack && (isResumed || !isLinked), true);
}

const yesIf = (isSo: boolean): string | undefined => (isSo ? 'yes' : undefined);

/** Resolves once the engine has loaded and sent its first frame. */
export function untilRunning({ mirror }: Session): Promise<void> {
  return new Promise((resolve) => {
    const check = (): void => {
      if (mirror.run <= 0) return;
      stop();
      // Not in the task of the first frame, which is long enough.
      setTimeout(resolve);
    };
    const stop = mirror.subscribe('place', check);
    check();
  });
}

/** Resolves to whether the tab's cluster is shown. */
async function bringBack(
  session: Session,
  wasPlaying = stored('sessionStorage', PLAYING) !== undefined,
): Promise<boolean> {
  expectRun(session);
  const outcome = await (await import('./open-stored.ts')).resumeTab(session);
  // The reader has deleted it in another tab. The tab no longer points to it, and starts as its address says.
  if (outcome === 'gone') location.reload();
  if (outcome !== 'shown') return false;
  const { missed, failing, differences } = session.past.getState().loaded ?? {};
  if (missed !== undefined || failing !== undefined || differences !== undefined) return true;
  session.past.setState({ loaded: undefined });
  say(session, TEXT.backAfterReload);
  if (wasPlaying && guideOf(session) === undefined) playUnlessPaused(session);
  return true;
}
