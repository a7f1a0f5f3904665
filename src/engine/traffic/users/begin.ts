import { Refusal } from '../../../model/act.ts';
import type { UsersSpec } from '../../../model/views/users.ts';
import { newUsers, type UsersBook } from './book.ts';

const DEFAULT_NAME = 'users';
/** Each of them may send a thousand requests a second. */
const MAX_USERS = 20;

/**
 * From now on they ask; who has their name already does this instead, and is counted anew. What connection
 * they have they keep.
 */
export function beginUsers(book: UsersBook, spec: UsersSpec, now: number): void {
  const { name = DEFAULT_NAME } = spec;
  const place = book.users.findIndex((one) => one.name === name);
  const before = book.users[place];
  const isSameWay = before?.spec.to === spec.to && before.spec.from === spec.from && spec.keepAlive;
  // Scripts come after all others.
  const others = book.users.filter(({ script }) => script === undefined).length;
  if (place < 0 && others >= MAX_USERS) throw new Refusal(`there are ${MAX_USERS} users already`);
  book.users.splice(place < 0 ? others : place, place < 0 ? 0 : 1, {
    ...newUsers(book, name, spec, now),
    connection: isSameWay ? (before?.connection ?? null) : null,
  });
}

/** They send nothing more. Throws a `Refusal` for a name that nobody has. */
export function endUsers({ users }: UsersBook, name: string | undefined): void {
  const meant = users.filter((one) => name === undefined || one.name === name);
  if (name !== undefined && meant.length === 0) throw new Refusal(`there are no users named ${name}`);
  for (const one of meant) {
    one.isAsking = false;
    one.connection = null;
  }
}
