import type { Secret, ValidatingWebhookConfiguration } from '../../../../model/api/generated/types.ts';
import { encodeBase64 } from '../../../api/base64.ts';
import type { Call } from '../../../api/client/messages.ts';
import { type Launch, option } from './program.ts';

/** The calls that a program makes when it starts. Each is answered with its object, or with nothing if that exists already. */
export type Chore = Generator<Call, void, unknown>;

/** `secretText` stands for what the program draws by chance. */
type Installer = (launch: Launch, namespace: string, secretText: string) => Chore;

const REGISTRATION = '/apis/admissionregistration.k8s.io/v1';
const secrets = (namespace: string): string => `/api/v1/namespaces/${namespace}/secrets`;
const pem = (type: string, text: string): string =>
  encodeBase64(`-----BEGIN ${type}-----\n${encodeBase64(text)}\n-----END ${type}-----\n`);

const create = (namespace: string, name: string | undefined, data: Secret['data']): Call => ({
  method: 'POST',
  path: secrets(namespace),
  body: { apiVersion: 'v1', kind: 'Secret', metadata: { name }, data },
});

const certificates = (name: string, key: string) => ({
  'ca.crt': pem('CERTIFICATE', `CN=${name}-ca`),
  'tls.crt': pem('CERTIFICATE', `CN=${name}`),
  'tls.key': pem('EC PRIVATE KEY', key),
});

function* get<T>(path: string): Generator<Call, T, unknown> {
  return (yield { method: 'GET', path }) as T;
}

/** Tells the API server whom to trust for the webhooks of a configuration. */
function* inject(phase: string, name: string | undefined, caBundle: string | undefined, failurePolicy?: string): Chore {
  const path = `${REGISTRATION}/${phase}webhookconfigurations/${name}`;
  const configuration = yield* get<ValidatingWebhookConfiguration>(path);
  const webhooks = (configuration.webhooks ?? []).map((hook) => ({
    ...hook,
    ...(failurePolicy && { failurePolicy }),
    clientConfig: { ...hook.clientConfig, caBundle: caBundle ?? '' },
  }));
  yield { method: 'PUT', path, body: { ...configuration, webhooks } };
}

/** By the end of the image's name. Source: the options and Roles in each project's install file. */
const INSTALLERS: Readonly<Record<string, Installer>> = {
  *'/kube-webhook-certgen'({ argv }, own, key) {
    const [namespace, name] = [option(argv, 'namespace') ?? own, option(argv, 'secret-name')];
    const [ca = 'ca', cert = 'cert', keyName = 'key'] = ['ca-name', 'cert-name', 'key-name'].map((flag) =>
      option(argv, flag),
    );
    const made = certificates(option(argv, 'host')?.split(',')[0] ?? '', key);
    if (argv.includes('create'))
      yield create(namespace, name, { [ca]: made['ca.crt'], [cert]: made['tls.crt'], [keyName]: made['tls.key'] });
    if (!argv.includes('patch') || !option(argv, 'webhook-name')) return;
    const { data } = yield* get<Secret>(`${secrets(namespace)}/${name}`);
    for (const phase of ['validating', 'mutating'].filter((one) => option(argv, `patch-${one}`) !== 'false'))
      yield* inject(phase, option(argv, 'webhook-name'), data?.[ca], option(argv, 'patch-failure-policy'));
  },
  *'/argocd'({ argv }, namespace, password) {
    if (argv.includes('redis-initial-password'))
      yield create(namespace, 'argocd-redis', { auth: encodeBase64(password) });
    if (argv[0]?.endsWith('argocd-server'))
      yield create(namespace, 'argocd-initial-admin-secret', { password: encodeBase64(password) });
  },
  *'metallb/controller'({ env }, namespace, key) {
    const memberlist = env('METALLB_ML_SECRET_NAME');
    if (memberlist) yield create(namespace, memberlist, { secretkey: encodeBase64(key) });
    const { items } = yield* get<{ items: Secret[] }>(secrets(namespace));
    const secret = items.find(({ metadata }) => /webhook.*-cert$/.test(metadata.name));
    if (secret === undefined) return;
    const data = { ...certificates('metallb-webhook-service', key), ...secret.data };
    yield { method: 'PUT', path: `${secrets(namespace)}/${secret.metadata.name}`, body: { ...secret, data } };
    yield* inject('validating', 'metallb-webhook-configuration', data['ca.crt']);
  },
  *'/contour'({ argv }, namespace, key) {
    if (!argv.includes('certgen')) return;
    for (const name of ['contour', 'envoy']) yield create(namespace, `${name}cert`, certificates(name, key));
  },
  *'kedacore/keda'({ argv }, namespace, key) {
    if (option(argv, 'enable-cert-rotation') === 'true')
      yield create(namespace, option(argv, 'cert-secret-name') ?? 'kedaorg-certs', certificates('keda-operator', key));
  },
  *'/cert-manager-webhook'({ argv }, namespace, key) {
    const name = option(argv, 'dynamic-serving-ca-secret-name');
    if (name)
      yield create(
        option(argv, 'dynamic-serving-ca-secret-namespace') ?? namespace,
        name,
        certificates('cert-manager-webhook', key),
      );
  },
  *'/cert-manager-cainjector'() {
    for (const phase of ['mutating', 'validating']) {
      const { items } = yield* get<{ items: ValidatingWebhookConfiguration[] }>(
        `${REGISTRATION}/${phase}webhookconfigurations`,
      );
      for (const { metadata } of items) {
        const [namespace, name] = metadata.annotations?.['cert-manager.io/inject-ca-from-secret']?.split('/') ?? [];
        if (namespace)
          yield* inject(phase, metadata.name, (yield* get<Secret>(`${secrets(namespace)}/${name}`)).data?.['ca.crt']);
      }
    }
  },
};

/** What the program of this image makes for others when it starts. */
export const installerOf = (image: string): Installer | undefined =>
  Object.entries(INSTALLERS).find(([end]) => image.endsWith(end))?.[1];
