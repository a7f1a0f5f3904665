import { phrase } from '../../../words/spoken.ts';
import type { KindPage } from './kind.ts';

export const ingress: KindPage = {
  about: phrase(
    'Which Service answers which requests from outside, by host and path. An Ingress controller carries it out; without one it does nothing.',
  ),
};
