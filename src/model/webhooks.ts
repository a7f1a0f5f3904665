import { fieldsAt, listAt } from './dump/dumped.ts';
import { keyOf } from './keys.ts';
import type { ObjectStore } from './object-store.ts';

/** The keys of the Services that the API server calls for admission. */
export const webhookServicesIn = (store: Pick<ObjectStore, 'list'>): string[] =>
  ['ValidatingWebhookConfiguration', 'MutatingWebhookConfiguration']
    .flatMap((kind) => store.list(kind))
    .flatMap((one) => listAt(one, 'webhooks'))
    .map((hook) => fieldsAt(hook, 'clientConfig', 'service'))
    .map(({ namespace, name }) => keyOf('Service', `${namespace}`, `${name}`));
