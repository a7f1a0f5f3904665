import { phrase } from '../../../words/spoken.ts';
import type { KindPage } from './kind.ts';

export const role: KindPage = {
  about: phrase('A list of things that may be done in one namespace.'),
};
