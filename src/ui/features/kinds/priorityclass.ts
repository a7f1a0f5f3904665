import type { KindPage } from './kind.ts';
import { ABOUT } from './text.ts';

export const priorityClass: KindPage = {
  about: ABOUT.priorityClass,
};
