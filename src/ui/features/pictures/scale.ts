/** The buttons that add and remove a replica. Quick clicks add up, although the page still shows the old number. */
import type { Deployment } from '../../../model/api/generated/types.ts';
import type { Action, Attempt } from '../../../scene/kit/scene.ts';
import { attemptOf, scale } from '../../../scene/kit/sheet/acts.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';

export type Scaling = Extract<Action, { do: 'scale' }>;

/** So long after the cluster's answer, the page knows the new number. */
const KNOWN_AFTER_MS = 1_500;

/** For each workload, the latest number that was asked for and that the page may not know yet. */
const askedOf = perSession(() => new Map<string, { readonly replicas: number }>());

/** `send` carries out the act, and resolves when the cluster has answered. */
export async function scaleBy(
  session: Session,
  { key, replicas, by }: Omit<Scaling, 'do'>,
  send: (scaling: Attempt) => Promise<unknown>,
): Promise<void> {
  const asked = askedOf(session);
  // The picture in which the button was pressed can be older than the mirror.
  const stored = session.mirror.object<Deployment>(key)?.spec?.replicas ?? replicas;
  const own = { replicas: Math.max(0, (asked.get(key)?.replicas ?? stored) + by) };
  asked.set(key, own);
  try {
    await send(attemptOf(scale(key, own.replicas)));
  } finally {
    setTimeout(() => asked.get(key) === own && asked.delete(key), KNOWN_AFTER_MS);
  }
}
