/** A long wait of the cluster, as the page shows it. */
import { useStore } from 'zustand';
import { prefersReducedMotion } from '../../client/client.ts';
import { AFTERWORDS, type Beat } from '../../model/protocol/story.ts';
import { useSession } from './context.ts';
import type { Session } from './session.ts';

export interface LongWait {
  /** The step that comes after it. */
  readonly beat: Beat;
  /** Nothing is going to get better, so the reader has the action's result already, and that is what is said. */
  readonly followsResult: boolean;
}

/** These steps report that what has failed still fails. */
const STILL_FAILING: ReadonlySet<Beat['fact']['say']> = new Set(['rollout-stuck', 'again', 'app-stuck', ...AFTERWORDS]);

/** The wait that is being counted down, if there is one. */
export function longWaitIn({ playback, story }: Session): LongWait | undefined {
  const { countdown } = playback.getState();
  const coming = countdown && story.getState().story?.beats.slice(countdown.beat);
  const beat = coming?.[0];
  return beat && { beat, followsResult: coming.every(({ fact }) => STILL_FAILING.has(fact.say)) };
}

export function useLongWait(): LongWait | undefined {
  const session = useSession();
  useStore(session.playback, ({ countdown }) => countdown?.beat);
  useStore(session.story, ({ story }) => story?.beats);
  return longWaitIn(session);
}

/** Whether the story stands before a wait that the reader can skip. */
export const useIsWaiting = (): boolean =>
  useStore(useSession().playback, ({ countdown }) => countdown !== undefined && !countdown.isEnding);

export const skipWait = (session: Session): void => session.source.beat('skip', prefersReducedMotion());
