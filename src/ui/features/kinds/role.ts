import type { KindPage } from './kind.ts';
import { ABOUT } from './text.ts';

export const role: KindPage = {
  about: ABOUT.role,
};
