import type { KindPage } from './kind.ts';
import { ABOUT } from './text.ts';

export const secret: KindPage = {
  about: ABOUT.secret,
};
