import { phrase } from '../../../words/spoken.ts';
import type { KindPage } from './kind.ts';

export const clusterRoleBinding: KindPage = {
  about: phrase('Gives the permissions of a role to someone, in the whole cluster.'),
};
