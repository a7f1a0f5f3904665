import { describe, expect, it } from 'vitest';
import type { KubernetesObject } from '../api/object.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import { type AppMap, appMapOf } from './app-map.ts';
import { doubtsOf } from './doubts.ts';
import { unsetServersOf } from './missing-servers.ts';
import { possibleCallsOf } from './possible-calls.ts';
import { startOrderOf } from './side-calls.ts';

const storeWith = (...given: object[][]): ObjectStore => {
  const all = given.flat() as KubernetesObject[];
  const list: ObjectStore['list'] = (kind, namespace) =>
    all.filter((one) => one.kind === kind && (namespace ?? one.metadata.namespace) === one.metadata.namespace);
  return { list, get: (kind, space, name) => list(kind, space).find((one) => one.metadata.name === name) };
};

const mapOf = (...given: object[][]): AppMap => appMapOf(storeWith(...given));

interface Options {
  readonly env?: Record<string, string>;
  readonly container?: object;
  readonly initContainers?: readonly object[];
  readonly volumes?: readonly object[];
  readonly annotations?: object;
  readonly type?: string;
  readonly port?: { readonly port: number; readonly name?: string };
}

function app(
  name: string,
  { env = {}, container, initContainers, volumes, annotations, type, port = { port: 80 } }: Options = {},
): object[] {
  const metadata = { name, namespace: 'default' };
  const labels = { app: name };
  const containers = [{ env: Object.entries(env).map(([name, value]) => ({ name, value })), ...container }];
  const spec = { template: { metadata: { labels }, spec: { containers, initContainers, volumes } } };
  return [
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { ...metadata, annotations }, spec },
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { type, selector: labels, ports: [port] } },
  ];
}

const targetsOf = (options: Options, ...more: object[][]): string[] => {
  const { calls, outside } = mapOf(app('api', options), app('db'), ...more);
  return [...calls.map(({ host }) => host), ...outside.map(({ host, port }) => `outside ${host}:${port ?? ''}`)];
};

