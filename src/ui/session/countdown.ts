/** A long wait of the cluster, as the page shows it. */
import { useStore } from 'zustand';
import { prefersReducedMotion } from '../../client/client.ts';
import { useSession } from './context.ts';
import type { Session } from './session.ts';

/** Whether the story has only failed tries left to tell, the next of them a long time from now. */
export const awaitsOnlyRetries = ({ playback }: Session): boolean =>
  playback.getState().countdown?.followsResult === true;

export const useAwaitsOnlyRetries = (): boolean =>
  useStore(useSession().playback, ({ countdown }) => countdown?.followsResult === true);

/** Whether a countdown takes the place of the sentence. Nobody waits for another failed try. */
export const useHasCountdown = (): boolean =>
  useStore(useSession().playback, ({ countdown }) => countdown?.followsResult === false);

/** Whether the story stands before a wait that the reader can skip. */
export const useIsWaiting = (): boolean =>
  useStore(
    useSession().playback,
    ({ countdown, led }) => countdown?.followsResult === false && !countdown.isEnding && !led,
  );

export const skipWait = (session: Session): void => session.source.beat('skip', prefersReducedMotion());
