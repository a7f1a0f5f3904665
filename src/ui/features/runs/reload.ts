import { say } from '../../session/said.ts';
import type { Session } from '../../session/session.ts';
import { loadRunText } from './runs.ts';
import { TEXT } from './text.ts';

/** In the tab's own storage: another tab has another cluster. */
const KEY = 'orrery.moment';

/** The moment that this tab showed before it was loaded again, as text; who comes by an address begins anew. */
export function momentBeforeReload(): string | undefined {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  if (navigation?.type !== 'reload' && navigation?.type !== 'back_forward') return undefined;
  const [address, moment] = storage()?.getItem(KEY)?.split('\n') ?? [];
  return address === addressNow() ? moment : undefined;
}

/** Shows that moment again, if there is one; from then on a reload brings back what is shown. */
export async function keepForReload(session: Session, before: string | undefined): Promise<void> {
  if (before !== undefined) await bringBack(session, before);
  const { followMoment } = await import('./moment.ts');
  let isWarned = false;
  followMoment(session, (moment) => {
    if (session.past.getState().loading !== undefined) return;
    try {
      // The address alone makes such a cluster again.
      if (session.mirror.run === 1 && moment.inputs.length === 0) storage()?.removeItem(KEY);
      else storage()?.setItem(KEY, `${addressNow()}\n${JSON.stringify(moment)}`);
    } catch {
      if (!isWarned) say(session, TEXT.tooLargeForReload);
      isWarned = true;
    }
  });
}

async function bringBack(session: Session, moment: string): Promise<void> {
  await loadRunText(session, moment, TEXT.beforeReload);
  const { error, missed } = session.past.getState().loaded ?? {};
  if (error !== undefined || missed !== undefined) return;
  session.past.setState({ loaded: undefined });
  say(session, TEXT.backAfterReload);
}

/** Another language is the same cluster. */
function addressNow(): string {
  const address = new URL(location.href);
  address.searchParams.delete('lang');
  return address.href;
}

function storage(): Storage | undefined {
  try {
    return sessionStorage;
  } catch {
    // Forbidden, as in a sandbox.
    return undefined;
  }
}
