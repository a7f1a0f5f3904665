// @module-tag slow

/** An address or a policy that breaks a call never passes, wherever the call is written, and nothing else is blamed. */

import { expect, it } from 'vitest';
import { type DrillArguments, run } from '../../server/commands/drill.ts';
import { folderWith, type Printed, printedBy } from '../../server/commands/test-command.ts';
import { app, CLAIM, GRACEFUL, redis } from './test-apps.ts';

type Files = Record<string, string>;

const USUAL = { only: 'rollout', workers: 1, rate: 2, 'no-remedies': true, 'max-lost': 0, 'start-seconds': 0 };

const checked = (text: string, flags: Partial<DrillArguments> = {}, others: Files = {}): Promise<Printed> =>
  printedBy(() => run({ files: [folderWith({ 'k8s/app.yaml': text, ...others })()], ...USUAL, ...flags }));

const open = (reason: string): object => ({ code: 2, err: expect.stringContaining(reason) });
const textOf = (kind: string, name: string, fields: object, apiVersion = 'v1'): string =>
  `${JSON.stringify({ apiVersion, kind, metadata: { name }, ...fields })}\n---\n`;
const policy = (spec: object): string => textOf('NetworkPolicy', 'deny', { spec }, 'networking.k8s.io/v1');

const published = (name: string, container: object = {}, pod: object = {}): string =>
  app(name, { container: { ...GRACEFUL, ...container }, pod, service: { type: 'NodePort' } });
const BOTH = published('web') + published('api');
const codeOf = (line: string): Files => ({ 'web/Dockerfile': '', 'web/site.conf': `# calls\n${line}\n` });

it.each([
  [
    'proxy_pass http://api:8080/;',
    'site.conf:2: It has the address api:8080, but that Service answers only on port 80.',
  ],
  ['dial("api:8080")', 'the address api:8080'],
  ['proxy_pass http://backend/;', 'the address backend:80, but no Service has that name'],
])('asks about %s in the code of a caller', async (line, said) => {
  expect(await checked(BOTH, {}, codeOf(line))).toMatchObject(open(said));
});

it('passes addresses in code that work, that a variable replaces, or that are confirmed', async () => {
  const text = published('web', { env: [{ name: 'API', value: 'http://api' }] }) + published('api');
  const lines = [
    'getenv("API", "http://api:8080")',
    'upstream pool { server api:80; }',
    'proxy_pass http://pool;',
    'get("http://localhost:3000", "https://example.com")',
    'get("http://old:81")',
  ];
  const files = { ...codeOf(lines.join('\n')), 'k8s/kube-orrery.answers': 'confirm: [address/old:81]' };
  const { code, out } = await checked(text, {}, files);
  expect([code, out.split('\n')[0]]).toEqual([0, 'Every threshold holds']);
});

it('refuses a confirmation in the file that no question asks for', async () => {
  const printed = await checked(BOTH, {}, { 'k8s/kube-orrery.answers': '# ours\nconfirm: [Secret/db]' });
  expect(printed).toMatchObject(open('kube-orrery.answers:2: confirm: No question asks about Secret/db.'));
});

it('plays the port of --call, and lets no --call hide the port of a setting', async () => {
  expect(await checked(BOTH, { call: ['web=api:80'] })).toMatchObject({ code: 0 });
  expect(await checked(BOTH, { call: ['web=api:8080'] })).toMatchObject(open('fails before any failure'));
  const text = published('web', { env: [{ name: 'API', value: 'api:8080' }] }) + published('api');
  expect(await checked(text, { call: ['web=api'] })).toMatchObject(open('the address api:8080 in API'));
});

it('asks about missing Services in a file and a Secret, without showing the Secret', async () => {
  const container = {
    envFrom: [{ secretRef: { name: 'keys' } }],
    volumeMounts: [{ name: 'conf', mountPath: '/conf' }],
  };
  const text =
    published('web', container, { volumes: [{ name: 'conf', configMap: { name: 'conf' } }] }) +
    textOf('ConfigMap', 'conf', { data: { 'site.conf': 'proxy_pass http://cart:81;' } }) +
    textOf('Secret', 'keys', { stringData: { PAY: 'http://hidden:82' } });
  const { code, out, err } = await checked(text);
  expect([code, err]).toEqual([2, expect.stringMatching(/PAY, from the Secret keys.*cart:81 in site\.conf/)]);
  expect(out + err).not.toContain('hidden');
});

it.each([
  ['store:6380', '', 'answers only on port 6379'],
  ['cache:6379', '', 'has no Service cache'],
  ['store:6379', policy({ podSelector: { matchLabels: { app: 'store' } } }), 'deny blocks its calls to store'],
])('asks about the call of a worker to %s, which no request follows', async (calls, more, said) => {
  const text = published('web') + app('job', { role: 'worker', calls }) + redis('store') + more;
  expect(await checked(text)).toMatchObject(open(said));
});

