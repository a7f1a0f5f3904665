import type { KindPage } from './kind.ts';
import { ABOUT } from './text.ts';

export const configMap: KindPage = {
  about: ABOUT.configMap,
};
