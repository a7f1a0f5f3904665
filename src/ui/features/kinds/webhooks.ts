import { phrase } from '../../../words/spoken.ts';
import type { KindPage } from './kind.ts';

export const mutatingWebhookConfiguration: KindPage = {
  about: phrase(
    'Names servers that may change an object before the API server stores it. If nobody answers, the request is refused or let through, as the failure policy says.',
  ),
};

export const validatingWebhookConfiguration: KindPage = {
  about: phrase(
    'Names servers that have to agree before the API server stores an object. If nobody answers, the request is refused or let through, as the failure policy says.',
  ),
};
