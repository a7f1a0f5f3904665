/** The cases follow the recipes of github.com/ahmetb/kubernetes-network-policy-recipes, by their numbers. */
import { expect, it } from 'vitest';
import type { Reach } from '../../../model/pictures/reach.ts';
import { createCluster } from '../../index.ts';

const labelled = (labels: Record<string, string>) => ({ matchLabels: labels });
const pods = (labels: Record<string, string>) => ({ podSelector: labelled(labels) });
const WEB = pods({ app: 'web' });
const DB = pods({ role: 'db' });
const OPERATIONS = { namespaceSelector: labelled({ team: 'operations' }) };
const DNS_ONLY = {
  to: [
    {
      namespaceSelector: labelled({ 'kubernetes.io/metadata.name': 'kube-system' }),
      ...pods({ 'k8s-app': 'kube-dns' }),
    },
  ],
  ports: ['UDP', 'TCP'].map((protocol) => ({ port: 53, protocol })),
};
const LEAVING = { ...pods({ app: 'plain' }), policyTypes: ['Egress'] };

const LABELS: Record<string, Record<string, string>> = {
  'default/web': { app: 'web' },
  'default/db': { app: 'bookstore', role: 'db' },
  'default/plain': { app: 'plain' },
  'default/search': { app: 'bookstore', role: 'search' },
  'default/monitor': { type: 'monitoring' },
  'other/plain': { app: 'plain' },
  'other/monitor': { type: 'monitoring' },
};

const base = createCluster({ seed: 1 });
base.apply([{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'other', labels: { team: 'operations' } } }]);
base.advance(1_000);
base.apply(
  Object.entries(LABELS).map(([key, labels]) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { namespace: key.split('/')[0], name: key.split('/')[1], labels },
    spec: {
      containers: [
        { name: 'main', image: 'nginx:1.27', ports: [{ containerPort: 80, name: 'http' }, { containerPort: 5000 }] },
      ],
    },
  })),
);
base.advance(20_000);

// Each expectation is `sender receiver: the open ports`. A sender without a namespace is in `default`.
it.each<[string, object[], string[]]>([
  ['01 denies all', [{ ...WEB, ingress: [] }], ['plain web:', 'web plain: 80 5000']],
  [
    '02 limits to an application',
    [{ ...DB, ingress: [{ from: [pods({ app: 'bookstore' })] }] }],
    ['plain db:', 'search db: 80 5000'],
  ],
  [
    '02a allows all beside a denial',
    [
      { ...WEB, ingress: [] },
      { ...WEB, ingress: [{}] },
    ],
    ['plain web: 80 5000'],
  ],
  [
    '03 denies by default',
    [{ podSelector: {}, ingress: [] }],
    ['web db:', 'other/plain web:', 'web other/plain: 80 5000'],
  ],
  [
    '04 denies other namespaces',
    [{ podSelector: {}, ingress: [{ from: [{ podSelector: {} }] }] }],
    ['other/plain web:', 'plain web: 80 5000'],
  ],
  [
    '05 allows all namespaces',
    [{ ...WEB, ingress: [{ from: [{ namespaceSelector: {} }] }] }],
    ['other/plain web: 80 5000'],
  ],
  [
    '06 allows one namespace',
    [{ ...WEB, ingress: [{ from: [OPERATIONS] }] }],
    ['other/plain web: 80 5000', 'plain web:'],
  ],
  [
    '07 allows some pods of another namespace',
    [{ ...WEB, ingress: [{ from: [{ ...OPERATIONS, ...pods({ type: 'monitoring' }) }] }] }],
    ['plain web:', 'monitor web:', 'other/plain web:', 'other/monitor web: 80 5000'],
  ],
  ['08 allows everybody on one port', [{ ...WEB, ingress: [{ ports: [{ port: 80 }] }] }], ['other/plain web: 80']],
  [
    '09 allows one port',
    [{ ...WEB, ingress: [{ ports: [{ port: 5000 }], from: [pods({ type: 'monitoring' })] }] }],
    ['plain web:', 'monitor web: 5000'],
  ],
  ['09 allows a named port', [{ ...WEB, ingress: [{ ports: [{ port: 'http' }] }] }], ['plain web: 80']],
  [
    '10 has several selectors',
    [{ ...DB, ingress: [{ from: [pods({ app: 'bookstore', role: 'search' }), pods({ app: 'web' })] }] }],
    ['search db: 80 5000', 'web db: 80 5000', 'plain db:'],
  ],
  [
    '11 denies egress',
    [{ ...LEAVING, egress: [] }],
    ['plain web:', 'plain dns:', 'plain internet:', 'web plain: 80 5000'],
  ],
  ['11 allows DNS', [{ ...LEAVING, egress: [DNS_ONLY] }], ['plain dns: 53', 'plain web:', 'plain internet:']],
  [
    '12 denies egress by default',
    [{ podSelector: {}, policyTypes: ['Egress'] }],
    ['web db:', 'web dns:', 'other/plain web: 80 5000'],
  ],
  [
    '14 denies external egress',
    [{ ...LEAVING, egress: [DNS_ONLY, { to: [{ namespaceSelector: {} }] }] }],
    ['plain web: 80 5000', 'plain dns: 53', 'plain internet:', 'web internet: 443'],
  ],
])('recipe %s', (_name, specs, expected) => {
  const cluster = base.fork();
  cluster.apply(
    specs.map((spec, i) => ({
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { name: `p${i}` },
      spec,
    })),
  );
  const keyOf = (name: string) =>
    /^(dns|internet)$/.test(name) ? name : `Pod/${name.includes('/') ? '' : 'default/'}${name}`;
  for (const line of expected) {
    const [from = '', to = ''] = line.split(/[ :]/, 2).map(keyOf);
    const reach = cluster.forPicture({ name: 'reach', about: { from: [from], to: [to] } }) as Reach;
    const open = reach[from]?.[to]?.open ?? ['unknown'];
    expect([`${line.split(':')[0]}:`, ...open].join(' ')).toBe(line);
    if (!to.startsWith('Pod/')) continue;
    // A real request agrees.
    const [, namespace = '', name = ''] = to.split('/');
    const { podIP } = (cluster.get('Pod', namespace, name) as { status?: { podIP?: string } }).status ?? {};
    cluster.ask({ from, to: `http://${podIP}`, times: 1, patienceMs: 500 });
    cluster.advance(2_000);
    expect(cluster.follow()?.end, line).toBe(open.includes(80 as never) ? 'answered' : 'lost');
  }
});
