import type { KindPage } from './kind.ts';
import { ABOUT } from './text.ts';

export const roleBinding: KindPage = {
  about: ABOUT.roleBinding,
};
