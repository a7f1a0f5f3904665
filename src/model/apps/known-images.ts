/** The one table of well-known software. An image is in it by its exact repository, and never by a word in its name. */

export type AppRole = 'store' | 'queue' | 'telemetry' | 'tool' | 'front' | 'load';

export interface Software {
  readonly role: AppRole;
  /** Its repositories, without a public registry. One with a tag stands in for a missing chart of this software. */
  readonly images: readonly string[];
  readonly port?: number;
  /** Other software uses this port too, so an address with it says nothing. */
  readonly sharesPort?: true;
  /** Of the URLs by which clients address it. */
  readonly schemes?: readonly string[];
  /** The directory to which its images write by default. Without one, a store or a queue keeps everything in memory. */
  readonly data?: string;
  /** The images that write elsewhere, as patterns of `repository:major`. An image without a version is the newest. */
  readonly otherData?: readonly (readonly [images: RegExp, data: string])[];
  /** The directory of `bitnami/NAME`, if there is such an image. */
  readonly bitnamiData?: string;
  /** The variables, flags and keys that move that directory. */
  readonly dataSettings?: readonly string[];
  /** The variable without which it does not start. */
  readonly password?: string;
  /** It works only while more than half of its members do. */
  readonly votes?: true;
  /** The `s3://` addresses of its clients lead to it. */
  readonly servesBuckets?: true;
}

