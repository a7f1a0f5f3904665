import { Refusal } from '../../../model/protocol/act.ts';
import type { UsersSpec } from '../../../model/views/users.ts';
import { newUsers, type UsersState } from './state.ts';

const DEFAULT_NAME = 'users';
/** Each of them may send a thousand requests a second. */
const MAX_USERS = 20;

/**
 * From now on they ask; who has their name already does this instead, and is counted anew. What connection
 * they have they keep.
 */
export function beginUsers(usersState: UsersState, spec: UsersSpec, now: number): void {
  const { name = DEFAULT_NAME } = spec;
  const place = usersState.users.findIndex((one) => one.name === name);
  const before = usersState.users[place];
  const isSameWay = before?.spec.to === spec.to && before.spec.from === spec.from && spec.keepAlive;
  // Scripts come after all others.
  const others = usersState.users.filter(({ script }) => script === undefined).length;
  if (place < 0 && others >= MAX_USERS) throw new Refusal(`there are ${MAX_USERS} users already`);
  usersState.users.splice(place < 0 ? others : place, place < 0 ? 0 : 1, {
    ...newUsers(usersState, name, spec, now),
    ...(before?.calledServices && { calledServices: before.calledServices }),
    ...(before?.forDisplay &&
      before.spec.to === spec.to && {
        forDisplay: {
          points: before.forDisplay.points,
          formerIds: [...before.forDisplay.formerIds.slice(-MAX_USERS), before.id],
        },
      }),
    connection: isSameWay ? (before?.connection ?? null) : null,
    ...(isSameWay && before?.pool && { pool: before.pool.slice(0, (spec.connections ?? 1) - 1) }),
  });
}

/** They send nothing more but the retries of what they have sent. Throws a `Refusal` for a name that nobody has. */
export function endUsers({ users }: UsersState, name: string | undefined): void {
  const meant = users.filter((one) => name === undefined || one.name === name);
  if (name !== undefined && meant.length === 0) throw new Refusal(`there are no users named ${name}`);
  for (const one of meant) {
    one.isAsking = false;
    one.connection = null;
    delete one.pool;
  }
}
