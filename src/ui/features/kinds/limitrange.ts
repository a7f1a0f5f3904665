import { phrase } from '../../../words/spoken.ts';
import type { KindPage } from './kind.ts';

export const limitRange: KindPage = {
  about: phrase('Defaults and limits for single pods of a namespace, filled in at admission.'),
};
