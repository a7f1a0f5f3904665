import type { KindPage } from './kind.ts';
import { ABOUT } from './text.ts';

export const mutatingWebhookConfiguration: KindPage = {
  about: ABOUT.mutatingWebhookConfiguration,
};

export const validatingWebhookConfiguration: KindPage = {
  about: ABOUT.validatingWebhookConfiguration,
};