/** By the name that its Helm charts have. */
export const SOFTWARE: Readonly<Record<string, Software>> = {
  postgresql: {
    role: 'store',
    images: ['postgres:17', 'postgis/postgis', 'pgvector/pgvector', 'timescale/timescaledb'],
    port: 5432,
    schemes: ['postgres', 'postgresql'],
    data: '/var/lib/postgresql/data',
    otherData: [[/:(1[89]|[2-9]\d|newest)$/, '/var/lib/postgresql']],
    bitnamiData: '/bitnami/postgresql',
    dataSettings: ['PGDATA', 'data_directory'],
    password: 'POSTGRES_PASSWORD',
  },
  mysql: {
    role: 'store',
    images: ['mysql:8.4', 'mysql/mysql-server', 'percona'],
    port: 3306,
    schemes: ['mysql'],
    data: '/var/lib/mysql',
    bitnamiData: '/bitnami/mysql',
    dataSettings: ['datadir'],
    password: 'MYSQL_ROOT_PASSWORD',
  },
  mariadb: {
    role: 'store',
    images: ['mariadb:11'],
    port: 3306,
    schemes: ['mariadb'],
    data: '/var/lib/mysql',
    bitnamiData: '/bitnami/mariadb',
    dataSettings: ['datadir'],
    password: 'MARIADB_ROOT_PASSWORD',
  },
  sqlserver: {
    role: 'store',
    images: ['mssql/server'],
    port: 1433,
    schemes: ['sqlserver', 'mssql'],
    data: '/var/opt/mssql',
    dataSettings: ['MSSQL_DATA_DIR'],
  },
  mongodb: {
    role: 'store',
    images: ['mongo:8', 'mongodb/mongodb-community-server'],
    port: 27017,
    schemes: ['mongodb'],
    data: '/data/db',
    bitnamiData: '/bitnami/mongodb',
    dataSettings: ['dbpath', 'dbPath'],
  },
  redis: {
    role: 'store',
    images: ['redis:7', 'redis/redis-stack-server'],
    port: 6379,
    schemes: ['redis', 'rediss'],
    data: '/data',
    bitnamiData: '/bitnami/redis/data',
    dataSettings: ['dir'],
  },
  valkey: {
    role: 'store',
    images: ['valkey/valkey:8'],
    port: 6379,
    data: '/data',
    bitnamiData: '/bitnami/valkey/data',
    dataSettings: ['dir'],
  },
  memcached: { role: 'store', images: ['memcached:1.6', 'bitnami/memcached'], port: 11211 },
  elasticsearch: {
    role: 'store',
    images: ['elasticsearch:8.17.0', 'elasticsearch/elasticsearch'],
    port: 9200,
    data: '/usr/share/elasticsearch/data',
    bitnamiData: '/bitnami/elasticsearch/data',
    dataSettings: ['path.data'],
  },
  opensearch: {
    role: 'store',
    images: ['opensearchproject/opensearch:2'],
    port: 9200,
    data: '/usr/share/opensearch/data',
    dataSettings: ['path.data'],
  },
  clickhouse: {
    role: 'store',
    images: ['clickhouse/clickhouse-server:25.3'],
    port: 9000,
    schemes: ['clickhouse'],
    data: '/var/lib/clickhouse',
    bitnamiData: '/bitnami/clickhouse',
    sharesPort: true,
  },
  cassandra: {
    role: 'store',
    images: ['cassandra:5'],
    port: 9042,
    data: '/var/lib/cassandra',
    bitnamiData: '/bitnami/cassandra',
  },
  minio: {
    role: 'store',
    images: ['minio/minio:latest'],
    port: 9000,
    data: '/data',
    bitnamiData: '/bitnami/minio/data',
    dataSettings: ['server'],
    servesBuckets: true,
    sharesPort: true,
  },
  qdrant: { role: 'store', images: ['qdrant/qdrant:latest'], port: 6333, data: '/qdrant/storage' },
  weaviate: {
    role: 'store',
    images: ['semitechnologies/weaviate:latest'],
    port: 8080,
    data: '/var/lib/weaviate',
    dataSettings: ['PERSISTENCE_DATA_PATH'],
    sharesPort: true,
  },
  meilisearch: {
    role: 'store',
    images: ['getmeili/meilisearch:latest'],
    port: 7700,
    data: '/meili_data',
    dataSettings: ['MEILI_DB_PATH'],
  },
  couchdb: {
    role: 'store',
    images: ['couchdb:3'],
    port: 5984,
    data: '/opt/couchdb/data',
    password: 'COUCHDB_PASSWORD',
  },
  influxdb: {
    role: 'store',
    images: ['influxdb:2'],
    port: 8086,
    data: '/var/lib/influxdb2',
    otherData: [[/:1$/, '/var/lib/influxdb']],
    sharesPort: true,
  },
  neo4j: { role: 'store', images: ['neo4j:5'], port: 7687, schemes: ['bolt'], data: '/data' },
  solr: { role: 'store', images: ['solr:9'], port: 8983, data: '/var/solr' },
  etcd: {
    role: 'store',
    images: ['etcd', 'coreos/etcd'],
    port: 2379,
    data: '/default.etcd',
    bitnamiData: '/bitnami/etcd',
    dataSettings: ['ETCD_DATA_DIR', 'data-dir'],
    votes: true,
  },
  cockroachdb: {
    role: 'store',
    images: ['cockroachdb/cockroach'],
    port: 26257,
    data: '/cockroach/cockroach-data',
    dataSettings: ['store'],
    votes: true,
  },
  zookeeper: {
    role: 'store',
    images: ['zookeeper:3.9'],
    port: 2181,
    data: '/data',
    bitnamiData: '/bitnami/zookeeper',
    dataSettings: ['ZOO_DATA_DIR', 'dataDir'],
    votes: true,
  },
  rabbitmq: {
    role: 'queue',
    images: ['rabbitmq:4'],
    port: 5672,
    schemes: ['amqp', 'amqps'],
    data: '/var/lib/rabbitmq',
    bitnamiData: '/bitnami/rabbitmq/mnesia',
    dataSettings: ['RABBITMQ_MNESIA_BASE'],
  },
  kafka: {
    role: 'queue',
    images: ['confluentinc/cp-kafka:8.0.0', 'apache/kafka'],
    port: 9092,
    data: '/var/lib/kafka/data',
    otherData: [[/^apache\/kafka:/, '/tmp']],
    bitnamiData: '/bitnami/kafka',
    dataSettings: ['KAFKA_LOG_DIRS', 'log.dirs'],
  },
  nats: { role: 'queue', images: ['nats:2'], port: 4222, schemes: ['nats'], dataSettings: ['store_dir'] },
  nginx: { role: 'front', images: ['nginx', 'nginxinc/nginx-unprivileged', 'bitnami/nginx'] },
  apache: { role: 'front', images: ['httpd'] },
  haproxy: { role: 'front', images: ['haproxy'] },
  envoy: { role: 'front', images: ['envoyproxy/envoy'] },
  traefik: { role: 'front', images: ['traefik'] },
  prometheus: { role: 'telemetry', images: ['prom/prometheus', 'prometheus/prometheus'] },
  alertmanager: { role: 'telemetry', images: ['prom/alertmanager', 'prometheus/alertmanager'] },
  grafana: { role: 'telemetry', images: ['grafana/grafana'] },
  kibana: { role: 'telemetry', images: ['kibana', 'kibana/kibana'] },
  jaeger: {
    role: 'telemetry',
    images: ['jaegertracing/all-in-one', 'jaegertracing/jaeger', 'jaegertracing/jaeger-collector'],
  },
  zipkin: { role: 'telemetry', images: ['openzipkin/zipkin', 'openzipkin/zipkin-slim'] },
  opentelemetry: {
    role: 'telemetry',
    images: [
      'otel/opentelemetry-collector',
      'otel/opentelemetry-collector-contrib',
      'otel/opentelemetry-collector-k8s',
    ],
  },
  adminer: { role: 'tool', images: ['adminer'] },
  pgadmin: { role: 'tool', images: ['dpage/pgadmin4'] },
  mailhog: { role: 'tool', images: ['mailhog/mailhog'] },
  mailpit: { role: 'tool', images: ['axllent/mailpit'] },
  locust: { role: 'load', images: ['locustio/locust'] },
  k6: { role: 'load', images: ['grafana/k6'] },
};

