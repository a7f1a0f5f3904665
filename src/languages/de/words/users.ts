import type { UsersFacts } from '../../../words/facts.ts';
import type { Words } from '../../../words/language.ts';
import { by, decimal, serviceName } from './grammar.ts';

export const USERS: Words<UsersFacts> = {
  'users-ask': ({ users, to, from, perSecond }) =>
    `${who(users)}${from === undefined ? '' : ` auf ${from.replace(/^Pod\//, 'Pod ')}`} fragen ${to.startsWith('Service/') ? serviceName(to) : to} ${often(perSecond)} an.`,
  'users-rest': ({ users }) => `${who(users)} fragen nicht mehr an.`,
};

const who = (users = 'users'): string => (users === 'users' ? 'Nutzer' : `Die Nutzer „${users}“`);

const often = (perSecond: number): string =>
  decimal(perSecond < 1 ? `alle ${1 / perSecond} s` : `${by(perSecond, 'ein', `${perSecond}-`)}mal pro Sekunde`);
