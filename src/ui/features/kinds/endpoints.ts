import type { KindPage } from './kind.ts';
import { ABOUT } from './text.ts';

export const endpoints: KindPage = {
  about: ABOUT.endpoints,
};
