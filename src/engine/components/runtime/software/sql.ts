import type { Command, DatabaseServer, Result } from './database-command.ts';

/** How MySQL or PostgreSQL is set up by its image's variables. Source: the documentation of each image. */
interface Setup {
  /** Each database that was created is a directory in it. */
  readonly directory: string;
  readonly databases: readonly (string | undefined)[];
  /** Why a login fails. */
  readonly refusal: Result | undefined;
}

function mysql({ env }: DatabaseServer, { user = 'root', password = '', isLocal }: Command): Setup {
  const variable = (name: string): string | undefined => env(`MARIADB_${name}`) ?? env(`MYSQL_${name}`);
  const ofRoot = variable('ROOT_PASSWORD') ?? (variable('ALLOW_EMPTY_PASSWORD') ? '' : undefined);
  // A password from a file, or from an earlier start, is not known: then any is taken.
  const isRight =
    user === 'root'
      ? password === (ofRoot ?? password)
      : user === variable('USER') && password === (variable('PASSWORD') ?? password);
  const error = `ERROR 1045 (28000): Access denied for user '${user}'@'${isLocal ? 'localhost' : '%'}' (using password: ${password ? 'YES' : 'NO'})`;
  const databases = ['information_schema', 'mysql', 'performance_schema', 'sys', variable('DATABASE')];
  return { directory: '/var/lib/mysql', databases, refusal: isRight ? undefined : { error } };
}

function postgres({ env }: DatabaseServer, { user = 'root', password, isLocal }: Command): Setup {
  const owner = env('POSTGRES_USER') ?? 'postgres';
  const isTrusted = isLocal || env('POSTGRES_HOST_AUTH_METHOD') === 'trust';
  const isRight = user === owner && (isTrusted || password === (env('POSTGRES_PASSWORD') ?? password));
  const why = isTrusted ? `role "${user}" does not exist` : `password authentication failed for user "${user}"`;
  return {
    directory: `${env('PGDATA') ?? '/var/lib/postgresql/data'}/base`,
    databases: ['postgres', 'template0', 'template1', env('POSTGRES_DB') ?? owner],
    refusal: isRight ? undefined : { error: `psql: error: connection to server failed: FATAL:  ${why}`, code: 2 },
  };
}

/** Logins, the list of databases, and `SELECT` of a number. Undefined for any other statement. */
export function sqlCommand(server: DatabaseServer, command: Command): Result | undefined {
  const { files } = server;
  const isMysql = command.speaks === 'mysql';
  const { directory, databases, refusal } = (isMysql ? mysql : postgres)(server, command);
  if (refusal) return refusal;
  const all = [...new Set([...databases, ...(files.list(directory) ?? [])])]
    .filter((name) => name !== undefined)
    .sort();
  const { database = isMysql ? undefined : command.user } = command;
  if (database !== undefined && !all.includes(database))
    return isMysql
      ? { error: `ERROR 1049 (42000): Unknown database '${database}'` }
      : { error: `psql: error: connection to server failed: FATAL:  database "${database}" does not exist`, code: 2 };
  const statement = (command.words[0] ?? '').trim();
  const [, number] = /^select (\d+)$/i.exec(statement) ?? [];
  const [, isLenient, created] = /^create database (if not exists )?[`"]?(\w+)[`"]?$/i.exec(statement) ?? [];
  if (statement === '') return { status: '' };
  if (number) return { column: [isMysql ? number : '?column?', number] };
  if (isMysql ? /^show databases$/i.test(statement) : statement === '\\l')
    return { column: [isMysql ? 'Database' : 'Name', ...all] };
  if (created === undefined) return undefined;
  if (all.includes(created) && !isLenient)
    return {
      error: isMysql
        ? `ERROR 1007 (HY000): Can't create database '${created}'; database exists`
        : `ERROR:  database "${created}" already exists`,
    };
  files.makeDirectory(`${directory}/${created}`);
  return { status: isMysql ? '' : 'CREATE DATABASE' };
}
