import { phrase } from '../../../words/spoken.ts';
import type { KindPage } from './kind.ts';

export const controllerRevision: KindPage = {
  about: phrase('A kept version of a template, so that one can go back to it.'),
};
