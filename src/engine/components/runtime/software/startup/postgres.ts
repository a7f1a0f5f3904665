import { type Launch, option } from '../behaviour.ts';
import { filesOfCatalog, newCatalog } from '../sql-catalog.ts';
import { fail, isReadOnly, runInitScripts, StartFailure, type Startup, secret, serverUser } from './entrypoint.ts';

const HOME = '/var/lib/postgresql';
/** Earlier releases of each series start without a password. Source: docker-library/postgres, issue 681 */
const FIRST_WITH_PASSWORD: Readonly<Record<string, number>> = { 9.4: 25, 9.5: 20, 9.6: 16, 10: 11, 11: 6, 12: 1 };
const FATAL = '{time} UTC [1] FATAL:  ';

/** Source: docker-library/postgres, and what initdb and postgres print. */
export const postgres: Startup = (launch, usual) => {
  const { image, isPrepared, isInScript } = launch;
  const major = /^9\.\d+|^\d+/.exec(image.version ?? '')?.[0] ?? '';
  const directory = (option(launch.argv, 'D') ?? launch.env('PGDATA') ?? image.env.PGDATA ?? '').replace(/\/+$/, '');
  const found = launch.read(`${directory}/PG_VERSION`)?.trim();
  // A script may have changed its user and run initdb, neither of which the model follows.
  if (isInScript && !isPrepared && !found) return usual;
  if (!isPrepared && !isInScript && !launch.security?.uid)
    fail('"root" execution of the PostgreSQL server is not permitted.');
  const variable = (name: string): string | undefined => (isPrepared ? secret(launch, name) : undefined);
  const password = variable('POSTGRES_PASSWORD');
  const uid = serverUser(launch, 'postgres', directory);
  const owner =
    launch.stat(directory) && (launch.isMounted(directory) ? launch.stat(directory)?.uid : image.accounts.postgres);
  const isForeign = Boolean(launch.security?.uid) && (owner ?? uid) !== uid;
  const kept = { directory, owner: { ...(uid && { uid }), mode: 0o700 }, files: {} };
  const listening = (logs: readonly string[], data = kept): typeof usual => {
    const lock = '/var/run/postgresql/.s.PGSQL.5432.lock';
    if (isReadOnly(launch, lock) && !launch.argv.some((word) => word.includes('unix_socket_directories')))
      fail(`${FATAL}could not create lock file "${lock}": Read-only file system`);
    return { ...usual, logs: [...logs, ...usual.logs], data };
  };
  if (found) {
    const skipped = isPrepared
      ? ['PostgreSQL Database directory appears to contain a database; Skipping initialization']
      : [];
    if (isForeign) fail(...skipped, `${FATAL}data directory "${directory}" has wrong ownership`);
    if (found !== major)
      fail(
        ...skipped,
        `${FATAL}database files are incompatible with server`,
        `{time} UTC [1] DETAIL:  The data directory was initialized by PostgreSQL version ${found}, which is not compatible with this version {version}.`,
      );
    return listening(skipped);
  }
  if (!isPrepared)
    fail(
      `postgres: could not access the server configuration file "${directory}/postgresql.conf": No such file or directory`,
    );
  const minor = Number.parseInt(image.version?.slice(major.length + 1) ?? '', 10);
  const isLenient = minor < (FIRST_WITH_PASSWORD[major] ?? 0);
  if (!password && !isLenient && launch.env('POSTGRES_HOST_AUTH_METHOD') !== 'trust')
    fail(
      'Error: Database is uninitialized and superuser password is not specified.',
      '       You must specify POSTGRES_PASSWORD to a non-empty value for the superuser.',
    );
  if (directory === `${HOME}/${major}/docker`) checkOldPlaces(launch);
  checkEmpty(launch, directory);
  if (isForeign)
    fail(`initdb: error: could not change permissions of directory "${directory}": Operation not permitted`);
  const catalog = newCatalog('postgres', (name) => variable(name));
  const { lines, error } = runInitScripts(launch, catalog, '');
  const files = {
    [`${directory}/PG_VERSION`]: `${major}\n`,
    [`${directory}/postgresql.conf`]: "listen_addresses = '*'\n",
    ...filesOfCatalog(catalog, directory),
  };
  // The directory is initialized by now, so the next start skips the remaining scripts.
  if (error) throw new StartFailure([...lines, error], { exitCode: 3, data: { ...kept, files } });
  return listening([...lines, 'PostgreSQL init process complete; ready for start up.'], { ...kept, files });
};

/** Since version 18 the data has a directory for each major version. */
function checkOldPlaces({ read, list, isMounted }: Launch): void {
  const places = [HOME, `${HOME}/data`, ...list(HOME).map((name) => `${HOME}/${name}/docker`)];
  const isUnused = isMounted(`${HOME}/data`) && !isMounted(HOME);
  const old = places.find((place) => read(`${place}/PG_VERSION`)) ?? (isUnused && `${HOME}/data (unused mount/volume)`);
  if (old)
    fail(
      'Error: in 18+, these Docker images are configured to store database data in a',
      '       format which is compatible with "pg_ctlcluster".',
      '       Counter to that, there appears to be PostgreSQL data in:',
      `         ${old}`,
      `       The suggested container configuration for 18+ is to place a single mount at ${HOME}.`,
    );
}

function checkEmpty({ list }: Launch, directory: string): void {
  // Snapshots of earlier versions of Orrery have `base` and nothing else.
  const names = list(directory).filter((name) => name !== 'base');
  if (names.length === 0) return;
  const isMountPoint = names.every((name) => name === 'lost+found' || name.startsWith('.'));
  const what = names.includes('lost+found') ? 'lost+found directory' : 'dot-prefixed/invisible file';
  fail(
    `initdb: error: directory "${directory}" exists but is not empty`,
    ...(isMountPoint
      ? [
          `initdb: detail: It contains a ${what}, perhaps due to it being a mount point.`,
          'initdb: hint: Using a mount point directly as the data directory is not recommended.',
          'Create a subdirectory under the mount point.',
        ]
      : [
          `initdb: hint: If you want to create a new database system, either remove or empty the directory "${directory}".`,
        ]),
  );
}
