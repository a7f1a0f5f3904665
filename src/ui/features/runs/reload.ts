import { store, stored } from '../../kit/stored.ts';
import { markOwnFrom } from '../../session/authorship.ts';
import { guideOf } from '../../session/guide.ts';
import { playUnlessPaused } from '../../session/reader-pause.ts';
import { say } from '../../session/said.ts';
import type { Session } from '../../session/session.ts';
import { openView } from '../../session/view.ts';
import { addressNow, type Kept } from './kept.ts';
import { loadRunText } from './runs.ts';
import { TEXT } from './text.ts';
import { keepViewInAddress } from './view-address.ts';

/** Stored if the clock was running when the page was left. */
const PLAYING = 'orrery.playing';

/** Shows the kept work again, if there is any; from then on what is shown is kept. */
export async function keepForReload(session: Session, before: Kept | undefined): Promise<void> {
  const { address } = session.view.getState();
  if (before !== undefined) await bringBack(session, before);
  // The view that an address names counts for more than the one that was kept.
  if (before !== undefined && /[?&]view=/.test(location.search)) openView(session, address);
  keepViewInAddress(session);
  // There is nothing to keep before that, and the engine needs the connection.
  await untilRunning(session);
  addEventListener('pagehide', () =>
    store('sessionStorage', PLAYING, session.playback.getState().playing ? 'yes' : undefined),
  );
  (await import('./keep.ts')).keepWork(session, addressNow);
}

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

async function bringBack(session: Session, { moment, isOwn }: Kept): Promise<void> {
  await loadRunText(session, moment, TEXT.beforeReload);
  const { error, missed, failing, isCancelled } = session.past.getState().loaded ?? {};
  if (isOwn) markOwnFrom(session, session.mirror.run);
  if (isCancelled || error !== undefined || missed !== undefined || failing !== undefined) return;
  session.past.setState({ loaded: undefined });
  say(session, TEXT.backAfterReload);
  if (stored('sessionStorage', PLAYING) && guideOf(session) === undefined) playUnlessPaused(session);
}
