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

/** The Services that an operator creates by default, by kind and with their sources. Any other kind is matched by its own name. */
const SERVICES: Readonly<Record<string, readonly string[]>> = {
  // Altinity/clickhouse-operator, docs/quick_start.md
  ClickHouseInstallation: ['clickhouse-NAME'],
  // cass-operator, GetDatacenterServiceName and GetAllPodsServiceName
  CassandraDatacenter: ['CLUSTER-NAME-service', 'CLUSTER-NAME-all-pods-service'],
  // ClickHouse's own operator, HeadlessServiceName
  ClickHouseCluster: ['NAME-clickhouse-headless'],
  KeeperCluster: ['NAME-keeper-headless'],
  // cloudnative-pg/cloudnative-pg, docs/src/service_management.md
  Cluster: ['NAME-rw', 'NAME-ro', 'NAME-r'],
  // CrunchyData/postgres-operator, internal/naming/names.go
  PostgresCluster: ['NAME-primary', 'NAME-replicas', 'NAME-ha', 'NAME-pods', 'NAME-pgbouncer'],
  // elastic/cloud-on-k8s, pkg/apis/elasticsearch/v1/name.go and the quickstart
  Elasticsearch: ['NAME-es-http', 'NAME-es-internal-http'],
  Kibana: ['NAME-kb-http'],
  // grafana/grafana-operator, controllers/model/grafana_resources.go
  Grafana: ['NAME-service'],
  // jaeger-operator, GetNameForCollectorService, GetNameForQueryService and NewAgentService
  Jaeger: ['NAME-collector', 'NAME-query', 'NAME-agent'],
  // Keycloak's operator, KEYCLOAK_SERVICE_SUFFIX
  Keycloak: ['NAME-service'],
  // mariadb-operator, "Kubernetes Services" in its documentation
  MariaDB: ['NAME', 'NAME-primary', 'NAME-secondary'],
  // minio/operator, pkg/apis/minio.min.io/v2/names.go
  Tenant: ['minio', 'NAME-console', 'NAME-hl'],
  // MongoDB's operator, MongoDBCommunity.ServiceName
  MongoDBCommunity: ['NAME-svc'],
  // open-telemetry/opentelemetry-operator, internal/naming/main.go
  OpenTelemetryCollector: ['NAME-collector', 'NAME-collector-headless'],
  // Opstree's redis-operator, CreateRedisLeaderService, CreateRedisFollowerService and MasterService
  RedisCluster: ['NAME-leader', 'NAME-follower'],
  RedisReplication: ['NAME', 'NAME-master', 'NAME-replica'],
  // Percona's guides to exposing a cluster, in which the replica set is called rs0
  PerconaServerMongoDB: ['NAME-mongos', 'NAME-rs0'],
  PerconaXtraDBCluster: ['NAME-haproxy', 'NAME-haproxy-replicas', 'NAME-proxysql', 'NAME-pxc'],
  // prometheus-operator, governingServiceName
  Alertmanager: ['alertmanager-operated'],
  Prometheus: ['prometheus-operated'],
  ThanosRuler: ['thanos-ruler-operated'],
  // rabbitmq/cluster-operator, headlessServiceSuffix
  RabbitmqCluster: ['NAME', 'NAME-nodes'],
  // spotahome/redis-operator, operator/redisfailover/service/constants.go
  RedisFailover: ['rfs-NAME', 'rfr-NAME', 'rfrm-NAME', 'rfrs-NAME'],
  // Strimzi, the methods of its API that name Services, such as brokersServiceName
  Kafka: ['NAME-kafka-bootstrap', 'NAME-kafka-brokers'],
  KafkaBridge: ['NAME-bridge-service'],
  KafkaConnect: ['NAME-connect-api'],
  // VictoriaMetrics/operator, docs/quick-start.md and PrefixedName
  VMAgent: ['vmagent-NAME'],
  VMAlert: ['vmalert-NAME'],
  VMCluster: ['vminsert-NAME', 'vmselect-NAME', 'vmstorage-NAME'],
  VMSingle: ['vmsingle-NAME'],
  // zalando/postgres-operator, serviceName and connectionPoolerName
  postgresql: ['NAME', 'NAME-repl', 'NAME-pooler'],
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
