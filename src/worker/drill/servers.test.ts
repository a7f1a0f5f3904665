import { expect, it } from 'vitest';
import type { KubernetesObject } from '../../model/api/object.ts';
import type { ObjectStore } from '../../model/object-store.ts';
import { looksLikeWorker, natureOf } from './roles.ts';
import { evidenceIn } from './servers.ts';
import { app } from './test-apps.ts';

const objectsIn = (text: string): KubernetesObject[] =>
  text
    .split('---\n')
    .filter(Boolean)
    .map((one) => JSON.parse(one))
    .map((one) => ({ ...one, metadata: { ...one.metadata, namespace: 'default' } }));

const variables = (...pairs: string[]): object[] =>
  pairs.map((pair) => pair.split(/=(.*)/)).map(([name, value = 'x']) => ({ name, value }));

interface Case {
  readonly container?: object;
  readonly service?: object;
  /** A variable of its caller. */
  readonly address?: string;
}

function verdictOn(image: string, port: number | undefined, { container, service, address }: Case): string {
  const ports = port ? [{ containerPort: port }] : [];
  const objects = objectsIn(
    app('thing', { container: { image, ports, ...container }, service: service ?? { ports: [{ port }] } }) +
      app('web', { container: { env: address ? variables(address) : [] } }),
  );
  const list = (kind: string): KubernetesObject[] => objects.filter((one) => one.kind === kind);
  const store: ObjectStore = { list, get: (kind, _, name) => list(kind).find((one) => one.metadata.name === name) };
  const { database, signs, isOpaque } = evidenceIn(store, list('Deployment')).get('Deployment/default/thing') ?? {};
  return signs ? `${database ? 'store' : 'maybe'}: ${signs.join(', ')}` : isOpaque ? 'opaque' : 'stateless';
}

const given = (...pairs: string[]): Case => ({ container: { env: variables(...pairs) } });
const probed = (port: number): object => ({ readinessProbe: { httpGet: { port } } });

it.each<[string, number | undefined, Case, string]>([
  ['azure-sql-edge', 1433, given('SA_PASSWORD'), 'store: port 1433, SA_PASSWORD'],
  ['acme/ledgerstone', 5432, {}, 'store: port 5432'],
  ['acme/courier', undefined, { service: { ports: [{ port: 5672 }] } }, 'store: port 5672'],
  ['acme/pebble', 13_306, { service: { ports: [{ port: 3306, targetPort: 13_306 }] } }, 'maybe: port 3306'],
  [
    'acme/quill',
    7777,
    { address: 'URL=postgresql+asyncpg://me:secret@thing:7777/shop' },
    'store: postgresql+asyncpg://',
  ],
  ['acme/tinsel', 7777, { address: 'Orders=Server=thing,7777;Database=shop;Password=x' }, 'store: Server=…;Database=…'],
  ['oscarfonts/h2', 8082, { address: 'URL=jdbc:h2:tcp://thing:8082/shop' }, 'store: jdbc:h2:tcp://'],
  ['acme/marrow', 7777, { address: 'ORDERS_DB_HOST=thing' }, 'store: ORDERS_DB_HOST'],
  ['acme/cairn', 7777, given('CAIRN_ROOT_PASSWORD'), 'store: CAIRN_ROOT_PASSWORD'],
  ['acme/poller', 7777, given('POSTGRES_PASSWORD', 'DB_SERVER_HOST=elsewhere'), 'stateless'],
  [
    'acme/silo',
    9000,
    { ...given('SILO_ROOT_PASSWORD'), address: 'S3_ENDPOINT=http://thing:9000' },
    'store: SILO_ROOT_PASSWORD, S3_ENDPOINT',
  ],
  ['acme/finder', 9200, { container: { args: ['--data-dir=/x'] } }, 'store: port 9200, --data-dir'],
  ['codenotary/immudb', 3322, {}, 'store: immudb'],
  ['surrealdb', 8000, { container: { args: ['start', 'rocksdb:/data/shop'] } }, 'store: surrealdb, /data'],
  ['ravendb', 8080, {}, 'maybe: ravendb'],
  ['acme/hearsay', 1883, {}, 'maybe: port 1883'],
  ['acme/translator', 27_017, given('POSTGRESQL_URL=postgres://elsewhere/x'), 'maybe: port 27017'],
  ['acme/facade', 8080, { address: 'DB_URL=http://thing:8080' }, 'maybe: DB_URL'],
  ['acme/riddle', 7777, { address: 'RIDDLE_ADDR=thing:7777' }, 'opaque'],
  ['acme/riddle', 7777, { address: 'RIDDLE_URL=http://thing:7777' }, 'stateless'],
  ['acme/orders', 9092, { container: probed(9092) }, 'stateless'],
  ['acme/orders', 8080, given('MYSQL_ROOT_PASSWORD'), 'stateless'],
  [
    'acme/orders',
    7777,
    { container: { ...given('MYSQL_ROOT_PASSWORD', 'MYSQL_HOST').container, ...probed(7777) } },
    'stateless',
  ],
  ['edoburu/pgbouncer', 5432, { address: 'URL=postgres://thing/shop' }, 'stateless'],
])('judges %s on port %s by its signs', (image, port, shape, verdict) =>
  expect(verdictOn(image, port, shape)).toBe(verdict),
);

it.each([
  ['shop-mongodb-arbiter', { image: 'mongodb' }, 'arbiter'],
  ['shop-timer', { env: variables('MODE=beat') }, 'singleton'],
  ['shop-worker-low-priority', { ports: [] }, 'worker'],
  ['shop-tasks', { ports: [], args: ['celery', '-A', 'shop', 'worker'] }, 'worker'],
  ['shop-worker-pool-api', { image: 'shop' }, undefined],
])('knows what %s is', (name, container, role) => {
  const [workload] = objectsIn(app(name, { container })) as [KubernetesObject];
  expect(natureOf(workload, false, { isOpaque: false }) ?? (looksLikeWorker(workload) ? 'worker' : undefined)).toBe(
    role,
  );
});
