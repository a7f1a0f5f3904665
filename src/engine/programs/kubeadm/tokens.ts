/** Bootstrap tokens, and the certificates that control-plane nodes share. Source: cmd/kubeadm/app/cmd/token.go */
import type { ConfigMap, Secret } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { decodeBase64, encodeBase64 } from '../../api/base64.ts';
import { rulesFrom } from '../../api/policy-rules.ts';
import { fromRFC3339, toRFC3339 } from '../../api/time.ts';
import { type Certificate, publicKeyHash } from '../../os/node/certificates.ts';
import { StartError } from '../../os/node/flags.ts';
import { PKI } from '../../os/node/manifests.ts';
import { authority, columns, residual } from './certs.ts';
import type { Session, Work } from './session.ts';

export const SECRETS = '/api/v1/namespaces/kube-system/secrets';
export const TOKEN = /^([a-z0-9]{6})\.([a-z0-9]{16})$/;
export const TOKEN_GROUP = 'system:bootstrappers:kubeadm:default-node-token';
const TYPE = 'bootstrap.kubernetes.io/token';
const RBAC = 'rbac.authorization.k8s.io';

export const randomText = ({ io }: Session, length: number, base: number): string =>
  Array.from({ length }, () => Math.floor(io.world.random() * base).toString(base)).join('');

export const newToken = (session: Session): string => `${randomText(session, 6, 36)}.${randomText(session, 16, 36)}`;

export const fieldsOf = ({ data = {} }: Secret): Record<string, string> =>
  Object.fromEntries(Object.entries(data).map(([key, value]) => [key, decodeBase64(value)]));

export const isExpired = ({ io }: Session, { expiration }: Record<string, string>): boolean =>
  expiration !== undefined && (fromRFC3339(expiration) ?? 0) < io.world.wallNow;

function secret(name: string, fields: Record<string, string>, type = 'Opaque'): KubernetesObject {
  const data = Object.fromEntries(Object.entries(fields).map(([key, value]) => [key, encodeBase64(value)]));
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name, namespace: 'kube-system' },
    type,
    data,
  } as KubernetesObject;
}

export function checkToken(token: string): void {
  if (!TOKEN.test(token))
    throw new StartError(
      `the bootstrap token "${token}" was not of the form "\\\\A([a-z0-9]{6})\\\\.([a-z0-9]{16})\\\\z"`,
    );
}

export function* storeToken(session: Session, token: string, ttlMs = 86_400_000): Work {
  checkToken(token);
  const [id = '', proof = ''] = token.split('.');
  const description = session.flags.text('description');
  const fields = {
    'token-id': id,
    'token-secret': proof,
    'auth-extra-groups': TOKEN_GROUP,
    'usage-bootstrap-authentication': 'true',
    'usage-bootstrap-signing': 'true',
    ...(description && { description }),
    ...(ttlMs > 0 && { expiration: toRFC3339(session.io.world.wallNow + ttlMs) }),
  };
  yield* session.create(secret(`bootstrap-token-${id}`, fields, TYPE));
  yield* session.create({
    apiVersion: `${RBAC}/v1`,
    kind: 'ClusterRole',
    metadata: { name: 'system:node-bootstrapper' },
    rules: rulesFrom('cglw certificates.k8s.io/certificatesigningrequests'),
  } as KubernetesObject);
  yield* session.create({
    apiVersion: `${RBAC}/v1`,
    kind: 'ClusterRoleBinding',
    metadata: { name: 'kubeadm:kubelet-bootstrap' },
    roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: 'system:node-bootstrapper' },
    subjects: [{ apiGroup: RBAC, kind: 'Group', name: TOKEN_GROUP }],
  } as KubernetesObject);
}

export const joinCommand = (endpoint: string, token: string, ca: Certificate, gap = ' '): string =>
  `kubeadm join ${endpoint} --token ${token}${gap}--discovery-token-ca-cert-hash sha256:${publicKeyHash(ca)}`;