describe('calls', () => {
  it.each([
    ['DB', 'Host=db;Username=u;Database=d', ['db']],
    ['DB', 'Server=db;Database=d;User Id=sa;Password=Pass@word', ['db']],
    ['DB', 'Data Source=tcp:db,1433;Password=Pass@word', ['db']],
    ['DSN', "host='db' user=u dbname=d", ['db']],
    ['DSN', 'me:pass.io@tcp(db:3306)/d', ['db']],
    ['DSN', 'mysql://me:pass@tcp(db:3306)/d', ['db']],
    ['DSN', 'mysql://me:pass@tcp(store-0.store:3306)/d', ['store-0.store']],
    ['DB', 'jdbc:postgresql://pg.eu.rds.amazonaws.com/d', ['outside pg.eu.rds.amazonaws.com:5432']],
    ['PAY_URL', 'https://key@api.stripe.com/v1', ['outside api.stripe.com:443']],
    ['DB_HOST', '"db"', ['db']],
    ['SEARCH', "[{'host': 'db'}]", ['db']],
    ['SETTINGS_SITEURL', 'https://chat.acme.com', ['outside chat.acme.com:443']],
    ['GATEWAY_URL', 'https://api.example.com', ['outside api.example.com:443']],
    ['AMQP_VIRTUAL_HOST', 'orders', []],
    ['CI_HOST', 'https://xxxxxxx', []],
    ['UPSTREAM', 'http://db:80$request_uri', ['db']],
    ['SMTP_HOST', '192.0.2.7', ['outside 192.0.2.7:']],
    ['STORE', 'dnssrv+_grpc._tcp.db', ['db']],
    ['STORE', 'dns:///db', ['db']],
    ['STORE', 'kubernetes:///db:80', ['db']],
    ['STORE', 'db.$NAMESPACE.svc.cluster.local:80', ['db']],

    ['STORE', 'http://$(DB_SERVICE_HOST)/v1', ['db']],
    ['CONFIG', 'store:\n  address: db', ['db']],
    ['CONFIG', 'hosts:\n- other\n- db', ['db']],
    ['CONFIG', 'user: db', []],
    ['API_URL', 'https://shop.local', []],

    ['LOGIN_URL', 'https://login.corp.local', ['outside login.corp.local:443']],
    ['BACKUPS', 's3://db/daily', ['outside s3://db:']],
    ['BACKUPS', 'gs://invoices', ['outside gs://invoices:']],
    ['CHUNKS', 's3://key:word@db:9000/chunks', ['db']],
    ['QUEUE_HOST_NAME', 'broker', ['broker']],
    ['BOARD', '{"panels": [{"expr": "up{instance=db:80}"}]}', []],

    ['METRICS_ADDR', '0.0.0.0:9090', []],
    ['SERVER_SCRIPT', 'main.py', []],
    ['ADMIN_ADDRESS', 'me@example.com', []],
  ])('%s=%s', (name, value, wanted) => expect(targetsOf({ env: { [name]: value } })).toEqual(wanted));

  it.each(['cart', 'image', 'origin', 'listener', 'backend', 'server'])('do not depend on the name %s', (name) => {
    const isCall = (variable: string, value: string): boolean =>
      targetsOf({ env: { [name.toUpperCase() + variable]: value } }, app(name)).includes(name);
    expect([isCall('_URL', `http://${name}`), isCall('_HOST', name), isCall('', name)]).toEqual([true, true, true]);
    expect([isCall('_MODE', name), isCall('_ORIGIN', `http://${name}`)]).toEqual([false, false]);
  });

  it('are found in a Secret, of which only the name of an existing Service is repeated', () => {
    const values = { A: 'postgres://u:hunter2@db/d', B: 'redis://hunter2:6379', C: 'https://hunter2.example.com' };
    const data = Object.fromEntries(Object.entries(values).map(([key, value]) => [key, btoa(value)]));
    const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'conn', namespace: 'default' }, data };
    const container = { envFrom: [{ secretRef: { name: 'conn' } }], args: ['--to=$(C)'] };
    const { calls, outside } = mapOf(app('api', { container }), app('db'), [secret]);
    expect(calls.map(({ source }) => source)).toEqual([{ text: 'A=db', in: 'env', secret: 'conn' }]);
    expect(outside.map(({ host }) => host)).toEqual(['C']);
    expect(JSON.stringify([calls, outside])).not.toContain('hunter2');
  });

  it('lead to an absent database that only a Secret names, without its credentials', () => {
    const values = { A: 'postgres://u:hunter2@orders-db/d', B: 'mysql://hunter2-db:a/b@x/d', C: 's3://hunter2' };
    const data = Object.fromEntries(Object.entries(values).map(([key, value]) => [key, btoa(value)]));
    const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'conn', namespace: 'default' }, data };
    const { calls, outside } = mapOf(app('api', { container: { envFrom: [{ secretRef: { name: 'conn' } }] } }), [
      secret,
    ]);
    expect(calls).toMatchObject([{ host: 'orders-db', exists: false }]);
    expect(JSON.stringify([calls, outside])).not.toContain('hunter2');
  });

  it('are added and hidden by annotations', () => {
    const env = { DB_HOST: 'db.default.svc', PAY_URL: 'https://api.stripe.com' };
    const annotations = {
      'kube-orrery/calls': 'cache:6379, https://s3.amazonaws.com/bucket',
      'kube-orrery/hide-calls': 'db,api.stripe.com',
    };
    expect(targetsOf({ env, annotations }, app('cache'))).toEqual(['cache', 'outside s3.amazonaws.com:']);
  });

  it.each([
    [['--database-host', 'db'], ['db']],
    [['--db=db', '--server-service-name=db'], []],
    [['--user=db', 'db', '--backend=nothing'], []],
    [['--upstream=nothing'], ['nothing']],
  ])('in the arguments %j', (args, wanted) => expect(targetsOf({ container: { args } })).toEqual(wanted));

  it('are guessed from a NetworkPolicy that names its callers, on a port that a Service has', () => {
    const from = (app: string, port: number) => ({
      from: [{ podSelector: { matchLabels: { app } } }],
      ports: [{ port }],
    });
    const ingress = [from('api', 80), from('other', 9090), { from: [{ podSelector: {} }] }];
    const spec = { podSelector: { matchLabels: { app: 'repo' } }, ingress };
    const policy = { kind: 'NetworkPolicy', metadata: { name: 'only-api', namespace: 'default' }, spec };
    expect(mapOf(app('api'), app('other'), app('repo'), [policy]).guesses).toEqual([
      { from: 'Deployment/default/api', service: 'Service/default/repo', policy: 'only-api' },
    ]);
  });

  it('are not made up from names', () => {
    const { calls, guesses } = mapOf(app('carts'), app('carts-db'), app('carts-worker'));
    expect(calls).toEqual([]);
    expect(guesses).toEqual([]);
  });
});

