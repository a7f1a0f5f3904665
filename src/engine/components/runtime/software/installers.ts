import type { Secret, ValidatingWebhookConfiguration } from '../../../../model/api/generated/types.ts';
import { encodeBase64 } from '../../../api/base64.ts';
import type { Call } from '../../../api/client/messages.ts';
import { sha256Hex } from '../../../kernel/sha256.ts';
import type { Io, Program, Programs, Run } from '../../../os/shell/world.ts';
import { option } from './behaviour.ts';

export const ACCOUNT = '/var/run/secrets/kubernetes.io/serviceaccount';
const REGISTRATION = '/apis/admissionregistration.k8s.io/v1';
const secrets = (namespace: string): string => `/api/v1/namespaces/${namespace}/secrets`;
const pem = (type: string, text: string): string =>
  encodeBase64(`-----BEGIN ${type}-----\n${encodeBase64(text)}\n-----END ${type}-----\n`);

/** A call is answered with its object, or with nothing if that exists already. */
function* api<T>(call: Call): Run<T> {
  const asked: ApiCall = { ask: 'request', call };
  return (yield asked) as T;
}

export interface ApiCall {
  readonly ask: 'request';
  readonly call: Call;
}

const get = <T>(path: string): Run<T> => api({ method: 'GET', path });

const create = (namespace: string, name: string | undefined, data: Secret['data']): Run<unknown> =>
  api({
    method: 'POST',
    path: secrets(namespace),
    body: { apiVersion: 'v1', kind: 'Secret', metadata: { name }, data },
  });

const namespaceOf = (io: Io): string => io.world.readFile(`${ACCOUNT}/namespace`) ?? 'default';
/** Stands for what the program would draw by chance. */
const secretOf = (io: Io): string => sha256Hex(io.world.hostname).slice(0, 16);

const certificates = (name: string, key: string) => ({
  'ca.crt': pem('CERTIFICATE', `CN=${name}-ca`),
  'tls.crt': pem('CERTIFICATE', `CN=${name}`),
  'tls.key': pem('EC PRIVATE KEY', key),
});

/** Tells the API server whom to trust for the webhooks of a configuration. */
function* inject(
  phase: string,
  name: string | undefined,
  caBundle: string | undefined,
  failurePolicy?: string,
): Run<void> {
  const path = `${REGISTRATION}/${phase}webhookconfigurations/${name}`;
  const configuration = yield* get<ValidatingWebhookConfiguration>(path);
  const webhooks = (configuration.webhooks ?? []).map((hook) => ({
    ...hook,
    ...(failurePolicy && { failurePolicy }),
    clientConfig: { ...hook.clientConfig, caBundle: caBundle ?? '' },
  }));
  yield* api({ method: 'PUT', path, body: { ...configuration, webhooks } });
}

/** By the end of the image's name. Source: the options and Roles in each project's install file. */
const INSTALLERS: Programs = {
  *'/kube-webhook-certgen'(argv, io) {
    const namespace = option(argv, 'namespace') ?? namespaceOf(io);
    const name = option(argv, 'secret-name');
    const [ca = 'ca', cert = 'cert', keyName = 'key'] = ['ca-name', 'cert-name', 'key-name'].map((flag) =>
      option(argv, flag),
    );
    const made = certificates(option(argv, 'host')?.split(',')[0] ?? '', secretOf(io));
    if (argv.includes('create'))
      yield* create(namespace, name, { [ca]: made['ca.crt'], [cert]: made['tls.crt'], [keyName]: made['tls.key'] });
    if (!argv.includes('patch') || !option(argv, 'webhook-name')) return 0;
    const { data } = yield* get<Secret>(`${secrets(namespace)}/${name}`);
    for (const phase of ['validating', 'mutating'].filter((one) => option(argv, `patch-${one}`) !== 'false'))
      yield* inject(phase, option(argv, 'webhook-name'), data?.[ca], option(argv, 'patch-failure-policy'));
    return 0;
  },
  *'/argocd'(argv, io) {
    if (argv.includes('redis-initial-password'))
      yield* create(namespaceOf(io), 'argocd-redis', { auth: encodeBase64(secretOf(io)) });
    if (argv[1]?.endsWith('argocd-server'))
      yield* create(namespaceOf(io), 'argocd-initial-admin-secret', { password: encodeBase64(secretOf(io)) });
    return 0;
  },
  *'metallb/controller'(_argv, io) {
    const memberlist = io.get('METALLB_ML_SECRET_NAME');
    if (memberlist) yield* create(namespaceOf(io), memberlist, { secretkey: encodeBase64(secretOf(io)) });
    const { items } = yield* get<{ items: Secret[] }>(secrets(namespaceOf(io)));
    const secret = items.find(({ metadata }) => /webhook.*-cert$/.test(metadata.name));
    if (secret === undefined) return 0;
    const data = { ...certificates('metallb-webhook-service', secretOf(io)), ...secret.data };
    yield* api({
      method: 'PUT',
      path: `${secrets(namespaceOf(io))}/${secret.metadata.name}`,
      body: { ...secret, data },
    });
    yield* inject('validating', 'metallb-webhook-configuration', data['ca.crt']);
    return 0;
  },
  *'/contour'(argv, io) {
    if (!argv.includes('certgen')) return 0;
    for (const name of ['contour', 'envoy'])
      yield* create(namespaceOf(io), `${name}cert`, certificates(name, secretOf(io)));
    return 0;
  },
  *'envoyproxy/gateway'(argv, io) {
    for (const name of argv.includes('certgen') ? ['envoy-gateway', 'envoy'] : [])
      yield* create(namespaceOf(io), name, certificates(name, secretOf(io)));
    return 0;
  },
  *'/nginx-gateway-fabric'(argv, io) {
    for (const name of argv.includes('generate-certs') ? ['server-tls', 'agent-tls'] : [])
      yield* create(namespaceOf(io), option(argv, `${name}-secret`) ?? name, certificates(name, secretOf(io)));
    return 0;
  },
  *'kedacore/keda'(argv, io) {
    if (option(argv, 'enable-cert-rotation') === 'true')
      yield* create(
        namespaceOf(io),
        option(argv, 'cert-secret-name') ?? 'kedaorg-certs',
        certificates('keda-operator', secretOf(io)),
      );
    return 0;
  },
  *'/cert-manager-webhook'(argv, io) {
    const name = option(argv, 'dynamic-serving-ca-secret-name');
    if (name)
      yield* create(
        option(argv, 'dynamic-serving-ca-secret-namespace') ?? namespaceOf(io),
        name,
        certificates('cert-manager-webhook', secretOf(io)),
      );
    return 0;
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
    return 0;
  },
};

/** What the program of this image makes for others when it starts. */
export const installerOf = (image: string): Program | undefined =>
  Object.entries(INSTALLERS).find(([end]) => image.endsWith(end))?.[1];
