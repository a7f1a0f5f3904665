import type {
  MutatingWebhook,
  MutatingWebhookConfiguration,
  ValidatingWebhookConfiguration,
} from '../../../../model/api/generated/types.ts';
import { deepEqual } from '../../share.ts';
import { created } from '../columns.ts';
import { type Kind, kind } from '../kind.ts';
import { validateWebhooks } from './validation.ts';

export type WebhookConfiguration = MutatingWebhookConfiguration | ValidatingWebhookConfiguration;

function configuration<T extends WebhookConfiguration>(
  name: T['kind'],
  ownDefaults: Partial<MutatingWebhook>,
): Kind<T> {
  return kind<T>('admissionregistration.k8s.io/v1', name, {
    namespaced: false,
    isSeldom: true,
    needsVersion: true,
    hasGeneration: true,
    isNewGeneration: (given, old) => !deepEqual(given.webhooks, old.webhooks),
    categories: ['api-extensions'],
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
}

export const mutatingWebhookConfiguration = configuration<MutatingWebhookConfiguration>(
  'MutatingWebhookConfiguration',
  { reinvocationPolicy: 'Never' },
);
export const validatingWebhookConfiguration = configuration<ValidatingWebhookConfiguration>(
  'ValidatingWebhookConfiguration',
  {},
);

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
