/** What names and ports say about a role. The engine's first script has only this, and not app-roles.ts. */

export const anyWord = (words: string): RegExp =>
  new RegExp(`(?:^|[^a-z])(?:${words.replaceAll(' ', '|')})(?:[^a-z]|$)`);

/** Those that keep their data on a disk. */
const DATABASES = [
  'db database postgres postgresql postgis pgvector timescaledb mysql mariadb percona mssql sqlserver mongo mongodb',
  'redis valkey keydb cassandra scylla etcd elasticsearch opensearch solr clickhouse cockroach cockroachdb couchdb',
  'couchbase documentdb dynamodb influxdb minio neo4j arangodb weaviate qdrant milvus chroma meilisearch typesense',
].join(' ');
const BROKERS = 'rabbitmq kafka activemq artemis pulsar redpanda zookeeper nats-streaming nsqd beanstalkd';
export const KEEPS_DATA = anyWord(`${DATABASES} ${BROKERS}`);

/** The image of a well-known server that runs as one program. */
export const STOCK_SERVER =
  /(?:^|\/)(?:postgres(?:ql)?|postgis|mysql|mariadb|mssql|mongo(?:db)?|redis|valkey|memcached|rabbitmq|minio)(?:[:@/]|$)/;

/** A workload whose name ends so only works with what the rest of the name says. */
export const HELPER = anyWord(
  'migrat\\w* init setup backup seed consumer producer worker client operator admin manager',
);
/** An image whose name ends so stands in front of a server. */
export const FACADE = /-(?:meta|api|rest|client)$/;

export const ROLES = {
  tool: anyWord(
    'mailhog maildev mailpit mailcatcher smtp4dev mailserver inbucket smtp seq dozzle graylog adminer pgadmin pgadmin4 pgweb phpmyadmin mongo-express redis-commander redisinsight nats-box toolbox toolset admintools kafka-ui kafdrop akhq flower swagger kiali boot-admin kubernetes-dashboard hystrix-dashboard eureka consul',
  ),
  telemetry: anyWord(
    'otel otelcol opentelemetry collector jaeger zipkin tempo loki prometheus alertmanager grafana kibana statsd datadog wavefront fluentd fluent-bit logstash promtail alloy tracing telemetry metrics exporter',
  ),
  store: anyWord(`${DATABASES} memcached dragonfly seaweedfs rustfs blobstore`),
  queue: anyWord(`${BROKERS} nats mosquitto emqx message-broker`),
  load: anyWord('loadgenerator loadgen load-generator load-test loadtest locust k6 bot virtual-customer'),
  front: anyWord(
    'frontend front-end front(?!\\d) storefront web webapp webui www ui gateway proxy nginx portal public-api bff router',
  ),
};

/** The namespaces of controllers that belong to the cluster, and not to an app. */
export const ADD_ON = /^(ingress-nginx|(envoy-)?gateway-system|metallb-system|nginx-gateway)$/;

export type Role = keyof typeof ROLES;

/** Envoy's usual port. Above it, servers mostly speak a protocol of their own. */
export const HIGHEST_WEB_PORT = 10_000;
export const SERVER_PORTS = [22, 53, 1433, 2379, 3306, 4222, 4317, 4318, 5432, 5672, 6379, 9042, 9092, 11_211, 27_017];

/** The last word of a name says most: `redis-exporter` is no store, and `grafana-db` is one. */
export function roleByNames(kind: string, name: string, image = '', mayBeStore = true): Role | undefined {
  const roles = (Object.keys(ROLES) as Role[]).filter((role) => role !== 'store' || mayBeStore);
  const roleIn = (text: string): Role | undefined => roles.find((role) => ROLES[role].test(text));
  const byEnd = roleIn(name.replace(/.*-/, ''));
  const [byName, byImage] = [byEnd === undefined || byEnd === 'front' ? roleIn(name) : byEnd, roleIn(image)];
  // `cart-redis` is a store, but `db-migrate` and `kafka-consumer` only work with one.
  const isHelper = HELPER.test(/-consumer-|-[a-z]+$/.exec(name)?.[0] ?? '');
  // An exporter of metrics has its subject in the name of its image.
  if (isHelper || name.endsWith('-apiserver') || image === 'exporter' || kind.endsWith('Job'))
    return byName === 'load' || name.endsWith('boot-admin') ? byName : undefined;
  return byName ?? (byImage === 'front' || FACADE.test(image) ? undefined : byImage);
}

/** Without its registry and its tag. */
export const imageNameOf = (image = ''): string => image.replace(/^.*\/|[:@][^/]*$/g, '');
