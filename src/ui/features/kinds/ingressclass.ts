import type { KindPage } from './kind.ts';
import { ABOUT } from './text.ts';

export const ingressClass: KindPage = {
  about: ABOUT.ingressClass,
};
