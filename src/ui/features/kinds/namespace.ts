import { phrase } from '../../../words/spoken.ts';
import type { KindPage } from './kind.ts';

export const namespace: KindPage = {
  about: phrase('A room for names. It keeps names apart and quotas together; it does not keep traffic apart.'),
};
