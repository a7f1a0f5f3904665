import type { KindPage } from './kind.ts';
import { ABOUT } from './text.ts';

export const podDisruptionBudget: KindPage = {
  about: ABOUT.podDisruptionBudget,
};
