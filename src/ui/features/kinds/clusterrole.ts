import { phrase } from '../../../words/spoken.ts';
import type { KindPage } from './kind.ts';

export const clusterRole: KindPage = {
  about: phrase('A list of things that may be done. It permits nobody anything until it is bound.'),
};
