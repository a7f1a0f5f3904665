import type { KindPage } from './kind.ts';
import { ABOUT } from './text.ts';

export const limitRange: KindPage = {
  about: ABOUT.limitRange,
};
