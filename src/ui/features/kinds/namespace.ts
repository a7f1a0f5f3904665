import type { KindPage } from './kind.ts';
import { ABOUT } from './text.ts';

export const namespace: KindPage = {
  about: ABOUT.namespace,
};