it.each([
  [{ 'statefulset.kubernetes.io/pod-name': 'db-1' }, ['db']],
  [{ 'statefulset.kubernetes.io/pod-name': 'other-1' }, []],
  [{ 'apps.kubernetes.io/pod-index': '0', app: 'db' }, ['db']],
  [{ role: 'master', app: 'db' }, ['db']],
  [{ tier: 'data', app: 'db' }, ['db']],
  [{ role: 'master', app: 'other' }, []],
])('a Service that selects %j belongs to %j', (selector, wanted) => {
  const [workload, service] = app('db');
  const { behind } = mapOf([{ ...workload, kind: 'StatefulSet' }], [{ ...service, spec: { selector } }]);
  expect(behind.get('Service/default/db')?.map(({ metadata }) => metadata.name)).toEqual(wanted);
});

const rule = { match: 'Host(`a.test`) && PathPrefix(`/api`)', services: [{ name: 'api', port: 80 }] };
const http = [{ match: [{ uri: { prefix: '/api' } }], route: [{ destination: { host: 'api.default.svc' } }] }];
it.each([
  ['traefik.io/v1alpha1', 'IngressRoute', { routes: [rule, { services: 'api' }] }, true],
  ['networking.istio.io/v1', 'VirtualService', { hosts: ['a.test'], gateways: ['public'], http }, true],
  ['networking.istio.io/v1', 'VirtualService', { hosts: ['api'], http }, false],
  ['route.openshift.io/v1', 'Route', { host: 'a.test', path: '/api', to: { name: 'api' } }, true],
  ['serving.knative.dev/v1', 'Route', { to: { name: 'api' } }, false],
])('%s %s says where users come in, if it is a way from outside', (apiVersion, kind, spec, isWayIn) => {
  const { entrances } = mapOf(app('api'), [{ apiVersion, kind, metadata: { name: 'in', namespace: 'default' }, spec }]);
  const wanted = { key: `${kind}/default/in`, service: 'Service/default/api', host: 'a.test', path: '/api' };
  expect(entrances).toMatchObject(isWayIn ? [wanted] : []);
});

it('every match of a VirtualService is a way in', () => {
  const match = [{ uri: { exact: '/login' } }, { uri: { prefix: '/api' } }];
  const spec = { hosts: ['a.test'], gateways: ['public'], http: [{ ...http[0], match }] };
  const metadata = { name: 'in', namespace: 'default' };
  const { entrances } = mapOf(app('api'), [
    { apiVersion: 'networking.istio.io/v1', kind: 'VirtualService', metadata, spec },
  ]);
  expect(entrances.map(({ path }) => path)).toEqual(['/login', '/api']);
});

it("calls are found in the ConfigMap that Spring reads by the app's name, and to a database that is missing", () => {
  const data = { 'application.properties': 'spring.mongodb.host: db' };
  const settings = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'api', namespace: 'default' }, data };
  expect(targetsOf({}, [settings])).toEqual(['db']);
  expect(targetsOf({ env: { DB_HOST: 'shop-mariadb', OTEL_SERVICE: 'shop' } })).toEqual(['shop-mariadb']);
});