/** In any other registry, a repository called `postgres` may hold anything. */
const PUBLIC_REGISTRY =
  /^((index\.|registry-1\.)?docker\.io|quay\.io|ghcr\.io|mirror\.gcr\.io|public\.ecr\.aws(\/docker)?|registry\.k8s\.io|docker\.elastic\.co|mcr\.microsoft\.com(\/mirror\/docker)?)\//;

const repositoryOf = (image: string): string =>
  image
    .replace(/[:@][^/]*$/, '')
    .replace(PUBLIC_REGISTRY, '')
    .replace(/^library\//, '')
    .replace(/^bitnamilegacy\//, 'bitnami/');

const BY_REPOSITORY = new Map<string, Software>();
for (const [name, software] of Object.entries(SOFTWARE)) {
  for (const image of software.images) BY_REPOSITORY.set(repositoryOf(image), software);
  if (software.bitnamiData)
    BY_REPOSITORY.set(`bitnami/${name}`, { ...software, data: software.bitnamiData, otherData: [] });
}

export function softwareOfImage(image = ''): Software | undefined {
  const software = BY_REPOSITORY.get(repositoryOf(image));
  const major = /:(?:.*pg)?(\d+)/.exec(image.replace(/@.*/, ''))?.[1] ?? 'newest';
  const other = software?.otherData?.find(([images]) => images.test(`${repositoryOf(image)}:${major}`));
  return software && other ? { ...software, data: other[1] } : software;
}

export const isDataRole = (role: AppRole | undefined): boolean => role === 'store' || role === 'queue';

/** The name of the database or queue whose scheme or registered port an address has. */
export function dataServerAt({
  scheme = '',
  port,
}: {
  readonly scheme?: string;
  readonly port?: number;
}): string | undefined {
  const isAt = (one: Software): boolean =>
    one.schemes?.includes(scheme) || (port !== undefined && one.port === port && !one.sharesPort);
  return Object.entries(SOFTWARE).find(([, software]) => isAt(software))?.[0];
}

/** The database or queue that a chart of this name installs. */
export function serverOfChart(chart: string): Software | undefined {
  const name = dataServerAt({ scheme: chart }) ?? chart;
  return isDataRole(SOFTWARE[name]?.role) ? SOFTWARE[name] : undefined;
}

/** Without its registry and its tag. */
export const imageNameOf = (image = ''): string => image.replace(/^.*\/|[:@][^/]*$/g, '');
