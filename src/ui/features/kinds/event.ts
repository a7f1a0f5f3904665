import { phrase } from '../../../words/spoken.ts';
import type { KindPage } from './kind.ts';

export const event: KindPage = {
  about: phrase('A note that a component left about an object. Events drive nothing: they are for people, and expire.'),
};
