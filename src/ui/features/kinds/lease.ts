import { phrase } from '../../../words/spoken.ts';
import type { KindPage } from './kind.ts';

export const lease: KindPage = {
  about: phrase('A sign of life with a time on it: the heartbeat of a node, or the claim of a process that it leads.'),
};
