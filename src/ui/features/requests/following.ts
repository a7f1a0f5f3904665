import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { FollowedRequest, RequestLike } from '../../../model/cluster.ts';
import { cluster, isConnected } from '../../session/cluster.ts';
import { mirror } from '../../session/mirror.ts';
import { playback } from '../../session/playback.ts';

interface Followed {
  /** The stage shows its way, and time stands still meanwhile. */
  readonly request: FollowedRequest | null;
  /** The moment at which it stands, and whether it ran before. */
  readonly at: number;
  readonly wasPlaying: boolean;
}

const NONE: Followed = { request: null, at: 0, wasPlaying: false };

const followed = createStore<Followed>(() => NONE);

export const useFollowed = (): FollowedRequest | null => useStore(followed, ({ request }) => request);

// Whatever moves time gives the stage back to the cluster.
mirror.subscribe('place', () => followed.setState(NONE));
playback.subscribe(({ frameNow, playing }) => {
  const { request, at } = followed.getState();
  if (request !== null && (playing || frameNow !== at)) followed.setState(NONE);
});

/** Follows the newest request of that sort hop by hop; false when none is kept any more. */
export async function followOne(like: RequestLike): Promise<boolean> {
  if (!isConnected()) return false;
  const wasPlaying = playback.getState().playing || followed.getState().wasPlaying;
  cluster().pause();
  const request = await cluster().query({ ask: 'follow', like });
  followed.setState({ request, at: mirror.now, wasPlaying });
  if (request === null) stopFollowing();
  return request !== null;
}

/** Back to the cluster, which goes on if it did before. */
export function stopFollowing(): void {
  if (followed.getState().wasPlaying) cluster().play();
  followed.setState(NONE);
}
