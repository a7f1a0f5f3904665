import { ingressNginx } from '../../../../model/install-files/add-ons.ts';
import { gatewayApi } from '../../../../model/install-files/gateway-api.ts';
import type { Example } from '../../../kit/scene.ts';
import { apply, service, UNTIL_READY, workload } from '../../../kit/sheet/examples.ts';
import { TEXT } from './text.ts';

const HOST = 'shop.test';
const ENTRANCE = 'kind-worker';
const CONTROLLER = ingressNginx('kind', { 'kubernetes.io/hostname': ENTRANCE });
const SHOP = [workload('shop', { replicas: 2 }), service('shop')];
const stock = (replicas = 2): object[] => [
  workload('stock', { image: 'orrery/stock:1.0', replicas }),
  service('stock'),
];

const path = (prefix: string, name: string): object => ({
  path: prefix,
  pathType: 'Prefix',
  backend: { service: { name, port: { number: 80 } } },
});
const rule = (host: string, ...paths: readonly object[]): object => ({ host, http: { paths } });
const ingress = (rules: readonly object[], more: object = {}): object => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'Ingress',
  metadata: { name: 'shop' },
  spec: { ingressClassName: 'nginx', rules, ...more },
});
const BY_PATH = [rule(HOST, path('/', 'shop'), path('/api', 'stock'))];

/** A certificate of the model only says whom it names, and its key is no key. */
const pem = (kind: string, content: string): string =>
  `-----BEGIN ${kind}-----\n${btoa(`0${content}`)}\n-----END ${kind}-----\n`;
const CERTIFICATE = {
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name: 'shop-tls' },
  type: 'kubernetes.io/tls',
  stringData: { 'tls.crt': pem('CERTIFICATE', `CN=${HOST}`), 'tls.key': pem('PRIVATE KEY', 'none') },
};

const GATEWAY = [
  {
    apiVersion: 'gateway.networking.k8s.io/v1',
    kind: 'Gateway',
    metadata: { name: 'web' },
    spec: { gatewayClassName: 'orrery', listeners: [{ name: 'http', protocol: 'HTTP', port: 80 }] },
  },
  {
    apiVersion: 'gateway.networking.k8s.io/v1',
    kind: 'HTTPRoute',
    metadata: { name: 'shop' },
    spec: {
      parentRefs: [{ name: 'web' }],
      hostnames: [HOST],
      rules: [
        {
          backendRefs: [
            { name: 'shop', port: 80, weight: 90 },
            { name: 'canary', port: 80, weight: 10 },
          ],
        },
      ],
    },
  },
];

const asking = (to: string, perSecond = 1.5): Example['steps'] => [
  UNTIL_READY,
  UNTIL_READY,
  { act: 'ask', users: { to, host: HOST, perSecond } },
  { waitMs: 2_000 },
];

const example = (name: keyof typeof TEXT.examples, asked: string, ...objects: readonly object[]): Example => ({
  name,
  title: TEXT.examples[name],
  steps: [apply(...objects), ...asking(`http://${ENTRANCE}${asked}`)],
});

export const EXAMPLES: readonly Example[] = [
  example('paths', '/api/items', ...CONTROLLER, ...SHOP, ...stock(), ingress(BY_PATH)),
  example('absent', '/', ...SHOP, ...stock(), ingress(BY_PATH)),
  example(
    'hosts',
    '/',
    ...CONTROLLER,
    ...SHOP,
    ...stock(0),
    ingress([rule(HOST, path('/', 'shop')), rule('stock.test', path('/', 'stock'))]),
  ),
  example(
    'tls',
    '/',
    ...CONTROLLER,
    ...SHOP,
    ...stock(),
    CERTIFICATE,
    ingress(BY_PATH, { tls: [{ hosts: [HOST], secretName: 'shop-tls' }] }),
  ),
  {
    name: 'gateway',
    title: TEXT.examples.gateway,
    steps: [
      apply(...gatewayApi(), ...SHOP, workload('canary', { image: 'orrery/shop:1.1' }), service('canary')),
      ...[UNTIL_READY, apply(...GATEWAY)],
      ...asking('Gateway/default/web', 4),
    ],
  },
];
