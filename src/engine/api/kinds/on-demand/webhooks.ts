import type {
  MutatingWebhook,
  MutatingWebhookConfiguration,
  ValidatingWebhookConfiguration,
} from '../../../../model/api/generated/types.ts';
import { deepEqual } from '../../share.ts';
import { created } from '../columns.ts';
import type { Behaviour } from '../kind.ts';
import { withReservedNames } from './reserved-names.ts';
import { validateWebhooks } from './webhook-checks.ts';

export type WebhookConfiguration = MutatingWebhookConfiguration | ValidatingWebhookConfiguration;

/** Both kinds of configuration; `ownDefaults` are those that only one of them has. */
export const webhookConfiguration = (ownDefaults: Partial<MutatingWebhook>): Behaviour<WebhookConfiguration> =>
  withReservedNames<WebhookConfiguration>({
    needsVersion: true,
    hasGeneration: true,
    isNewGeneration: (given, old) => !deepEqual(given.webhooks, old.webhooks),
    defaults: (given) =>
      given.webhooks
        ? { ...given, webhooks: given.webhooks.map((hook) => withDefaults({ ...ownDefaults, ...hook })) }
        : given,
    checks: { create: validateWebhooks, update: validateWebhooks },
    columns: {
      names: 'Name,Webhooks:i,Age',
      cells: (given, now) => [given.metadata.name, given.webhooks?.length ?? 0, created(given, now)],
    },
  });

/** Source: pkg/apis/admissionregistration/v1/defaults.go */
function withDefaults(hook: MutatingWebhook): MutatingWebhook {
  const { rules, clientConfig = {} } = hook;
  return {
    failurePolicy: 'Fail',
    matchPolicy: 'Equivalent',
    namespaceSelector: {},
    objectSelector: {},
    timeoutSeconds: 10,
    ...hook,
    clientConfig: clientConfig.service
      ? { ...clientConfig, service: { port: 443, ...clientConfig.service } }
      : clientConfig,
    ...(rules && { rules: rules.map((rule) => ({ scope: '*', ...rule })) }),
  };
}