it('a Dapr sidecar calls the Components in its scope', () => {
  const [workload, service] = app('api');
  Object(workload).spec.template.metadata.annotations = { 'dapr.io/enabled': 'true', 'dapr.io/app-id': 'api' };
  const definition = { kind: 'CustomResourceDefinition', metadata: { name: 'components.dapr.io', namespace: '' } };
  const components = Object.entries({ bus: undefined, state: ['api'], mail: ['other'] }).flatMap(([name, scopes]) => [
    {
      kind: 'Component',
      metadata: { name, namespace: 'default' },
      scopes,
      spec: { metadata: [{ name: 'host', value: name }] },
    },
    ...app(name),
  ]);
  expect(mapOf([workload, service, definition] as object[], components).calls.map(({ host }) => host)).toEqual([
    'bus',
    'state',
  ]);
});

describe('where a name misleads', () => {
  it('a name for service discovery is a call, and the type of discovery is none', () => {
    const env = { CART_DISCOVERY_APPLICATION: 'basket', CART_DISCOVERY_TYPE: 'static', GRPC_TARGET: 'stock' };
    expect(targetsOf({ env }, app('basket'), app('static'), app('stock'))).toEqual(['basket', 'stock']);
  });

  it('waiting for the server is only an order of starting, but waiting for a database shows a call', () => {
    const initContainers = [{ command: ['sh', '-c', 'nc -z api 80; nc -z db 80'] }];
    const worker = app('worker', { env: { CACHE_HOST: 'redis' }, initContainers });
    const map = mapOf(
      worker,
      app('web', { env: { API_HOST: 'api', DB_HOST: 'db' } }),
      app('api'),
      app('db', { container: { image: 'postgres' } }),
    );
    expect([...startOrderOf(map)]).toEqual(['Deployment/default/worker>Service/default/api']);
    expect(startOrderOf(mapOf(app('worker', { initContainers }), app('api'))).size).toBe(1);
  });
});

it('a bare word is a doubtful call, and an address is not', () => {
  const map = mapOf(app('web', { env: { CACHE_BACKEND: 'redis', BACKEND: 'api:80' } }), app('redis'), app('api'));
  expect([...doubtsOf(map).likely]).toEqual(['Deployment/default/web>Service/default/redis']);
});

it.each<[Options, number]>([
  [{ env: { PEER: 'db' } }, 1],
  [{ container: { args: ['--db-host', 'absent'] } }, 1],
  [{ env: { MODE: 'fast', BASE: 'postgres:16', QUEUE_VHOST: 'shop' } }, 0],
  [{ env: { ALLOWED: 'http://absent' } }, 1],
  [{ env: { DB_ENABLED: 'false', DB_HOST: 'db' } }, 1],
  [{ env: { CONFIG: 'peers:\n- other\n- db' } }, 1],
  [{ env: { CONFIG: '{"peer": "db"}' } }, 1],
  [{ container: { args: ['--peer', 'db', 'serve'] } }, 1],
  [{ env: { FOLDER: '/var/db', CONFIG: 'all:\n  db: 1', NAME: 'api' } }, 0],
])('%j has %d possible calls', (options, count) => {
  const objects = app('api', options);
  expect(possibleCallsOf(storeWith(objects, app('db')), objects[0] as KubernetesObject)).toHaveLength(count);
});

it('a variable that seldom names another app gives a call, but never replaces a plainer one', () => {
  const callsWith = (env: Record<string, string>): unknown[] =>
    mapOf(app('web', { env }), app('api')).calls.map(({ source }) => source.text.split('=')[0]);
  expect(callsWith({ IMAGE_URL: 'http://api' })).toEqual(['IMAGE_URL']);
  expect(callsWith({ IMAGE_URL: 'http://api', API_URL: 'http://api' })).toEqual(['API_URL']);
});

it('a database that is given all of the app’s variables calls nothing', () => {
  const settings = { kind: 'ConfigMap', metadata: { name: 'all', namespace: 'default' }, data: { API_HOST: 'api' } };
  const reading = (image: string) => app(image, { container: { image, envFrom: [{ configMapRef: { name: 'all' } }] } });
  expect(mapOf(app('api'), reading('postgres'), reading('worker'), [settings]).calls).toMatchObject([
    { from: 'Deployment/default/worker' },
  ]);
});

