import { phrase } from '../../../words/spoken.ts';
import type { KindPage } from './kind.ts';

export const ingressClass: KindPage = {
  about: phrase('Says which program looks after the Ingresses that name it.'),
};
