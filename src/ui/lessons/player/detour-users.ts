/** A detour shows what an act means for users, so it brings some if the stop has none. */

import type { Service } from '../../../model/api/generated/types.ts';
import { usersPortOf } from '../../../model/apps/users-port.ts';
import { isSystemKey, keyIn } from '../../../model/objects/keys.ts';
import { type ClusterState, objectsOf } from '../../../model/state/cluster-state.ts';
import { endpointsOf } from '../../../model/traffic/requests.ts';
import { ANY_NODE, type UsersSpec } from '../../../model/views/users.ts';
import type { Mirror } from '../../../replay/mirror/mirror.ts';
import { call } from '../../session/calls.ts';
import type { Session } from '../../session/session.ts';
import { PER_SECOND, senderFor } from '../../session/users.ts';
import { lessonStore } from './store.ts';

const FIRST_ANSWERS_MS = 400;

export async function bringUsers(session: Session): Promise<void> {
  const { mirror } = session;
  const users = mirror.users.some(({ isAsking }) => isAsking) ? undefined : newUsers(mirror);
  if (users === undefined) return;
  await call(session, 'run', 'sendUsers', users);
  // In the middle of a stop the question is about this very moment, so no time may pass.
  const isMidway = lessonStore(session).getState().phase === 'playing';
  await call(session, 'run', 'pass', mirror.now + (isMidway ? 0 : FIRST_ANSWERS_MS));
}

/** The teacher has to choose if several Services are equally likely, or if requests could make an autoscaler act. */
function newUsers(mirror: Mirror): UsersSpec | undefined {
  if (mirror.keysOfKind('HorizontalPodAutoscaler').length > 0) return undefined;
  const all = servingIn(mirror);
  const published = all.filter((key) => senderFor(mirror, key) === 'outside');
  const [to, another] = published.length > 0 ? published : all;
  if (to === undefined || another !== undefined) return undefined;
  return { to, from: senderFor(mirror, to), via: ANY_NODE, perSecond: PER_SECOND, waits: true };
}

/** The keys of the Services that have a ready pod, and whose first port is one for users. */
function servingIn(state: ClusterState): string[] {
  return objectsOf<Service>(state, state.keysOfKind('Service'))
    .filter((service) => service.spec.clusterIP !== 'None' && usersPortOf(service) === service.spec.ports?.[0]?.port)
    .map(keyIn)
    .filter((key) => !isSystemKey(key) && endpointsOf(state, key).some(({ isReady, pod }) => isReady && pod));
}
