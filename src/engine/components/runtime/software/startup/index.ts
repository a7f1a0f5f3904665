import { type Behaviour, exits, type Launch, option } from '../behaviour.ts';
import { MONGO_ROOT } from '../database-command.ts';
import { setting } from '../servers.ts';
import { fail, isReadOnly, StartFailure, type Startup, secret, serverUser } from './entrypoint.ts';
import { mysql } from './mysql.ts';
import { postgres } from './postgres.ts';

const MONGO_SERIES = [3.6, 4.0, 4.2, 4.4, 5, 6, 7, 8];

/** Source: docker-library/mongo, and MongoDB's list of exit codes. */
const mongo: Startup = (launch, usual) => {
  const directory = option(launch.argv, 'dbpath') ?? '/data/db';
  const abort = (exitCode: number, why: string): never => {
    throw new StartFailure([JSON.stringify({ s: 'E', c: 'CONTROL', ctx: 'initandlisten', msg: why })], { exitCode });
  };
  const [user, password] = ['USERNAME', 'PASSWORD'].map(
    (name) => launch.isPrepared && secret(launch, `MONGO_INITDB_ROOT_${name}`),
  );
  if (!user !== !password) fail("error: missing 'MONGO_INITDB_ROOT_USERNAME' or 'MONGO_INITDB_ROOT_PASSWORD'");
  // A configuration file may name another directory.
  if (option(launch.argv, 'config', 'f')) return usual;
  if (!launch.stat(directory)) abort(100, `NonExistentPath: Data directory ${directory} not found.`);
  const uid = serverUser(launch, 'mongodb', directory);
  if (isReadOnly(launch, '/tmp/socket') && !launch.argv.includes('--nounixsocket'))
    abort(48, 'Error setting up listener: /tmp/mongodb-27017.sock: Read-only file system');
  if (launch.refusal(`${directory}/mongod.lock`))
    abort(100, `IllegalOperation: Attempted to create a lock file on a read-only directory: ${directory}`);
  if (launch.isInUse(directory))
    abort(
      100,
      `DBPathInUse: Unable to lock the lock file: ${directory}/mongod.lock (Resource temporarily unavailable).`,
    );
  // The files keep the version that has made them until somebody raises it.
  const marker = `${directory}/WiredTiger`;
  const version = launch.image.version ?? '';
  const made = launch.read(marker)?.trim() ?? version;
  const [from = 0, to = 0] = [made, version].map((one) =>
    MONGO_SERIES.findLastIndex((least) => Number.parseFloat(one) >= least),
  );
  if (to < from || to > from + 1)
    abort(62, `Wrong mongod version: the featureCompatibilityVersion of the data is ${made}`);
  const root = user && !launch.read(marker) && { [`${directory}/${MONGO_ROOT}`]: `${user}:${password}` };
  return { ...usual, data: { directory, owner: uid ? { uid } : {}, files: { [marker]: `${made}\n`, ...root } } };
};

/** Source: docker-library/redis. Since version 8 it stays root if it cannot change its user. */
const redis: Startup = (launch, usual) => {
  const configured = (name: string): string | undefined =>
    option(launch.argv, name) ?? setting(String(usual.knows ?? ''), name);
  if (Number.parseFloat(launch.image.version ?? '') < 8) serverUser(launch, 'redis', '/data');
  const directory = configured('dir') ?? '/data';
  if (directory.startsWith('/') && !launch.stat(directory) && !launch.mayHave(directory))
    fail('*** FATAL CONFIG FILE ERROR (Redis {version}) ***', `>>> 'dir ${directory}'`, 'No such file or directory');
  const why =
    configured('appendonly') === 'yes' && directory.startsWith('/') && launch.refusal(`${directory}/appendonlydir`);
  return why ? fail(`1:M {time} # Can't open or create append-only dir appendonlydir: ${why}`) : usual;
};

/** The server needs a variable, unless it finds something from before in this directory. */
const needs =
  (name: string, directory: string, complaint: string): Startup =>
  (launch, usual) =>
    secret(launch, name) || launch.list(directory).some((one) => one !== 'lost+found') ? usual : fail(complaint);

/** By the image's name. */
const STARTUPS: Readonly<Record<string, Startup>> = {
  postgres,
  mysql,
  mariadb: mysql,
  mongo,
  redis,
  couchdb: needs(
    'COUCHDB_PASSWORD',
    '/opt/couchdb/etc',
    'ERROR: CouchDB needs an admin: set COUCHDB_USER and COUCHDB_PASSWORD.',
  ),
  'mcr.microsoft.com/mssql/server': needs(
    'ACCEPT_EULA',
    '/var/opt/mssql',
    'The licence (EULA) must be accepted before SQL Server can start: set ACCEPT_EULA.',
  ),
};

export function start(launch: Launch, usual: Behaviour): Behaviour {
  if (usual.kind === 'exit' && !usual.isUnknown) return usual;
  try {
    return STARTUPS[launch.image.name]?.(launch, usual) ?? usual;
  } catch (error) {
    if (!(error instanceof StartFailure)) throw error;
    return { ...exits(launch, 1, error.lines), ...error.more };
  }
}
