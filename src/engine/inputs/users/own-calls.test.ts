/** Requests and the diagnosis follow the calls that each pod really has. */
import { describe, expect, it } from 'vitest';
import { createCluster, perform, restore, type SimulatedCluster, type UsersSpec } from '../../index.ts';
import { sampleInCi } from '../../testing/effort.ts';

interface AppOptions {
  readonly image?: string;
  readonly port?: number;
  /** Further fields of the container, and of the pod. */
  readonly container?: string;
  readonly pod?: string;
}

const app = (
  name: string,
  { image = 'example/app:1', port = 80, container = '', pod = '' }: AppOptions = {},
): string => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {terminationGracePeriodSeconds: 1, containers: [{name: app, image: "${image}", ports: [{containerPort: ${port}}], ${container}}], ${pod}}
---
apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec: {type: NodePort, selector: {app: ${name}}, ports: [{port: ${port}}]}
---`;

const settings = (data: Record<string, string>): string =>
  `\n${JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' }, data })}\n---`;

const env = (name: string, value: string): AppOptions => ({ container: `env: [{name: ${name}, value: "${value}"}]` });
const FROM_SETTINGS: AppOptions = { container: 'envFrom: [{configMapRef: {name: settings}}]' };
const mounted = (mount: string, image?: string): AppOptions => ({
  image,
  container: `volumeMounts: [{name: files, ${mount}}]`,
  pod: 'volumes: [{name: files, configMap: {name: settings}}]',
});
const DB = app('db', { port: 5432 });
const USERS: UsersSpec = { to: 'Service/default/web', perSecond: 2, followsCalls: true };

function serving(manifests: readonly string[], how: Partial<UsersSpec> = {}): SimulatedCluster {
  const cluster = createCluster({ seed: 1, workers: 1 });
  expect(cluster.apply(manifests.join('')).filter(({ verb }) => verb === 'failed')).toEqual([]);
  cluster.advance(30_000);
  perform(cluster, { act: 'ask', users: { ...USERS, ...how } });
  cluster.advance(3_000);
  return cluster;
}

/** The share that is served some time after the step, which is a command or a manifest. */
function servedAfter(cluster: SimulatedCluster, step: string, ms = 30_000): number | undefined {
  if (step.startsWith('kubectl')) expect(cluster.run(step).status).toBe(0);
  else cluster.apply(step);
  cluster.advance(ms);
  return percentOf(cluster);
}

const percentOf = (cluster: SimulatedCluster): number | undefined => cluster.users()[0]?.served?.percent;
const optionalOf = (cluster: SimulatedCluster): string[] =>
  cluster.users()[0]?.optionalCalls?.map(({ to }) => to) ?? [];
const findingsOf = (cluster: SimulatedCluster): string[] =>
  cluster.diagnose({ forecast: false }).map(({ harm, sentence }) => `${harm}: ${sentence}`);
const patchPort = (field: string, value: unknown): string =>
  `kubectl patch service db --type=json -p '${JSON.stringify([{ op: 'replace', path: `/spec/ports/0/${field}`, value }])}'`;

describe('a call that has worked', () => {
  const mistakes: [Parameters<typeof app>[1], string, RegExp][] = [
    [env('DB_HOST', 'db'), 'kubectl set env deployment/web DB_HOST=dbb', /Service dbb, which does not exist/],
    [env('DB_HOST', 'db'), 'kubectl set env deployment/web DB_HOST=db.prod', /calls db.prod, where nothing answers/],
    [env('DB_HOST', 'db'), 'kubectl set env deployment/web DB_HOST=localhost', /calls localhost, where nothing/],
    [env('DB_HOST', 'db'), 'kubectl set env deployment/web DB_PORT=5433', /port 5433 of Service db/],
    [env('DB_SERVER', 'db'), 'kubectl set env deployment/web DB_PORT=5433', /port 5433 of Service db/],
    [env('DB_HOST', 'db'), 'kubectl delete service db', /Service db, which does not exist/],
    [env('DB_HOST', 'db'), patchPort('port', 5433), /port 5432 of Service db, which offers only 5433/],
    [env('DB_HOST', 'db'), patchPort('protocol', 'UDP'), /5432\/UDP/],
    [env('STORAGE_BACKEND', 'db'), 'kubectl set env deployment/web STORAGE_BACKEND=bd', /Service bd, which/],
    [env('DB_URL', 'http://db:5432'), 'kubectl set env deployment/web DB_URL=https://db:5432', /with https, which/],
    [
      { container: 'args: ["--store=db:5432"]' },
      `kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"app","args":["--store=bd:5432"]}]}}}}'`,
      /Service bd, which does not exist/,
    ],
  ];

  it.each(sampleInCi(mistakes, 4))('fails the requests when it goes wrong: %j, %s', (options, command, finding) => {
    const cluster = serving([DB, app('web', options)]);
    expect(percentOf(cluster)).toBe(100);
    expect(servedAfter(cluster, command)).toBe(0);
    expect(optionalOf(cluster)).toEqual([]);
    expect(findingsOf(cluster)[0]).toMatch(finding);
    expect(findingsOf(cluster)[0]).toMatch(/^users/);
  });

  it('is remembered by new users and in a snapshot, and recovers with its address', () => {
    const first = serving([DB, app('web', env('DB_HOST', 'db'))]);
    servedAfter(first, 'kubectl set env deployment/web DB_HOST=dbb');
    const cluster = restore(JSON.parse(JSON.stringify(first.snapshot())));
    cluster.ask(USERS);
    cluster.advance(3_000);
    expect(percentOf(cluster)).toBe(0);
    expect(servedAfter(cluster, 'kubectl rollout undo deployment/web')).toBe(100);
    expect(findingsOf(cluster)).toEqual([]);
  });

  it('is known from the earlier revision if the users come only after the typo', () => {
    const cluster = serving([DB, app('web', env('DB_HOST', 'db'))], { followsCalls: false });
    expect(servedAfter(cluster, 'kubectl set env deployment/web DB_HOST=dbb')).toBe(100);
    cluster.ask(USERS);
    cluster.advance(3_000);
    expect(percentOf(cluster)).toBe(0);
  });

  it('may move to another Service, to the internet, or be removed', () => {
    const cluster = serving([DB, app('other', { port: 3306 }), app('web', env('DB_HOST', 'db'))]);
    expect(servedAfter(cluster, 'kubectl set env deployment/web DB_HOST=other')).toBe(100);
    expect(servedAfter(cluster, 'kubectl set env deployment/web DB_HOST=db.example.com')).toBe(100);
    expect(optionalOf(cluster)).toEqual(['Service/default/db.example.com']);
    expect(servedAfter(cluster, 'kubectl set env deployment/web DB_HOST-')).toBe(100);
    expect(optionalOf(cluster)).toEqual([]);
  });
});

describe('a call that has never worked', () => {
  it.each([
    env('ADS_HOST', 'ads'),
    env('ADS_SERVER', 'ads'),
    env('BANNERS', 'ads:8080'),
    { container: 'args: ["--ads-server=ads"]' },
    mounted('mountPath: /etc/proxy'),
  ])('is named as an assumption, which a switch changes: %j', (options) => {
    const file = 'upstream own { server 127.0.0.1:81; }\nlocation / { proxy_pass http://own; }\nproxy_pass http://ads;';
    const cluster = serving([settings({ 'proxy.conf': file }), app('web', options)]);
    expect([percentOf(cluster), optionalOf(cluster)]).toEqual([100, ['Service/default/ads']]);
    cluster.ask({ ...USERS, callSwitches: { 'Deployment/default/web>Service/default/ads': true } });
    cluster.advance(3_000);
    expect([percentOf(cluster), optionalOf(cluster)]).toEqual([0, []]);
    expect(findingsOf(cluster)).toEqual([expect.stringMatching(/^users.*Service ads, which does not exist/)]);
  });

  it('is not made up from a word that is no address', () => {
    const variables = { LOG_LEVEL: 'debug', USE_SERVER: 'yes', CACHE_BACKEND: 'memory', LISTEN_ADDR: '0.0.0.0:80' };
    const cluster = serving([settings(variables), app('web', FROM_SETTINGS)]);
    expect([percentOf(cluster), optionalOf(cluster), findingsOf(cluster)]).toEqual([100, [], []]);
  });
});

describe('a changed ConfigMap', () => {
  it('reaches the variables only with a restart, whether it breaks or repairs them', { tags: 'long' }, () => {
    const cluster = serving([settings({ DB_HOST: 'db' }), DB, app('web', FROM_SETTINGS)]);
    expect(servedAfter(cluster, settings({ DB_HOST: 'bd' }), 90_000)).toBe(100);
    expect(findingsOf(cluster)).toEqual([expect.stringMatching(/^waits: Deployment web still works.*DB_HOST=bd/)]);
    expect(servedAfter(cluster, 'kubectl rollout restart deployment/web')).toBe(0);
    expect(servedAfter(cluster, settings({ DB_HOST: 'db' }), 90_000)).toBe(0);
    expect(findingsOf(cluster)).toEqual([
      expect.stringMatching(/^users: The pods of Deployment web still have DB_HOST=bd, because .* ConfigMap settings/),
    ]);
    expect(cluster.diagnose()[0]?.repair?.command).toBe('kubectl rollout restart deployment/web');
    expect(servedAfter(cluster, 'kubectl rollout restart deployment/web')).toBe(100);
  });

  it.each([
    ['mountPath: /etc/app', 0],
    ['mountPath: /etc/app.yaml, subPath: app.yaml', 100],
  ])('reaches a file with %s as the kubelet updates it', (mount, percent) => {
    const file = (host: string): string => settings({ 'app.yaml': `docs: http://wiki\ndatabase:\n  host: ${host}\n` });
    const cluster = serving([file('db'), DB, app('web', mounted(mount))]);
    expect(servedAfter(cluster, file('bd'), 3_000)).toBe(100);
    cluster.advance(90_000);
    expect(percentOf(cluster)).toBe(percent);
    expect(findingsOf(cluster).map((text) => text.startsWith('users'))).toEqual([percent === 0]);
  });

  it('is traced when only the port changes, in a variable or in a file', () => {
    const variables = (port: string): string => settings({ DB_HOST: 'db', DB_PORT: port });
    const cluster = serving([variables('5432'), DB, app('web', FROM_SETTINGS)]);
    expect(servedAfter(cluster, variables('5433'))).toBe(100);
    expect(findingsOf(cluster)).toEqual([expect.stringMatching(/^waits: Deployment web still works.*port 5433/)]);
    expect(servedAfter(cluster, 'kubectl rollout restart deployment/web')).toBe(0);
    expect(servedAfter(cluster, variables('5432'))).toBe(0);
    expect(findingsOf(cluster)).toEqual([expect.stringMatching(/still have DB_PORT=5433, because/)]);

    const file = (port: number): string =>
      settings({ 'app.yaml': `port: 80\ndatabase:\n  host: db\n  port: ${port}\n` });
    const other = serving([file(5432), DB, app('web', mounted('mountPath: /etc/app'))]);
    expect(percentOf(other)).toBe(100);
    expect(servedAfter(other, file(5433), 90_000)).toBe(0);
    expect(findingsOf(other)).toEqual([expect.stringMatching(/^users: Deployment web uses port 5433/)]);
  });

  it('does not reach nginx, which has read its configuration', () => {
    const file = (port: number): string =>
      settings({ 'default.conf': `server { listen 80; location / { proxy_pass http://api:${port}; } }` });
    const cluster = serving([file(80), app('api'), app('web', mounted('mountPath: /etc/nginx/conf.d', 'nginx:1.27'))]);
    expect(servedAfter(cluster, file(9090), 90_000)).toBe(100);
    expect(servedAfter(cluster, 'kubectl rollout restart deployment/web')).toBe(0);
    expect(findingsOf(cluster)[0]).toMatch(/^users: Deployment web uses port 9090 of Service api/);
  });
});

describe('a proxy that really passes requests on', () => {
  const file = settings({ 'default.conf': 'server { listen 80; location / { proxy_pass http://db:5432; } }' });

  it.each([
    [patchPort('port', 5433), /^users: Deployment web uses port 5432 of Service db/],
    ['kubectl scale deployment db --replicas=0', /^users: Deployment db is scaled to/],
    ['kubectl delete service db', /^users: Deployment web calls the Service db, which does not exist/],
  ])('is traced to its backend without followsCalls: %s', (command, finding) => {
    const proxy = app('web', mounted('mountPath: /etc/nginx/conf.d', 'nginx:1.27'));
    const cluster = serving([file, DB, proxy], { followsCalls: false });
    expect(servedAfter(cluster, command)).toBe(0);
    expect(findingsOf(cluster)).toEqual([expect.stringMatching(finding)]);
  });
});
