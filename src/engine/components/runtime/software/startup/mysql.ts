import { type Launch, option } from '../behaviour.ts';
import { filesOfCatalog, newCatalog } from '../sql-catalog.ts';
import { fail, isReadOnly, runInitScripts, StartFailure, type Startup, secret, serverUser } from './entrypoint.ts';

const MYSQL = ['MYSQL_ROOT_PASSWORD', 'MYSQL_ALLOW_EMPTY_PASSWORD', 'MYSQL_RANDOM_ROOT_PASSWORD'];
const MARIADB = ['ROOT_PASSWORD', 'ROOT_PASSWORD_HASH', 'ALLOW_EMPTY_ROOT_PASSWORD', 'RANDOM_ROOT_PASSWORD'].map(
  (name) => `MARIADB_${name}`,
);
const ERROR = '{iso} 0 [ERROR] ';
const ABORTING = `${ERROR}Aborting`;
/** Each of these series can open the files of the one before it, and of no other. */
const SERIES = [5.6, 5.7, 8.0, 8.4, 9];
/** InnoDB tries to lock its files a hundred times, a second apart. */
const LOCK_MS = 100_000;

/** MySQL and MariaDB. Source: docker-library/mysql, MariaDB/mariadb-docker, and the servers' manuals. */
export const mysql: Startup = (launch, usual) => {
  const { image, isPrepared, argv } = launch;
  const isMaria = image.name === 'mariadb';
  const version = Number.parseFloat(image.version ?? '');
  const directory = (option(argv, 'datadir') ?? '/var/lib/mysql').replace(/\/+$/, '');
  const exists = launch.stat(`${directory}/mysql`) !== undefined;
  if (!isPrepared && !exists)
    return launch.isInScript ? usual : fail(`${ERROR}Failed to find valid data directory.`, ABORTING);
  const ignored = option(argv, 'ignore-db-dir');
  if (ignored !== undefined && !isMaria && version >= 8)
    fail(`${ERROR}unknown variable 'ignore-db-dir=${ignored}'.`, ABORTING);
  const uid = serverUser(launch, 'mysql', directory);
  const variable = (name: string): string | undefined =>
    isMaria || !name.startsWith('MARIADB') ? secret(launch, name) : undefined;
  if (!exists) checkVariables(variable, isMaria);
  if (!exists && !isMaria) checkEmpty(launch, directory, version >= 8 ? 'lost+found' : ignored);
  const why = launch.refusal(`${directory}/is_writable`);
  if (why)
    fail(
      `mysqld: Can't create/write to file '${directory}/is_writable' (OS errno ${why.startsWith('Read') ? 30 : 13} - ${why})`,
      ABORTING,
    );
  for (const path of ['/tmp/ibtmp', '/var/run/mysqld/mysqld.sock.lock'])
    if (isReadOnly(launch, path))
      fail(`mysqld: Can't create/write to file '${path}' (OS errno 30 - Read-only file system)`, ABORTING);
  if (launch.isInUse(directory)) {
    const locked = `${ERROR}[InnoDB] Unable to lock ./ibdata1 error: 11`;
    throw new StartFailure([ABORTING], { logs: [locked], afterMs: LOCK_MS });
  }
  const marker = `${directory}/mysql_upgrade_info`;
  const data = { directory, owner: uid ? { uid } : {}, files: { [marker]: `${image.version}\n` } };
  if (exists) {
    if (!isMaria) checkVersion(launch.read(marker)?.trim(), image.version ?? '');
    return { ...usual, data };
  }
  const catalog = newCatalog('mysql', variable);
  const note = '{iso} [Note] [Entrypoint]: ';
  const { lines, error } = runInitScripts(launch, catalog, note);
  const logs = [`${note}Initializing database files`, ...lines];
  const initialized = { ...data, files: { ...data.files, ...filesOfCatalog(catalog, directory) } };
  if (error) throw new StartFailure([...logs, error], { data: initialized });
  const done = `${note}${isMaria ? 'MariaDB' : 'MySQL'} init process done. Ready for start up.`;
  return { ...usual, logs: [...logs, done, ...usual.logs], data: initialized };
};

function checkVariables(variable: (name: string) => string | undefined, isMaria: boolean): void {
  if (![...MYSQL, ...MARIADB].some(variable))
    fail(
      '{iso} [ERROR] [Entrypoint]: Database is uninitialized and password option is not specified',
      '    You need to specify one of the following as an environment variable:',
      ...(isMaria ? MARIADB : MYSQL).map((name) => `    - ${name}`),
    );
  if (!isMaria && variable('MYSQL_USER') === 'root')
    fail(
      '{iso} [ERROR] [Entrypoint]: MYSQL_USER="root", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user and cannot be used for the root user',
    );
}

function checkEmpty({ list, read }: Launch, directory: string, ignored: string | undefined): void {
  // Snapshots of earlier versions of Orrery have an empty directory for each database, and nothing else.
  const counts = (name: string): boolean =>
    name === 'lost+found' || read(`${directory}/${name}`) !== undefined || list(`${directory}/${name}`).length > 0;
  if (list(directory).some((name) => name !== ignored && !name.startsWith('.') && counts(name)))
    fail(`${ERROR}--initialize specified but the data directory has files in it. Aborting.`, ABORTING);
}

function checkVersion(before: string | undefined, now: string): void {
  const [from = 0, to = 0] = [before ?? now, now].map((one) =>
    SERIES.findLastIndex((least) => Number.parseFloat(one) >= least),
  );
  if (to < from) fail(`${ERROR}Invalid MySQL server downgrade: Cannot downgrade from ${before} to ${now}.`, ABORTING);
  if (to > from + 1) fail(`${ERROR}Invalid MySQL server upgrade: Cannot upgrade from ${before} to ${now}.`, ABORTING);
}
