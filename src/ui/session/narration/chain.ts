/** "How it happened": the steps of a story that has ended. Steps shows them, and a lesson or the wall lists them beside the map. */
import { createStore } from 'zustand/vanilla';
import type { Beat } from '../../../model/protocol/story.ts';
import { showsStep } from '../../../model/shown-parts.ts';
import { drawsMap, FIRST_VIEW } from '../../../model/view-addresses.ts';
import { linksOf } from '../../../scene/kit/chain.ts';
import type { Chain } from '../../../scene/kit/focus.ts';
import { diagnosisStore } from '../diagnosis/store.ts';
import { perSession } from '../per-session.ts';
import { seek } from '../seek.ts';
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
  /** The place of the one among them that the reader has chosen. */
  readonly chosen?: number;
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

/** Offers steps that no story has told. Choosing one never moves the clock. */
export function recount(session: Session, recounted: readonly Beat[] | undefined): void {
  chainStore(session).setState(({ chosen }) => ({ recounted, chosen: recounted && chosen }));
  update(session);
}

/** On the wall, which has no room for Steps, the map lists them. */
export function toggleChain(session: Session): void {
  const isOpened = chainStore(session).getState().chain?.isOpened === true;
  if (!isOpened && !drawsMap(session.view.getState().address)) openView(session, FIRST_VIEW);
  chainStore(session).setState({ opened: isOpened ? undefined : session.story.getState().story?.id });
  update(session);
}

/** Stays at that step. A lesson tells its stop again from there. */
export function goToStep(session: Session, place: number): void {
  const { stop } = session.direction.getState();
  const { recounted, chosen } = chainStore(session).getState();
  if (stop !== undefined) stop.goToStep?.(place);
  else if (recounted) chainStore(session).setState({ chosen: chosen === place ? undefined : place });
  else {
    session.source.pause();
    const earlier = place < 0 ? session.story.getState().earlier?.at(place) : undefined;
    if (earlier) seek(session, earlier.to);
    else goToBeat(session, place);
  }
}

/** The same from the list on the map, which stays in sight. */
export function goBackToStep(session: Session, place: number): void {
  if (session.direction.getState().stop === undefined)
    chainStore(session).setState({ opened: session.story.getState().story?.id });
  goToStep(session, place);
}

function update(session: Session): void {
  const store = chainStore(session);
  const before = store.getState();
  const { isOffered, chain } = before.recounted
    ? { isOffered: linksOf(before.recounted).length > 0, chain: undefined }
    : chainNow(session, before.opened);
  // An equal chain must not have the map drawn again.
  if (isOffered !== before.isOffered || JSON.stringify(chain) !== JSON.stringify(before.chain))
    store.setState({ isOffered, chain });
}

/** The steps name what has prepared an exercise, and why its pods fail. */
export function isWithheld(session: Session): boolean {
  const { story } = session.story.getState();
  const { commandsFrom = 0, stop } = session.direction.getState();
  const isSecret = diagnosisStore(session).getState().isSecret || session.view.getState().staging?.secrets?.answer;
  return Boolean(isSecret || stop?.isChallenge) || (story !== undefined && story.since < commandsFrom);
}

function chainNow(session: Session, opened: number | undefined): ChainState {
  const state = session.story.getState();
  const { story, told } = state;
  const { stop, only } = session.direction.getState();
  const { address, ledBy } = session.view.getState();
  if (story === undefined || told === undefined || isWithheld(session)) return { isOffered: false };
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