it('asks about the addresses of a Job, but not about a value that the import has made up', async () => {
  const env = [
    { name: 'API_URL', value: 'http://backend:81' },
    { name: 'DB_HOST', valueFrom: { secretKeyRef: { name: 'keys', key: 'db' } } },
    { name: 'MQ_HOST', valueFrom: { secretKeyRef: { name: 'absent', key: 'mq' } } },
  ];
  const pod = { restartPolicy: 'Never', containers: [{ name: 'main', image: 'busybox', command: ['true'], env }] };
  const text =
    published('web') +
    textOf('Job', 'migrate', { spec: { template: { spec: pod } } }, 'batch/v1') +
    textOf('Secret', 'keys', { stringData: { db: 'mariadb' } });
  expect(await checked(text)).toMatchObject(open('--confirm address/backend:81,address/DB_HOST.'));
});

it('asks about a policy that may cut calls which nothing shows', async () => {
  const egress = policy({ podSelector: {}, policyTypes: ['Egress'] });
  expect(await checked(BOTH + egress)).toMatchObject(open('deny keeps it from calling api'));
  expect(await checked(published('web') + egress)).toMatchObject(open('limits where it may connect'));
  expect(await checked(BOTH + egress, { confirm: ['isolated/*'] })).toMatchObject({ code: 0 });
});

it('asks about a policy that cuts the way to a host outside', async () => {
  const env = ['http://api', 'postgres://db.acme.com:5432'].map((value, i) => ({ name: `URL${i}`, value }));
  const spec = { podSelector: { matchLabels: { app: 'web' } }, egress: [{ to: [{ namespaceSelector: {} }] }] };
  const text = published('web', { env }) + published('api') + policy({ ...spec, policyTypes: ['Egress'] });
  expect(await checked(text)).toMatchObject(open('db.acme.com outside the cluster'));
});

it('takes a word for no call if its Service is needed anyway, or a database is given it too', async () => {
  const user = (value: string): object => ({ ...GRACEFUL, env: [{ name: 'ACCOUNT', value }] });
  const web = app('web', { container: GRACEFUL, calls: 'api', service: { type: 'NodePort' } });
  const shopWith = (name: string): string => web + app('api', { container: user(name) }) + published('admin');
  expect(await checked(shopWith('web'))).toMatchObject({ code: 0 });
  expect(await checked(shopWith('admin'))).toMatchObject(open('may be the address of admin'));
  const store = redis('store', { container: { env: [{ name: 'LOGIN', value: 'admin' }] } });
  expect((await checked(shopWith('admin') + store)).err).not.toContain('may be the address');
});

it('takes a login for no call, and still asks if another setting has the same word', async () => {
  const env = ['DATABASE_USERNAME', 'PGUSER'].map((name) => ({ name, value: 'admin' }));
  const shopWith = (...more: string[]): string =>
    published('api', { env, args: ['--db-user=admin', ...more] }) + published('admin');
  expect(await checked(shopWith())).toMatchObject({ code: 0 });
  expect(await checked(shopWith('--mode=admin'))).toMatchObject(open('may be the address of admin'));
});

const server = (container: object, pod: object = {}): string =>
  app('db', { kind: 'StatefulSet', container, pod, spec: { serviceName: 'db', volumeClaimTemplates: [CLAIM] } });

it('begins with the error of a server that does not start, and does not blame its probe', async () => {
  const text = server({
    image: 'postgres:16',
    env: [{ name: 'POSTGRES_PASSWORD', value: 'x' }],
    readinessProbe: { exec: { command: ['sh', '-c', 'pg_isready -U postgres'] } },
    volumeMounts: [{ name: 'data', mountPath: '/var/lib/postgresql/data' }],
  });
  const { code, out, err } = await checked(text, { cloud: true, confirm: ['healthy/db'] });
  expect([code, err.split('\n')[0]]).toEqual([2, expect.stringMatching(/initdb: error: .* is not empty/)]);
  expect(out.split('\n\n')[1]).toContain('initdb');
  expect(out).not.toContain('probes');
});

it('does not say where a server writes whose configuration is missing', async () => {
  const volumeMounts = ['data', 'conf'].map((name) => ({ name, mountPath: `/${name}` }));
  const text = server(
    { image: 'apache/kafka:3.7.0', volumeMounts },
    { volumes: [{ name: 'conf', configMap: { name: 'conf' } }] },
  );
  const { storage, failures, questions } = JSON.parse((await checked(text, { format: 'json' })).out);
  expect([storage[0].place, failures[0].dataLost]).toEqual(['unclear', []]);
  expect(questions[0].found).toEqual([
    expect.stringMatching(
      /^StatefulSet `db` \(`.*app\.yaml:1`\): It needs `ConfigMap\/conf` in `spec.*configMap\.name`/,
    ),
  ]);
});
