import { expect, it } from 'vitest';
import type { KubernetesObject } from '../../model/api/object.ts';
import { operatedAt } from '../../model/apps/operated.ts';
import { storeOf } from '../../model/objects/object-store.ts';
import { callingApps, objectsAlone } from '../../testing/scenes/calling-apps.ts';
import { flawsOf, textOf } from '../../testing/scenes/flaws.ts';
import { diagramView, plainDiagramView } from '../graph/diagram.ts';
import { appsView } from '../graph/live/index.ts';
import { BAD } from './colours.ts';

const SIZE = { width: 1200, height: 700 };

const GROUPS: Record<string, string> = {
  CassandraDatacenter: 'cassandra.datastax.com',
  Cluster: 'postgresql.cnpg.io',
  PostgresCluster: 'postgres-operator.crunchydata.com',
  Elasticsearch: 'elasticsearch.k8s.elastic.co',
  Kibana: 'kibana.k8s.elastic.co',
  Tenant: 'minio.min.io',
  PerconaServerMongoDB: 'psmdb.percona.com',
  Prometheus: 'monitoring.coreos.com',
  ThanosRuler: 'monitoring.coreos.com',
  RedisFailover: 'databases.spotahome.com',
  Kafka: 'kafka.strimzi.io',
  VMCluster: 'operator.victoriametrics.com',
  Redis: 'redis.redis.opstreelabs.in',
};

const custom = (kind: string, name: string, spec = {}, group = GROUPS[kind] ?? 'example.com'): KubernetesObject[] =>
  [
    {
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: kind },
      spec: { group },
      status: { acceptedNames: { kind } },
    },
    { apiVersion: `${group}/v1`, kind, metadata: { name, namespace: 'team-0' }, spec },
  ] as unknown as KubernetesObject[];

const appsWith = (fields: string): KubernetesObject[] =>
  JSON.parse(JSON.stringify(callingApps([[1], [], [1], [1]])).replaceAll('"env":[]', fields));

it('a Service belongs to the custom resource whose operator creates it, unless a workload is behind it', () => {
  const servers = ['Cluster', 'Kafka', 'KafkaTopic', 'Elasticsearch', 'Kibana', 'Prometheus'].flatMap((kind) =>
    custom(kind, kind === 'Cluster' ? 'db' : kind.startsWith('Kafka') ? 'bus' : 'main'),
  );
  const store = storeOf(objectsAlone([...servers, ...custom('Redis', 'app-0'), ...callingApps([[]])]));
  const names = [
    'db-rw',
    'bus-kafka-bootstrap',
    'main-es-http',
    'main-kb-http',
    'prometheus-operated',
    'db-admin',
    'db-console',
    'app-0',
  ];
  expect(names.map((name) => operatedAt(store, `Service/team-0/${name}`)?.kind)).toEqual([
    'Cluster',
    'Kafka',
    'Elasticsearch',
    'Kibana',
    'Prometheus',
    undefined,
    undefined,
    undefined,
  ]);
});

it('calls to all of its Services end at its card as one line, which is not red', () => {
  const env = '"env":[{"name":"DB_HOST","value":"db-rw"},{"name":"READ_HOST","value":"db-ro"}]';
  const state = objectsAlone([...appsWith(env), ...custom('Cluster', 'db')]);
  for (const scene of [appsView, diagramView].map((view) => view(state, {}, SIZE))) {
    expect(flawsOf(scene)).toEqual([]);
    expect(scene.wires.filter(({ to, colour }) => to === 'Cluster/team-0/db' && colour !== BAD)).toHaveLength(1);
    expect(textOf(scene.boxes)).toContain('its operator');
    expect(textOf(scene.boxes)).not.toContain('db-rw');
  }
});

it('one arrow leads from Prometheus to what its monitors select', () => {
  const monitor = custom('PodMonitor', 'one', { selector: { matchLabels: { app: 'app-2' } } });
  const state = objectsAlone([...callingApps([[1], [], [], []]), ...custom('Prometheus', 'main'), ...monitor]);
  const { wires, advice } = diagramView(state, {}, SIZE);
  expect(wires.filter(({ from }) => from === 'Prometheus/team-0/main')).toHaveLength(1);
  expect(advice).toContain('No call to app-3 was found.');
});

it('the plain diagram names no Secrets', () => {
  const state = objectsAlone(appsWith('"envFrom":[{"secretRef":{"name":"keys"}}]'));
  expect(textOf(diagramView(state, {}, SIZE).boxes)).toContain('keys');
  expect(textOf(plainDiagramView(state, {}, SIZE).boxes)).not.toMatch(/keys|Secret/);
});

it.each([
  ['PostgresCluster', 'main-ha'],
  ['PerconaServerMongoDB', 'main-mongos'],
  ['RedisFailover', 'rfrm-main'],
  ['VMCluster', 'vmselect-main'],
  ['CassandraDatacenter', 'ring-main-service'],
  ['ThanosRuler', 'thanos-ruler-operated'],
  ['Tenant', 'minio'],
])('a %s answers at %s', (kind, name) => {
  const store = storeOf(objectsAlone(custom(kind, 'main', { clusterName: 'ring' })));
  expect(operatedAt(store, `Service/team-0/${name}`)?.kind).toBe(kind);
});

it('a card names its requests once it is open', () => {
  const state = objectsAlone([
    ...appsWith('"resources":{"requests":{"cpu":"250m","memory":"2Gi"}}'),
    ...callingApps([[], [], [], [], [1], [1]]).slice(8),
  ]);
  const choices = { 'open/Deployment/team-0/app-1': 'yes' };
  expect(textOf(appsView(state, { choices }, SIZE).boxes)).toContain('requests 250m CPU, 2Gi');
  expect(textOf(appsView(state, {}, SIZE).boxes)).not.toContain('250m CPU');
});

it('a kind of the same name in another API group is no server', () => {
  const store = storeOf(objectsAlone(custom('Cluster', 'db', {}, 'cluster.x-k8s.io')));
  expect(operatedAt(store, 'Service/team-0/db-rw')).toBeUndefined();
});
