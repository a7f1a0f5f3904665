import type { KindPage } from './kind.ts';
import { ABOUT } from './text.ts';

export const ingress: KindPage = {
  about: ABOUT.ingress,
};