export function* createToken(session: Session): Work {
  const { flags, operands } = session;
  const token = operands[0] ?? flags.text('token') ?? newToken(session);
  session.connect();
  yield* storeToken(session, token, flags.ms('ttl') ?? flags.ms('token-ttl'));
  if (!flags.isOn('print-join-command')) return session.say(token);
  const { data } = yield* session.call<ConfigMap>({
    method: 'GET',
    path: '/api/v1/namespaces/kube-public/configmaps/cluster-info',
  });
  const key = flags.text('certificate-key');
  const command = joinCommand(
    /server: https:\/\/(\S+)/.exec(data?.kubeconfig ?? '')?.[1] ?? '',
    token,
    authority(session),
  );
  session.say(key ? `${command} --control-plane --certificate-key ${key}` : command);
}

export function* listTokens(session: Session): Work {
  session.connect();
  const { items } = yield* session.call<{ items: Secret[] }>({ method: 'GET', path: SECRETS });
  const rows = items
    .filter(({ type }) => type === TYPE)
    .map(fieldsOf)
    .map((fields) => {
      const { expiration } = fields;
      const left = expiration ? residual((fromRFC3339(expiration) ?? 0) - session.io.world.wallNow) : '<forever>';
      return [
        `${fields['token-id']}.${fields['token-secret']}`,
        left,
        expiration ?? '<never>',
        'authentication,signing',
        fields.description ?? '<none>',
        TOKEN_GROUP,
      ];
    });
  if (rows.length > 0)
    session.say(columns([['TOKEN', 'TTL', 'EXPIRES', 'USAGES', 'DESCRIPTION', 'EXTRA GROUPS'], ...rows]));
}

export function* deleteTokens(session: Session): Work {
  const { operands: tokens } = session;
  if (tokens.length === 0)
    throw new StartError('missing argument; \'token delete\' is missing token of form "[a-z0-9]{6}"');
  session.connect();
  for (const id of tokens.map((token) => token.slice(0, 6))) {
    yield* session.call({ method: 'DELETE', path: `${SECRETS}/bootstrap-token-${id}` });
    session.say(`bootstrap token "${id}" deleted`);
  }
}

export const SHARED_FILES = [
  'ca.crt',
  'ca.key',
  'sa.key',
  'sa.pub',
  'front-proxy-ca.crt',
  'front-proxy-ca.key',
  'etcd/ca.crt',
  'etcd/ca.key',
];

/** Gives the key. The model does not encrypt: each file is stored behind the start of the key. */
export function* uploadCertificates(session: Session): Work<string> {
  session.connect();
  const key = session.flags.text('certificate-key') ?? randomText(session, 64, 16);
  const files = SHARED_FILES.map((file) => [
    file.replace('/', '-'),
    key.slice(0, 16) + (session.read(`${PKI}/${file}`) ?? ''),
  ]);
  yield* session.attempt({ method: 'DELETE', path: `${SECRETS}/kubeadm-certs` });
  yield* session.create(secret('kubeadm-certs', Object.fromEntries(files)));
  session.say('[upload-certs] Storing the certificates in Secret "kubeadm-certs" in the "kube-system" Namespace');
  if (!session.flags.isOn('skip-certificate-key-print')) session.say(`[upload-certs] Using certificate key:\n${key}`);
  return key;
}

export function* downloadCertificates(session: Session, key: string): Work {
  session.say('[download-certs] Downloading the certificates in Secret "kubeadm-certs" in the "kube-system" Namespace');
  const fields = fieldsOf(yield* session.call<Secret>({ method: 'GET', path: `${SECRETS}/kubeadm-certs` }));
  if (!fields['ca.crt']?.startsWith(key.slice(0, 16).padEnd(16)))
    throw new StartError(
      'error downloading certs: error decoding secret data with provided key: cipher: message authentication failed',
    );
  session.write(
    Object.fromEntries(SHARED_FILES.map((file) => [`${PKI}/${file}`, fields[file.replace('/', '-')]?.slice(16) ?? ''])),
  );
}
