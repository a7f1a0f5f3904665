import { type Behaviour, exits, type Launch } from './behaviour.ts';

/** What an entry point says before it gives up; false if it has all that it needs. */
type Demand = (launch: Launch) => readonly string[] | false;

const isSet = ({ env }: Launch, name: string): boolean => Boolean(env(name) || env(`${name}_FILE`));

/** Whether it finds none of these variables, and nothing from before in this directory. */
const lacks = (launch: Launch, names: readonly string[], directory: string): boolean =>
  launch.list(directory).length === 0 && !names.some((name) => isSet(launch, name));

const MYSQL = ['MYSQL_ROOT_PASSWORD', 'MYSQL_ALLOW_EMPTY_PASSWORD', 'MYSQL_RANDOM_ROOT_PASSWORD'];
const MARIADB = [
  'MARIADB_ROOT_PASSWORD',
  'MARIADB_ROOT_PASSWORD_HASH',
  'MARIADB_ALLOW_EMPTY_ROOT_PASSWORD',
  'MARIADB_RANDOM_ROOT_PASSWORD',
];

const rootPassword = (launch: Launch, names: readonly string[]): ReturnType<Demand> =>
  lacks(launch, [...names, ...MYSQL], '/var/lib/mysql') && [
    '{iso} [ERROR] [Entrypoint]: Database is uninitialized and password option is not specified',
    '    You need to specify one of the following as an environment variable:',
    ...names.map((name) => `    - ${name}`),
  ];

/** By the image's name. Source: the documentation of each image. */
const DEMANDS: Readonly<Record<string, Demand>> = {
  postgres: (launch) =>
    lacks(
      launch,
      ['POSTGRES_PASSWORD', 'POSTGRES_HOST_AUTH_METHOD'],
      launch.env('PGDATA') ?? '/var/lib/postgresql/data',
    ) && [
      'Error: Database is uninitialized and superuser password is not specified.',
      '       You must specify POSTGRES_PASSWORD to a non-empty value for the superuser.',
    ],
  mariadb: (launch) => rootPassword(launch, MARIADB),
  mysql: (launch) =>
    rootPassword(launch, MYSQL) ||
    (launch.env('MYSQL_USER') === 'root' && [
      '{iso} [ERROR] [Entrypoint]: MYSQL_USER="root", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user and cannot be used for the root user',
    ]),
  mongo: (launch) =>
    isSet(launch, 'MONGO_INITDB_ROOT_USERNAME') !== isSet(launch, 'MONGO_INITDB_ROOT_PASSWORD') && [
      "error: missing 'MONGO_INITDB_ROOT_USERNAME' or 'MONGO_INITDB_ROOT_PASSWORD'",
    ],
  couchdb: (launch) =>
    lacks(launch, ['COUCHDB_PASSWORD'], '/opt/couchdb/etc') && [
      'ERROR: CouchDB needs an admin: set COUCHDB_USER and COUCHDB_PASSWORD.',
    ],
  'mcr.microsoft.com/mssql/server': (launch) =>
    lacks(launch, ['ACCEPT_EULA'], '/var/opt/mssql') && [
      'The licence (EULA) must be accepted before SQL Server can start: set ACCEPT_EULA.',
    ],
};

/** How an image's entry point ends when a setting is missing that it cannot do without. */
export function unmetDemand(launch: Launch): Behaviour | undefined {
  const { name } = launch.image;
  const complaint = Object.hasOwn(DEMANDS, name) && DEMANDS[name]?.(launch);
  return complaint ? exits(launch, 1, complaint) : undefined;
}
