import { phrase } from '../../../words/spoken.ts';
import type { KindPage } from './kind.ts';

export const networkPolicy: KindPage = {
  about: phrase(
    'Who may talk to the pods that it selects, or whom they may talk to. All else is dropped where the pod runs.',
  ),
};
