import type { KindPage } from './kind.ts';
import { ABOUT } from './text.ts';

export const resourceQuota: KindPage = {
  about: ABOUT.resourceQuota,
};
