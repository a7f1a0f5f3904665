import type { KindPage } from './kind.ts';
import { ABOUT } from './text.ts';

export const networkPolicy: KindPage = {
  about: ABOUT.networkPolicy,
};
