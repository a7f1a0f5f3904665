import type { KindPage } from './kind.ts';
import { ABOUT } from './text.ts';

export const clusterRoleBinding: KindPage = {
  about: ABOUT.clusterRoleBinding,
};
