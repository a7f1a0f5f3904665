import type { KindPage } from './kind.ts';
import { ABOUT } from './text.ts';

export const csiDriver: KindPage = {
  about: ABOUT.csiDriver,
};
