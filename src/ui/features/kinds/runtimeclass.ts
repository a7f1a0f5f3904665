import type { KindPage } from './kind.ts';
import { ABOUT } from './text.ts';

export const runtimeClass: KindPage = {
  about: ABOUT.runtimeClass,
};
