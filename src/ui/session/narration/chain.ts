/** "How it happened": the steps of a story that has ended, numbered on the map. */
import { createStore } from 'zustand/vanilla';
import type { Beat } from '../../../model/protocol/story.ts';
import { showsStep } from '../../../model/shown-parts.ts';
import { drawsMap, FIRST_VIEW } from '../../../model/view-addresses.ts';
import { linksOf } from '../../../scene/kit/chain.ts';
import type { Chain } from '../../../scene/kit/focus.ts';
import { diagnosisStore } from '../diagnosis/store.ts';
import { perSession } from '../per-session.ts';
import type { Session } from '../session.ts';
import { goToBeat, hasNextBeat } from '../story.ts';
import { openView } from '../view.ts';

export interface ChainState {
  /** The reader can ask for the chain, or close it. */
  readonly isOffered: boolean;
  /** The id of the story whose chain the reader has asked for. */
  readonly opened?: number;
  /** In a session that tells no stories: the steps that have followed the last action. */
  readonly recounted?: readonly Beat[];
  /** What the map shows. */
  readonly chain?: Chain;
}

export const chainStore = perSession(
  () => createStore<ChainState>(() => ({ isOffered: false })),
  (session) => {
    for (const store of [session.story, session.direction, diagnosisStore(session)])
      store.subscribe(() => update(session));
    session.view.subscribe((now, before) => {
      if (now.address !== before.address || now.staging !== before.staging) update(session);
    });
    update(session);
  },
);

/** Offers steps that no story has told. Their chain never moves the clock, and closes when they are taken away. */
export function recount(session: Session, recounted: readonly Beat[] | undefined): void {
  chainStore(session).setState({ recounted });
  update(session);
}

export function toggleChain(session: Session): void {
  const isOpened = chainStore(session).getState().chain?.isOpened === true;
  if (!isOpened && !drawsMap(session.view.getState().address)) openView(session, FIRST_VIEW);
  if (chainStore(session).getState().recounted)
    chainStore(session).setState({ chain: isOpened ? undefined : { links: [], isOpened: true } });
  else chainStore(session).setState({ opened: isOpened ? undefined : session.story.getState().story?.id });
  update(session);
}

/** Stays at that step, with the chain still in sight. A lesson tells its stop again from there. */
export function goBackToStep(session: Session, place: number): void {
  const { stop } = session.direction.getState();
  if (stop !== undefined) {
    stop.goToStep?.(place);
    return;
  }
  const { recounted, chain } = chainStore(session).getState();
  if (recounted && chain) {
    chainStore(session).setState({ chain: { ...chain, current: chain.current === place ? undefined : place } });
    return;
  }
  chainStore(session).setState({ opened: session.story.getState().story?.id });
  session.source.pause();
  goToBeat(session, place);
}

function update(session: Session): void {
  const store = chainStore(session);
  const before = store.getState();
  const { isOffered, chain } = before.recounted ? recountedChain(before) : chainNow(session, before.opened);
  // An equal chain must not have the map drawn again.
  if (isOffered !== before.isOffered || JSON.stringify(chain) !== JSON.stringify(before.chain))
    store.setState({ isOffered, chain });
}

function recountedChain({ recounted = [], chain }: ChainState): ChainState {
  const links = linksOf(recounted);
  if (links.length === 0) return { isOffered: false };
  return { isOffered: true, chain: chain && { ...chain, links, leadsBack: true } };
}

function chainNow(session: Session, opened: number | undefined): ChainState {
  const state = session.story.getState();
  const { story, told } = state;
  const { commandsFrom = 0, stop, only } = session.direction.getState();
  const { address, staging, ledBy } = session.view.getState();
  // The steps name what has prepared an exercise, and why its pods fail.
  const isSecret = diagnosisStore(session).getState().isSecret || staging?.secrets?.answer || stop?.isChallenge;
  if (story === undefined || told === undefined || isSecret || story.since < commandsFrom) return { isOffered: false };
  const hasEnded = told.isShown && !hasNextBeat(state);
  if (opened === story.id && stop === undefined) {
    const current = hasEnded && told.isOutdated ? undefined : told.beat;
    return { isOffered: true, chain: { links: linksOf(story.beats), isOpened: true, leadsBack: true, current } };
  }
  const isTold = (beat: Beat): boolean => showsStep(only, beat) && !stop?.passesOver?.(beat);
  const links = hasEnded || stop?.isOver ? linksOf(story.beats.slice(0, told.beat + 1), isTold) : [];
  if (links.length === 0) return { isOffered: false };
  if (stop === undefined && (address !== 'idea/cluster' || ledBy === 'detour')) return { isOffered: true };
  const leadsBack = stop === undefined || (stop.goToStep !== undefined && story.since >= stop.since);
  return { isOffered: stop === undefined, chain: { links, leadsBack } };
}
