/** A lesson's users follow the calls between apps only if its author says so. Once the reader takes over, they always do. */

import { isOfUsers, type UsersSpec, WITH_CALLS } from '../../model/views/users.ts';
import type { Mirror } from '../../replay/mirror/mirror.ts';
import { call } from './calls.ts';
import { closeLesson, hasLesson } from './guide.ts';
import { isInPast } from './seek.ts';
import type { Session } from './session.ts';

/** Those who would have to begin again. A few counted requests are not sent a second time. */
export const usersWithoutCalls = ({ users }: Mirror): UsersSpec[] =>
  users
    .filter(({ isAsking, isScript }) => isAsking && !isScript)
    .filter(({ spec }) => !spec.followsCalls && spec.times === undefined && isOfUsers(spec))
    .map(({ name, spec }) => ({ ...spec, name }));

/** They are counted anew from here on. */
export async function sendWithCalls(session: Session, specs = usersWithoutCalls(session.mirror)): Promise<void> {
  await Promise.all(specs.map((spec) => call(session, 'run', 'sendUsers', { ...spec, ...WITH_CALLS })));
}

/** Free play goes on in the lesson's cluster. In the past its users stay as they are, because a change would begin a branch. */
export function leaveForFreePlay(session: Session): void {
  const bringsCalls = hasLesson(session) && !isInPast(session);
  closeLesson(session);
  if (bringsCalls) void sendWithCalls(session);
}
