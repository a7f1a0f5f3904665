import type { KindPage } from './kind.ts';
import { ABOUT } from './text.ts';

export const clusterRole: KindPage = {
  about: ABOUT.clusterRole,
};
