import { Queue } from '../../../client/queue.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import { loadFiles, type PageFiles } from './page-files.ts';
import { type Answer, headerOf, load, type Visit } from './request.ts';
import { pageOfPicture, readPage, type ServedPage } from './served-page.ts';

interface Browsing {
  /** Empty where the Browser offers the cluster's addresses. */
  readonly address: string;
  /** Those that were shown before, oldest first. */
  readonly earlier: readonly string[];
  readonly isLoading: boolean;
  readonly answer: Answer | undefined;
  /** Unless the answer is shown as text. */
  readonly served: ServedPage | undefined;
  readonly files: PageFiles;
}

const NO_FILES: PageFiles = new Map();
const BLANK: Browsing = {
  address: '',
  earlier: [],
  isLoading: false,
  answer: undefined,
  served: undefined,
  files: NO_FILES,
};

export const browserStore = perSession((session) => {
  const store = createImmerStore<Browsing>(BLANK);
  let { run } = session.mirror;
  session.mirror.subscribe('place', () => {
    if (session.mirror.run !== run) store.setState(BLANK);
    run = session.mirror.run;
  });
  return store;
});

/** Only the latest visit goes on loading. */
const visitsOf = perSession(() => ({ queue: new Queue(), count: 0 }));

export const browse = (session: Session, typed: string): Promise<void> =>
  follow(session, { address: typed.trim().replace(/^(?![a-z]+:\/\/|$)/i, 'http://') });

export function follow(session: Session, visit: Visit): Promise<void> {
  const { address: before, earlier } = browserStore(session).getState();
  return show(session, visit, visit.address === before ? earlier : [...earlier, before]);
}

/** The answer to a form is reloaded by sending the form again. */
export function reload(session: Session): Promise<void> {
  const { address, answer } = browserStore(session).getState();
  const sent = answer?.address === address ? answer : undefined;
  return follow(session, { address, posted: sent?.posted, passwordFields: sent?.passwordFields });
}

export function goBack(session: Session): Promise<void> {
  const { earlier } = browserStore(session).getState();
  return show(session, { address: earlier.at(-1) ?? '' }, earlier.slice(0, -1));
}

async function show(session: Session, visit: Visit, earlier: readonly string[]): Promise<void> {
  const store = browserStore(session);
  const visits = visitsOf(session);
  const turn = ++visits.count;
  if (visit.address === '' || !session.source.isConnected()) return store.setState(BLANK);
  store.setState({ address: visit.address, earlier, isLoading: true });
  const isWanted = (): boolean => turn === visits.count && store.getState().address !== '';
  await visits.queue.add(async () => {
    if (!isWanted()) return;
    const answer = await load(session, visit);
    const { address } = answer;
    const served = servedBy(answer);
    const { epoch } = session.mirror;
    // After a rewind, another request would begin a branch that the reader has not asked for.
    const fetch = async (file: string): Promise<Answer> =>
      isWanted() && session.mirror.epoch === epoch
        ? load(session, { address: file, isFile: true })
        : { address: file, trouble: 'other' };
    // A form that leads back to its own page is no step for Back.
    const before = earlier.at(-1) === address ? earlier.slice(0, -1) : earlier;
    for await (const files of served ? loadFiles(served, fetch) : [NO_FILES]) {
      if (!isWanted()) return;
      store.setState({ address, earlier: before, answer, served, files, isLoading: false });
    }
  });
}

function servedBy({ address, page }: Answer): ServedPage | undefined {
  if (page === undefined) return undefined;
  const type = headerOf(page, 'content-type') ?? '';
  if (/^image\//i.test(type)) return pageOfPicture(address);
  return /html/i.test(type) && /<[a-z!]/i.test(page.body) ? readPage(page.body, address) : undefined;
}
