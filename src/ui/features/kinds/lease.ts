import type { KindPage } from './kind.ts';
import { ABOUT } from './text.ts';

export const lease: KindPage = {
  about: ABOUT.lease,
};
