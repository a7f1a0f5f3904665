import type { KindPage } from './kind.ts';
import { ABOUT } from './text.ts';

export const controllerRevision: KindPage = {
  about: ABOUT.controllerRevision,
};
