import { phrase } from '../../../words/spoken.ts';
import type { KindPage } from './kind.ts';

export const podDisruptionBudget: KindPage = {
  about: phrase('How many pods may be missing at once when somebody evicts them on purpose.'),
};
