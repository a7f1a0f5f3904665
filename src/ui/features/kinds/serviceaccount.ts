import type { KindPage } from './kind.ts';
import { ABOUT } from './text.ts';

export const serviceAccount: KindPage = {
  about: ABOUT.serviceAccount,
};
