import { assumeOutput, SUCCEEDS } from '../../../os/shell/assumptions.ts';
import { baseName, print } from '../../../os/shell/tools/io.ts';
import { connect, directly } from '../../../os/shell/tools/network.ts';
import type { Io, Run } from '../../../os/shell/world.ts';
import { option, portOf } from './behaviour.ts';
import { mysql, psql, redisCli, type Server } from './database-clients.ts';

/** A client of a database, as probes and init containers use it: it works when its server is there. */
interface Client {
  readonly port: number;
  readonly portFlag?: string;
  /** Beginning of the names of its variables for host and port. */
  readonly variables?: string;
  /** What it says, with `@` for the address. */
  readonly up?: string;
  readonly down?: string;
  readonly code?: number;
  /** What it does once it has reached its server. */
  readonly session?: (argv: readonly string[], io: Io, server: Server) => Run<number>;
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
const MYSQL_ADMIN: Client = { ...MYSQL, up: 'mysqld is alive' };
const MONGO: Client = { port: 27_017, up: '{ ok: 1 }', down: 'MongoNetworkError: connect ECONNREFUSED @' };
const REDIS: Client = {
  port: 6379,
  portFlag: 'p',
  session: redisCli,
  down: 'Could not connect to Redis at @: Connection refused',
};

const CLIENTS: Readonly<Record<string, Client>> = {
  ...{
    'redis-cli': REDIS,
    'valkey-cli': REDIS,
    psql: { ...POSTGRES, session: psql },
    pg_dump: POSTGRES,
    mongosh: MONGO,
    mongo: MONGO,
  },
  ...{
    mysql: { ...MYSQL, session: mysql },
    mariadb: { ...MYSQL, session: mysql },
    mysqldump: MYSQL,
    mysqladmin: MYSQL_ADMIN,
    'mariadb-admin': MYSQL_ADMIN,
  },
  pg_isready: { ...POSTGRES, up: '@ - accepting connections', down: '@ - no response' },
  'healthcheck.sh': { port: 3306 },
  cqlsh: { port: 9042 },
  nodetool: { port: 9042 },
  'rabbitmq-diagnostics': { port: 5672, up: 'Ping succeeded', code: 69 },
  rabbitmqctl: { port: 5672, code: 69 },
  'zookeeper-ready': { port: 2181 },
  etcdctl: { port: 2379, up: '@ is healthy' },
};

export const isClient = (name: string): boolean => Object.hasOwn(CLIENTS, name);

export function* runClient(words: readonly string[], io: Io): Run {
  const name = baseName(words[0] ?? '');
  const {
    port: usual,
    portFlag = 'port',
    variables,
    up,
    down = 'Could not connect to @: Connection refused',
    code = 1,
    session,
  } = CLIENTS[name] as Client;
  const argv = words.map((word) => word.replace(/^-([hP])(?=\w)/, '-$1='));
  const inUrl = /(?:postgres\w*|mongodb\S*|redis):\/\/(?:[^@/ ]*@)?([\w.:-]+)/.exec(argv.join(' '))?.[1];
  const given = option(argv, 'h', 'host') ?? inUrl ?? (variables && io.get(`${variables}HOST`));
  const host = given?.split(':')[0] || '127.0.0.1';
  const port =
    portOf(option(argv, portFlag, 'port') ?? (variables && io.get(`${variables}PORT`))) ?? portOf(given) ?? usual;
  const server = {
    host: host.startsWith('/') ? '127.0.0.1' : host,
    port,
    isLocal: /^(127\.|localhost$|\/)/.test(host),
  };
  const isUp = !(yield* connect(io, directly, server.host, port));
  if (isUp && session) return yield* session(words, io, server);
  const filled = (text: string): string => text.replace('@', `${host}:${port}`);
  const isPing = /isready|health|-ready/.test(name) || argv.some((word) => /\b(ping|health)\b/i.test(word));
  if (!isUp) io.err(filled(down));
  else if (!isPing) assumeOutput(io, `what ${name} does once it has reached its server`, SUCCEEDS);
  else if (up) print(io, [filled(up)]);
  return isUp ? 0 : code;
}
