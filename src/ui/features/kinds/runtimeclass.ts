import { phrase } from '../../../words/spoken.ts';
import type { KindPage } from './kind.ts';

export const runtimeClass: KindPage = {
  about: phrase(
    'A way to run containers, such as in a sandbox of its own. A node can only do it if its container runtime was set up for it.',
  ),
};
