import { phrase } from '../../words/spoken.ts';
import type { KindPage } from './kind.ts';

export const ingress: KindPage = {
  about: phrase(
    'Which Service answers which requests from outside, by host and path. A program in the cluster reads it and does so; without one it does nothing.',
  ),
};
