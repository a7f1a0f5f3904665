import type { UsersFacts } from '../../../words/facts.ts';
import type { Words } from '../../../words/language.ts';
import { several } from './grammar.ts';

const pace = (perSecond: number): string =>
  perSecond >= 1 ? `${several(perSecond, 'una vez', 'veces')} por segundo` : `cada ${1 / perSecond} s`;

const who = (users = 'users'): string => (users === 'users' ? 'Los usuarios' : `Los usuarios "${users}"`);

export const USERS: Words<UsersFacts> = {
  'users-ask': ({ users, to, from, perSecond }) =>
    `${who(users)} llaman a ${to.replace(/^Service\/[^/]+\/([^/:]+).*/, '$1')} ${pace(perSecond)}${from === undefined ? '' : ` desde ${from.replace(/^Pod\//, 'el pod ')}`}.`,
  'users-rest': ({ users }) => `${who(users)} dejan de llamar.`,
};
