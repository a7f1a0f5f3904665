import { phrase } from '../../../words/spoken.ts';
import type { KindPage } from './kind.ts';

export const serviceAccount: KindPage = {
  about: phrase('Who a pod is when it talks to the API server.'),
};
