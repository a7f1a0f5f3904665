import { part } from '../../../kernel/parts.ts';
import type { Io, Network, Program, Run } from '../../../os/shell/world.ts';
import type { answerCommand } from './databases.ts';

/** A client of a database, as probes and init containers use it: it works when its server is there. */
export interface Client {
  readonly port: number;
  readonly portFlag?: string;
  /** Beginning of the names of its variables for host and port. */
  readonly variables?: string;
  /** What it says, with `@` for the address. */
  readonly up?: string;
  readonly down?: string;
  readonly code?: number;
  /** What it does once it has reached its server. */
  readonly session?: 'mysql' | 'psql' | 'redisCli';
  /** Without a session: how it logs in. */
  readonly login?: 'mysql' | 'mongo';
}

const POSTGRES: Client = {
  port: 5432,
  portFlag: 'p',
  variables: 'PG',
  code: 2,
  down: 'psql: error: connection to server at @ failed',
};
const MYSQL: Client = {
  port: 3306,
  portFlag: 'P',
  variables: 'MYSQL_',
  down: "ERROR 2003 (HY000): Can't connect to MySQL server on '@' (111)",
};
const MYSQL_ADMIN: Client = { ...MYSQL, up: 'mysqld is alive', login: 'mysql' };
const MONGO: Client = {
  port: 27_017,
  login: 'mongo',
  up: '{ ok: 1 }',
  down: 'MongoNetworkError: connect ECONNREFUSED @',
};
const REDIS: Client = {
  port: 6379,
  portFlag: 'p',
  session: 'redisCli',
  down: 'Could not connect to Redis at @: Connection refused',
};

const CLIENTS: Readonly<Record<string, Client>> = {
  'redis-cli': REDIS,
  'valkey-cli': REDIS,
  psql: { ...POSTGRES, session: 'psql' },
  pg_dump: POSTGRES,
  mongosh: MONGO,
  mongo: MONGO,
  mysql: { ...MYSQL, session: 'mysql' },
  mariadb: { ...MYSQL, session: 'mysql' },
  mysqldump: { ...MYSQL, login: 'mysql' },
  mysqladmin: MYSQL_ADMIN,
  'mariadb-admin': MYSQL_ADMIN,
  pg_isready: { ...POSTGRES, up: '@ - accepting connections', down: '@ - no response' },
  'healthcheck.sh': { port: 3306 },
  cqlsh: { port: 9042 },
  nodetool: { port: 9042 },
  'rabbitmq-diagnostics': { port: 5672, up: 'Ping succeeded', code: 69 },
  rabbitmqctl: { port: 5672, code: 69 },
  'zookeeper-ready': { port: 2181 },
  etcdctl: { port: 2379, up: '@ is healthy' },
};

/** Many images have a `healthcheck.sh`. MariaDB's is the one that is told what to check. */
export const isClient = (name: string, argv: readonly string[]): boolean =>
  Object.hasOwn(CLIENTS, name) && (name !== 'healthcheck.sh' || argv.length > 1);

/** Without a `network` it runs in a container. */
export const clientNamed = (name: string, network?: Network): Program =>
  function* (argv, io) {
    return yield* part('database-clients').runClient(CLIENTS[name] as Client, argv, io, network);
  };

declare module '../../../kernel/parts.ts' {
  interface Parts {
    'database-clients': {
      runClient(client: Client, argv: readonly string[], io: Io, network?: Network): Run;
      answerCommand: typeof answerCommand;
    };
  }
}
