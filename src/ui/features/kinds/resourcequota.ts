import { phrase } from '../../../words/spoken.ts';
import type { KindPage } from './kind.ts';

export const resourceQuota: KindPage = {
  about: phrase('A limit for a whole namespace. The API server refuses what would exceed it.'),
};
