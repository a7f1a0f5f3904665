import { phrase } from '../../../words/spoken.ts';
import type { KindPage } from './kind.ts';

export const priorityClass: KindPage = {
  about: phrase('A named priority for pods: higher ones are tried first and may push lower ones off a node.'),
};
