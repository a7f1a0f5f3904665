import { Queue } from '../../../client/queue.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import { type Answer, load } from './request.ts';

interface Browsing {
  /** Empty where the Browser offers the cluster's addresses. */
  readonly address: string;
  /** Those that were shown before, oldest first. */
  readonly earlier: readonly string[];
  readonly isLoading: boolean;
  readonly answer: Answer | undefined;
}

const BLANK: Browsing = { address: '', earlier: [], isLoading: false, answer: undefined };

export const browserStore = perSession((session) => {
  const store = createImmerStore<Browsing>(BLANK);
  let { run } = session.mirror;
  session.mirror.subscribe('place', () => {
    if (session.mirror.run !== run) store.setState(BLANK);
    run = session.mirror.run;
  });
  return store;
});

const requestsOf = perSession(() => new Queue());

export function browse(session: Session, typed: string): Promise<void> {
  const { address: before, earlier } = browserStore(session).getState();
  const address = typed.trim().replace(/^(?![a-z]+:\/\/|$)/i, 'http://');
  return show(session, address, address === before ? earlier : [...earlier, before]);
}

export function goBack(session: Session): Promise<void> {
  const { earlier } = browserStore(session).getState();
  return show(session, earlier.at(-1) ?? '', earlier.slice(0, -1));
}

async function show(session: Session, address: string, earlier: readonly string[]): Promise<void> {
  const store = browserStore(session);
  if (address === '' || !session.source.isConnected()) return store.setState(BLANK);
  store.setState({ address, earlier, isLoading: true });
  const isWanted = (): boolean => store.getState().address === address;
  await requestsOf(session).add(async () => {
    const answer = isWanted() ? await load(session, address) : undefined;
    if (answer !== undefined && isWanted()) store.setState({ address: answer.address, answer, isLoading: false });
  });
}
