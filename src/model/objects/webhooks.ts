import { type Fields, fieldsAt, listAt } from '../api/unvalidated.ts';
import { keyOf } from './keys.ts';
import type { ObjectStore } from './object-store.ts';

const keyNamedBy = ({ namespace, name }: Fields): string[] =>
  name ? [keyOf('Service', `${namespace}`, `${name}`)] : [];

/** The keys of the Services that the API server calls for admission. */
export const webhookServicesIn = (store: Pick<ObjectStore, 'list'>): string[] =>
  ['ValidatingWebhookConfiguration', 'MutatingWebhookConfiguration']
    .flatMap((kind) => store.list(kind))
    .flatMap((one) => listAt(one, 'webhooks'))
    .map((hook) => fieldsAt(hook, 'clientConfig', 'service'))
    .flatMap(keyNamedBy);

/** Those to which it passes the requests for an API group. */
export const aggregatedServicesIn = (store: Pick<ObjectStore, 'list'>): string[] =>
  store
    .list('APIService')
    .map((one) => fieldsAt(one, 'spec', 'service'))
    .flatMap(keyNamedBy);
