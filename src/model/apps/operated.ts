/** Servers that a real operator would run for a custom resource. The model has no pods for them, which is no fault of the app. */
import type { Service } from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';
import { splitKey } from '../objects/keys.ts';
import { WORKLOAD_KINDS } from '../objects/kinds.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import { isBuiltIn, podTemplateOf } from '../objects/references.ts';
import { selectsLabels } from '../objects/relations.ts';

const RUNS_SERVER =
  /(cluster|installation|datacenter|collector|mongodb(community)?|mysql)$|^(postgres(ql)?|pooler|redis(failover|replication|sentinel)?|mariadb|kafka(connect|bridge)?|elasticsearch|kibana|dragonfly|valkey|keycloak|tenant|prometheus|alertmanager|thanosruler|grafana|jaeger|vault|vm(single|agent|alert))$/i;

/** One with a status has a controller here. */
export const isOperated = (one: KubernetesObject): boolean =>
  RUNS_SERVER.test(one.kind) && !isBuiltIn(one) && Object.keys(Object(one).status ?? {}).length === 0;

export const operatedIn = (store: ObjectStore): KubernetesObject[] =>
  store.list('CustomResourceDefinition').flatMap((definition) => {
    const kind: string = Object(definition).status?.acceptedNames?.kind ?? '';
    return RUNS_SERVER.test(kind) ? store.list(kind).filter(isOperated) : [];
  });

/**
 * The Services that an operator creates for a resource, by its kind. Any other kind has one of its own name. Sources:
 * - `-rw`, `-ro`, `-r`: cloudnative-pg.io/documentation/current/service_management
 * - `-primary`, `-replicas`, `-ha`, `-pods`: CrunchyData/postgres-operator, docs/content/tutorial/connect-cluster.md
 * - `-haproxy`, `-proxysql`, `-pxc`: docs.percona.com/percona-operator-for-xtradb-cluster/1.20.0/services.html
 * - `-mongos`: docs.percona.com/percona-operator-for-mongodb/expose.html
 * - `rfs-`, `rfr-`, `rfrm-`, `rfrs-`: spotahome/redis-operator, operator/redisfailover/service/constants.go
 * - `-console`, and `minio` for any Tenant: MinIO's reference for `kubectl minio tenant info`
 * - `-es-http`, `-kb-http`: ECK's guide, "Accessing services"
 * The others have not been checked against their operators.
 */
const SERVICES: Readonly<Record<string, readonly string[]>> = {
  Alertmanager: ['alertmanager-operated'],
  CassandraDatacenter: ['CLUSTER-NAME-service', 'CLUSTER-NAME-all-pods-service'],
  ClickHouseCluster: ['NAME-clickhouse-headless'],
  ClickHouseInstallation: ['clickhouse-NAME'],
  Cluster: ['NAME-rw', 'NAME-ro', 'NAME-r'],
  Elasticsearch: ['NAME-es-http', 'NAME-es-internal-http'],
  Grafana: ['NAME-service'],
  Jaeger: ['NAME-collector', 'NAME-query', 'NAME-agent'],
  Kafka: ['NAME-kafka-bootstrap', 'NAME-kafka-brokers'],
  KafkaBridge: ['NAME-bridge-service'],
  KafkaConnect: ['NAME-connect-api'],
  KeeperCluster: ['NAME-keeper-headless'],
  Keycloak: ['NAME-service'],
  Kibana: ['NAME-kb-http'],
  MariaDB: ['NAME', 'NAME-primary', 'NAME-secondary'],
  MongoDBCommunity: ['NAME-svc'],
  OpenTelemetryCollector: ['NAME-collector', 'NAME-collector-headless'],
  PerconaServerMongoDB: ['NAME-mongos', 'NAME-rs0'],
  PerconaXtraDBCluster: ['NAME-haproxy', 'NAME-haproxy-replicas', 'NAME-proxysql', 'NAME-pxc'],
  PostgresCluster: ['NAME-primary', 'NAME-replicas', 'NAME-ha', 'NAME-pods', 'NAME-pgbouncer'],
  postgresql: ['NAME', 'NAME-repl', 'NAME-pooler'],
  Prometheus: ['prometheus-operated'],
  RabbitmqCluster: ['NAME', 'NAME-nodes'],
  RedisCluster: ['NAME-leader', 'NAME-follower'],
  RedisFailover: ['rfs-NAME', 'rfr-NAME', 'rfrm-NAME', 'rfrs-NAME'],
  RedisReplication: ['NAME', 'NAME-master', 'NAME-replica'],
  Tenant: ['minio', 'NAME-console', 'NAME-hl'],
  ThanosRuler: ['thanos-ruler-operated'],
  VMAgent: ['vmagent-NAME'],
  VMAlert: ['vmalert-NAME'],
  VMCluster: ['vminsert-NAME', 'vmselect-NAME', 'vmstorage-NAME'],
  VMSingle: ['vmsingle-NAME'],
};

const servicesOf = (server: KubernetesObject): string[] =>
  (SERVICES[server.kind] ?? ['NAME']).map((pattern) =>
    pattern.replace('NAME', server.metadata.name).replace('CLUSTER', Object(server).spec?.clusterName),
  );

/** The custom resource whose pods would answer at a Service, which need not exist: `shop-db` for `shop-db-rw`. */
export function operatedAt(
  store: ObjectStore,
  key: string,
  all: readonly KubernetesObject[] = operatedIn(store),
): KubernetesObject | undefined {
  const { namespace, name } = splitKey(key);
  const near = all.filter(({ metadata }) => metadata.namespace === namespace);
  if (near.length === 0) return undefined;
  const service = store.get('Service', namespace, name) as Service | undefined;
  const selector = Object.entries(service?.spec.selector ?? {});
  // Operators label their pods with the kind and the name of the resource.
  const isSelected = ({ kind, metadata }: KubernetesObject): boolean =>
    selector.some(([, value]) => value === metadata.name) && selector.join().includes(kind.toLowerCase());
  const found = near.find((one) => servicesOf(one).includes(name)) ?? near.find(isSelected);
  if (!found || !service) return found;
  const isBehind = (one: KubernetesObject): boolean => selectsLabels(service, podTemplateOf(one)?.metadata?.labels);
  const hasPods = [...WORKLOAD_KINDS, 'Pod'].some((kind) => store.list(kind, namespace).some(isBehind));
  return hasPods || selector.length === 0 || service.metadata.ownerReferences ? undefined : found;
}
