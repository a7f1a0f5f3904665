import { phrase } from '../../../words/spoken.ts';
import type { KindPage } from './kind.ts';

export const csiDriver: KindPage = {
  about: phrase(
    'Says how Kubernetes should treat the volumes of one storage driver, such as whether they must be attached first.',
  ),
};
