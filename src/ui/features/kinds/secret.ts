import { phrase } from '../../../words/spoken.ts';
import type { KindPage } from './kind.ts';

export const secret: KindPage = {
  about: phrase('Like a ConfigMap, for what should not be shown around. Encoded, not encrypted.'),
};