it.each([
  ['the whole volume', [{ name: 'all' }], undefined, ['api', 'db']],
  ['no volume', [], undefined, []],
  ['a subPath', [{ name: 'all', subPath: 'web.conf' }], undefined, ['api']],
  ['an item', [{ name: 'all', subPath: 'etc' }], [{ key: 'api.conf', path: 'etc/app.conf' }], ['db']],
])('a container that mounts %s calls only what those files name', (_, volumeMounts, items, wanted) => {
  const data = { 'web.conf': 'url: http://api:80', 'api.conf': 'url: http://db:80' };
  const files = { kind: 'ConfigMap', metadata: { name: 'files', namespace: 'default' }, data };
  const volumes = [{ name: 'all', configMap: { name: 'files', items } }];
  const { calls } = mapOf(app('web', { container: { volumeMounts }, volumes }), app('api'), app('db'), [files]);
  expect(calls.map(({ host }) => host)).toEqual(wanted);
});

it('a Job with the labels of a server is not what its Service leads to', () => {
  const [server = {}, service = {}] = app('api');
  const job = { ...server, apiVersion: 'batch/v1', kind: 'Job' };
  const kindsBehind = (...all: object[]) => [...mapOf(all).behind.values()].flat().map(({ kind }) => kind);
  expect(kindsBehind(server, job, service)).toEqual(['Deployment']);
  expect(kindsBehind(job, service)).toEqual(['Job']);
});

it.each([
  ['nc -z "db" 80', ['db']],
  ['./make-certificate.sh --service db', []],
  ['echo "See https://docs.acme.com"', []],
  ["sed -i '\\=https://old.acme.com/=d' api.yml", []],
  ['echo "https://pay.acme.com" > /etc/upstream', ['outside pay.acme.com:443']],
])('knows whether the script %s leads to a call', (line, targets) => {
  expect(targetsOf({ container: { command: ['sh', '-c', line] } })).toEqual(targets);
});

it('trusts the keys that each workload picks from a shared ConfigMap, but not the whole of it', () => {
  const data = { A_HOST: 'a', B_HOST: 'b', C_HOST: 'c' };
  const shared = [{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'all', namespace: 'default' }, data }];
  const picking = (key: string) => ({ env: [{ name: key, valueFrom: { configMapKeyRef: { name: 'all', key } } }] });
  const doubted = (take: (key: string) => object): number => {
    const apps = ['b', 'c', 'a'].map((name, i) => app(name, { container: take(Object.keys(data)[i] as string) }));
    return doubtsOf(mapOf(shared, ...apps)).doubtful.size;
  };
  expect([doubted(picking), doubted(() => ({ envFrom: [{ configMapRef: { name: 'all' } }] }))]).toEqual([0, 6]);
});

it('finds no outside host in an XML comment or in SQL', () => {
  const data = {
    'a.xml': '<!-- as\n old.acme.com:81\n--> <a>pay.acme.com:82</a>',
    'b.sql': "comment 'as 10.9.0.9:90'",
  };
  const files = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'f', namespace: 'default' }, data };
  const mounting = { volumes: [{ name: 'f', configMap: { name: 'f' } }], container: { volumeMounts: [{ name: 'f' }] } };
  expect(targetsOf(mounting, [files])).toEqual(['outside pay.acme.com:82']);
});

it('draws no call to a placeholder for the domain of the app', () =>
  expect(targetsOf({ env: { API_URL: 'https://mydomain.dev', PAY_URL: 'https://pay.acme.com' } })).toEqual([
    'outside pay.acme.com:443',
  ]));

describe('an address that one of the app’s routes serves', () => {
  const to = (path: string, name: string): object => ({ path, backend: { service: { name, port: { number: 80 } } } });
  const rules = [
    { host: 'login.acme.com', http: { paths: [to('/', 'keycloak')] } },
    { host: 'acme.com', http: { paths: [to('/', 'web'), to('/pay(/|$)(.*)', 'billing')] } },
  ];
  const metadata = { name: 'a', namespace: 'default' };
  const route = { apiVersion: 'networking.k8s.io/v1', kind: 'Ingress', metadata, spec: { rules } };
  it.each([
    ['OIDC_ISSUER', 'https://login.acme.com'],
    ['BILLING_API', 'https://acme.com/pay/v1'],
    ['DEFAULT_HOST', 'www.acme.com'],
  ])('%s=%s is no outside host', (name, value) => {
    const map = mapOf(app('shop', { env: { [name]: value } }), app('keycloak'), app('web'), app('billing'), [route]);

    expect(map.outside).toEqual([]);
  });
});

