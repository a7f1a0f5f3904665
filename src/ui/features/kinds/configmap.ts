import { phrase } from '../../../words/spoken.ts';
import type { KindPage } from './kind.ts';

export const configMap: KindPage = {
  about: phrase(
    'Settings for pods to read. A change reaches mounted files after a while, environment variables never.',
  ),
};
