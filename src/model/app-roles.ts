/** What a workload or a Service is for, by its annotation, or else its name, image and ports. It only affects what is drawn and offered. */
import type { Container } from './api/generated/types.ts';
import type { KubernetesObject } from './api/object.ts';
import { anyWord, imageNameOf } from './name-patterns.ts';
import { podTemplateOf } from './references.ts';
import { BROKER_PORTS, serverSignsOf } from './server-signs.ts';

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

const ROLES = {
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

/**
 * It is named after a database, but serves no database's port. It is either an app's edition for that database, such as
 * `wiki-mysql`, or is given the database's address.
 */
export function isDatabaseClient({ name, image, ports = [], env = [] }: Partial<Container> = {}): boolean {
  const words = `${imageNameOf(image)} ${name}`;
  const [, database] = /(mysql|mariadb|postgres|mongo|redis|etcd|cassandra)/.exec(words) ?? [];
  if (!database || ports.length === 0 || ports.some(({ containerPort }) => SERVER_PORTS.includes(containerPort)))
    return false;
  const address = new RegExp(`${database}(db|ql)?(_(host|ur[il]|addr|endpoint|connection_?string)|://)`, 'i');
  return (
    /-(mysql|mariadb|postgres(ql)?|mongo(db)?|redis) /.test(words) ||
    (!STOCK_SERVER.test(image ?? '') && env.some((one) => address.test(`${one.name} ${one.value}`)))
  );
}

/** For a name or a key. */
export const PROXY = /(?:^|[-/])(?:gateway|proxy|nginx|envoy|kong)$/;

const MAIN_PART = anyWord('master primary replicas? secondary standalone server');

/** Where the release is itself a database or a monitoring system, its name says nothing about a part such as `loki-gateway`. */
function withoutProduct(
  { kind, metadata: { name, labels = {} } }: KubernetesObject,
  image: string,
): [name: string, image: string] {
  const release = labels['app.kubernetes.io/instance'] ?? labels.release ?? '';
  const part = name.slice(release.length + 1);
  const isProduct = [KEEPS_DATA, ROLES.store, ROLES.telemetry].some((words) => words.test(release));
  const isPart = (labels['app.kubernetes.io/component'] ?? labels.component) && name.startsWith(`${release}-`);
  if (!isProduct || !isPart || MAIN_PART.test(part)) return [name, image];
  return [part, (kind === 'Deployment' || !KEEPS_DATA.test(release)) && release.startsWith(image) ? '' : image];
}

/** With this annotation, a workload says what it is, which overrules every guess. */
export const ROLE = 'kube-orrery/role';
export const DECLARED_ROLES = ['stateless', 'stateful', 'singleton', 'worker', 'tool'] as const;
export type DeclaredRole = (typeof DECLARED_ROLES)[number];

export const declaredRoleOf = ({ metadata }: KubernetesObject): DeclaredRole | undefined =>
  DECLARED_ROLES.find((role) => role === metadata.annotations?.[ROLE]);

/** The value of the annotation, if that is none of the roles. */
export const unknownRoleOf = (object: KubernetesObject): string | undefined =>
  declaredRoleOf(object) ? undefined : object.metadata.annotations?.[ROLE];

/** A guess stands where it only refines the declared role, as `queue` does for `stateful`. */
export function roleOf(object: KubernetesObject): Role | undefined {
  const [declared, guess] = [declaredRoleOf(object), guessedRoleOf(object)];
  const among = (roles: RegExp): Role | undefined => (roles.test(`${guess}`) ? guess : undefined);
  if (declared === undefined) return guess;
  if (declared === 'tool') return among(/telemetry|load/) ?? declared;
  if (declared === 'stateful') return among(/queue|front/) ?? 'store';
  return declared === 'worker' ? undefined : among(declared === 'singleton' ? /store|queue|front/ : /front/);
}

export function guessedRoleOf(object: KubernetesObject): Role | undefined {
  const container = podTemplateOf(object)?.spec?.containers[0];
  const [name, image] = withoutProduct(object, imageNameOf(container?.image));
  const named = roleByNames(object.kind, name, image, !isDatabaseClient(container));
  if (!container || (named ?? 'tool') !== 'tool' || !serverSignsOf(container)?.isCertain) return named;
  return container.ports?.some(({ containerPort }) => BROKER_PORTS.includes(containerPort)) ? 'queue' : 'store';
}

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
