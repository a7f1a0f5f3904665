import { phrase } from '../../../words/spoken.ts';
import type { KindPage } from './kind.ts';

export const podTemplate: KindPage = {
  about: phrase('A description of pods that is kept for later use. No pod comes of it by itself.'),
};