it('a bucket is outside only if the workload has no S3 server in the cluster', () => {
  const env = { DATA: 's3://invoices' };
  expect(targetsOf({ env })).toEqual(['outside s3://invoices:']);
  expect(
    targetsOf({ env: { ...env, STORE: 'http://files:9000' } }, app('files', { container: { image: 'minio/minio' } })),
  ).toEqual(['files']);
});

it.each([
  ['_HOST_:3306', ['mysql']],
  ['postgres://me@<your-host>:5432/shop', ['postgresql']],
  ['$DB_HOST:3306', []],
  ['_HOST_:8080', []],
])('the placeholder in %s stands for %j', (value, wanted) => {
  const objects = app('api', { env: { STORE: value } });
  expect(unsetServersOf(storeWith(objects), objects[0] as KubernetesObject).map(({ name }) => name)).toEqual(wanted);
});

it('a Dapr Component names the server that is missing, or leads to the one in its Secret', () => {
  const [api] = app('api') as [KubernetesObject];
  const annotations = '"annotations":{"dapr.io/enabled":"true"},"labels"';
  const caller = JSON.parse(JSON.stringify(api).replace('"labels"', annotations));
  const dapr = [
    { kind: 'CustomResourceDefinition', metadata: { name: 'components.dapr.io', namespace: '' } },
    { kind: 'Component', metadata: { name: 'events', namespace: 'default' }, spec: { type: 'pubsub.rabbitmq' } },
  ];
  expect(unsetServersOf(storeWith([caller], dapr), caller)).toMatchObject([{ name: 'rabbitmq' }]);
  expect(unsetServersOf(storeWith([caller], dapr, app('bus', { container: { image: 'rabbitmq' } })), caller)).toEqual(
    [],
  );
  const metadata = { name: 'state', namespace: 'default' };
  const more = [
    { kind: 'Secret', metadata, data: { url: btoa('Server=db;User Id=sa') } },
    { kind: 'Component', metadata, spec: { metadata: [{ name: 'url', secretKeyRef: { name: 'state', key: 'url' } }] } },
  ];
  expect(mapOf([caller], dapr, more, app('db')).calls).toMatchObject([{ host: 'db', source: { secret: 'state' } }]);
});

it('users come in at every published Service, and at no other', () => {
  const published = ['db', 'tour-operator', 'metrics'].map((name) => app(name, { type: 'NodePort' }));
  expect(mapOf(...published, app('frontend')).entrances.map(({ service }) => service.split('/')[2])).toEqual([
    'db',
    'tour-operator',
    'metrics',
  ]);
});

it('a hub is a well-known collector that several workloads call', () => {
  const callers = ['cart', 'shop'].map((name) => app(name, { env: { OTLP: 'http://sink:4317' } }));
  const hubsWith = (image: string): readonly string[] => mapOf(app('sink', { container: { image } }), ...callers).hubs;
  expect(hubsWith('otel/opentelemetry-collector')).toEqual(['Service/default/sink']);
  expect(hubsWith('acme/collector')).toEqual([]);
});

it.each([
  [80, 1],
  [8443, 0],
])('a hostPort publishes only the Service that leads to it: port %d', (port, count) => {
  const container = { ports: [{ containerPort: 80, hostPort: 80 }, { containerPort: 8443 }] };
  expect(mapOf(app('edge', { container, port: { port } })).entrances).toHaveLength(count);
});

it.each([
  ['ash', 'birch'],
  ['birch', 'ash'],
])('of two equal entrances, the older %s comes before %s', (older, newer) => {
  const objects = ['ash', 'birch'].flatMap((name) => {
    const metadata = { name, namespace: 'default', creationTimestamp: `2025-01-0${name === older ? 1 : 2}T00:00:00Z` };
    return app(name, { type: 'NodePort' }).map((one) => ({ ...one, metadata }));
  });
  expect(mapOf(objects).entrances.map(({ service }) => service.split('/')[2])).toEqual([older, newer]);
});
