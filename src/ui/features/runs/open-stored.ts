/** How the full page stores the reader's clusters, and opens them again. */
import type { Session } from '../../session/session.ts';
import { type Listed, migrateReleased } from './clusters.ts';
import { keeperOf } from './keep.ts';
import { addressNow, continueInLearn, forgetPointers, workToResume } from './kept.ts';
import { load } from './runs.ts';
import { TEXT } from './text.ts';

type Outcome = 'shown' | 'notShown' | 'gone';

export async function startKeeping(session: Session, beginsByAddress: boolean): Promise<void> {
  keeperOf(session).start({ addressOf: addressNow, beginsByAddress });
  await migrateReleased();
}

export async function resumeTab(session: Session): Promise<Outcome> {
  await migrateReleased();
  const { id } = workToResume() ?? {};
  const outcome = id === undefined ? 'gone' : await openHere(session, id);
  if (outcome !== 'gone') return outcome;
  forgetPointers((pointer) => pointer.id === id);
  if (id === undefined || workToResume()?.id !== id) return 'gone';
  // The tab cannot forget it, so a new start would only come here again.
  session.past.setState({ loading: undefined, loaded: { type: 'loaded', name: TEXT.beforeReload, isCancelled: true } });
  return 'notShown';
}

/** An exercise or an exam goes on in its own page. */
export async function openListed(session: Session, cluster: Listed): Promise<Outcome> {
  if (cluster.page === undefined) return openHere(session, cluster.id);
  continueInLearn(cluster.id, cluster.page);
  return 'notShown';
}

const openHere = (session: Session, id: string): Promise<Outcome> =>
  keeperOf(session).open(id, (text, point) => load(session, TEXT.beforeReload, async () => text, point));
