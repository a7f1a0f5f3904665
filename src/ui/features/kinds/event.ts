import type { KindPage } from './kind.ts';
import { ABOUT } from './text.ts';

export const event: KindPage = {
  about: ABOUT.event,
};
