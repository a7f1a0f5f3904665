/** Servers that a real operator would run for a custom resource. The model has no pods for them, which is no fault of the app. */
import type { Service } from '../api/generated/types.ts';
import { groupOf, type KubernetesObject } from '../api/object.ts';
import { splitKey } from '../objects/keys.ts';
import { WORKLOAD_KINDS } from '../objects/kinds.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import { podTemplateOf } from '../objects/references.ts';
import { selectsLabels } from '../objects/relations.ts';

const typeOf = ({ kind, apiVersion = '' }: KubernetesObject): string => `${kind}.${groupOf(apiVersion)}`;

/** One with a status has a controller here. */
export const isOperated = (one: KubernetesObject): boolean =>
  typeOf(one) in SERVICES && Object.keys(Object(one).status ?? {}).length === 0;

export const operatedIn = (store: ObjectStore): KubernetesObject[] =>
  store.list('CustomResourceDefinition').flatMap((definition) => {
    const kind: string = Object(definition).status?.acceptedNames?.kind ?? '';
    return `${kind}.${Object(definition).spec?.group}` in SERVICES ? store.list(kind).filter(isOperated) : [];
  });

/** The Services that an operator creates by default, by kind and API group, and with their sources. */
const SERVICES: Readonly<Record<string, readonly string[]>> = {
  // Altinity/clickhouse-operator, docs/quick_start.md
  'ClickHouseInstallation.clickhouse.altinity.com': ['clickhouse-NAME'],
  // cass-operator, GetDatacenterServiceName and GetAllPodsServiceName
  'CassandraDatacenter.cassandra.datastax.com': ['CLUSTER-NAME-service', 'CLUSTER-NAME-all-pods-service'],
  // ClickHouse's own operator, HeadlessServiceName
  'ClickHouseCluster.clickhouse.com': ['NAME-clickhouse-headless'],
  'KeeperCluster.clickhouse.com': ['NAME-keeper-headless'],
  // cloudnative-pg/cloudnative-pg, docs/src/service_management.md
  'Cluster.postgresql.cnpg.io': ['NAME-rw', 'NAME-ro', 'NAME-r'],
  // CrunchyData/postgres-operator, internal/naming/names.go
  'PostgresCluster.postgres-operator.crunchydata.com': [
    'NAME-primary',
    'NAME-replicas',
    'NAME-ha',
    'NAME-pods',
    'NAME-pgbouncer',
  ],
  // elastic/cloud-on-k8s, pkg/apis/elasticsearch/v1/name.go and the quickstart
  'Elasticsearch.elasticsearch.k8s.elastic.co': ['NAME-es-http', 'NAME-es-internal-http'],
  'Kibana.kibana.k8s.elastic.co': ['NAME-kb-http'],
  // grafana/grafana-operator, controllers/model/grafana_resources.go
  'Grafana.grafana.integreatly.org': ['NAME-service'],
  // jaeger-operator, GetNameForCollectorService, GetNameForQueryService and NewAgentService
  'Jaeger.jaegertracing.io': ['NAME-collector', 'NAME-query', 'NAME-agent'],
  // Keycloak's operator, KEYCLOAK_SERVICE_SUFFIX
  'Keycloak.k8s.keycloak.org': ['NAME-service'],
  // mariadb-operator, "Kubernetes Services" in its documentation
  'MariaDB.k8s.mariadb.com': ['NAME', 'NAME-primary', 'NAME-secondary'],
  // minio/operator, pkg/apis/minio.min.io/v2/names.go
  'Tenant.minio.min.io': ['minio', 'NAME-console', 'NAME-hl'],
  // MongoDB's operator, MongoDBCommunity.ServiceName
  'MongoDBCommunity.mongodbcommunity.mongodb.com': ['NAME-svc'],
  // open-telemetry/opentelemetry-operator, internal/naming/main.go
  'OpenTelemetryCollector.opentelemetry.io': ['NAME-collector', 'NAME-collector-headless'],
  // Opstree's redis-operator, CreateRedisLeaderService, CreateRedisFollowerService and MasterService
  'RedisCluster.redis.redis.opstreelabs.in': ['NAME-leader', 'NAME-follower'],
  'RedisReplication.redis.redis.opstreelabs.in': ['NAME', 'NAME-master', 'NAME-replica'],
  // Percona's guides to exposing a cluster, in which the replica set is called rs0
  'PerconaServerMongoDB.psmdb.percona.com': ['NAME-mongos', 'NAME-rs0'],
  'PerconaXtraDBCluster.pxc.percona.com': ['NAME-haproxy', 'NAME-haproxy-replicas', 'NAME-proxysql', 'NAME-pxc'],
  // prometheus-operator, governingServiceName
  'Alertmanager.monitoring.coreos.com': ['alertmanager-operated'],
  'Prometheus.monitoring.coreos.com': ['prometheus-operated'],
  'PrometheusAgent.monitoring.coreos.com': [],
  'ThanosRuler.monitoring.coreos.com': ['thanos-ruler-operated'],
  // rabbitmq/cluster-operator, headlessServiceSuffix
  'RabbitmqCluster.rabbitmq.com': ['NAME', 'NAME-nodes'],
  // spotahome/redis-operator, operator/redisfailover/service/constants.go
  'RedisFailover.databases.spotahome.com': ['rfs-NAME', 'rfr-NAME', 'rfrm-NAME', 'rfrs-NAME'],
  // Strimzi, the methods of its API that name Services, such as brokersServiceName
  'Kafka.kafka.strimzi.io': ['NAME-kafka-bootstrap', 'NAME-kafka-brokers'],
  'KafkaBridge.kafka.strimzi.io': ['NAME-bridge-service'],
  'KafkaConnect.kafka.strimzi.io': ['NAME-connect-api'],
  // VictoriaMetrics/operator, docs/quick-start.md and PrefixedName
  'VMAgent.operator.victoriametrics.com': ['vmagent-NAME'],
  'VMAlert.operator.victoriametrics.com': ['vmalert-NAME'],
  'VMCluster.operator.victoriametrics.com': ['vminsert-NAME', 'vmselect-NAME', 'vmstorage-NAME'],
  'VMSingle.operator.victoriametrics.com': ['vmsingle-NAME'],
  // zalando/postgres-operator, serviceName and connectionPoolerName
  'postgresql.acid.zalan.do': ['NAME', 'NAME-repl', 'NAME-pooler'],
  // These have a Service of their own name.
  'Dragonfly.dragonflydb.io': ['NAME'],
  'InnoDBCluster.mysql.oracle.com': ['NAME'],
  'Pooler.postgresql.cnpg.io': ['NAME'],
  'Redis.redis.redis.opstreelabs.in': ['NAME'],
  'Vault.vault.banzaicloud.com': ['NAME'],
};

const servicesOf = (server: KubernetesObject): string[] =>
  (SERVICES[typeOf(server)] ?? []).map((pattern) =>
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
