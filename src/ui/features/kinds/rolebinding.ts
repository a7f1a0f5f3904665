import { phrase } from '../../../words/spoken.ts';
import type { KindPage } from './kind.ts';

export const roleBinding: KindPage = {
  about: phrase('Gives the permissions of a role to someone, in one namespace.'),
};
