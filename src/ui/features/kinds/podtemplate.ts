import type { KindPage } from './kind.ts';
import { ABOUT } from './text.ts';

export const podTemplate: KindPage = {
  about: ABOUT.podTemplate,
};
