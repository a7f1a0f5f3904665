import { splitKey } from '../../../model/keys.ts';
import type { Action } from '../../../scene/scene.ts';
import { attempt } from '../../session/cluster.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';

/** For each workload, the latest number that was asked for and is still on its way to the API server. */
const askedOf = perSession(() => new Map<string, { readonly replicas: number }>());

/** Adds or removes a replica. Quick clicks add up, although the picture still shows the old number. */
export async function scaleBy(
  session: Session,
  { key, replicas, by }: Extract<Action, { do: 'scale' }>,
): Promise<void> {
  const asked = askedOf(session);
  const own = { replicas: Math.max(0, (asked.get(key)?.replicas ?? replicas) + by) };
  asked.set(key, own);
  const done = attempt(session, { act: 'scale', ref: splitKey(key), ...own });
  if (!session.playback.getState().playing) session.source.play();
  await done;
  if (asked.get(key) === own) asked.delete(key);
}
