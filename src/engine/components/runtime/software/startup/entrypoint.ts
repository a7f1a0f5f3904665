/** What the entry points of Docker's official database images have in common. Source: their docker-entrypoint.sh */
import { OWN_PREFIX } from '../../../../os/shell/assumptions.ts';
import { hasCapability } from '../../capabilities.ts';
import type { Behaviour, Launch } from '../behaviour.ts';
import { type Catalog, change } from '../sql-catalog.ts';

/** The server does not start. */
export class StartFailure extends Error {
  constructor(
    readonly lines: readonly string[],
    readonly more: Partial<Pick<Behaviour, 'exitCode' | 'afterMs' | 'logs' | 'data'>> = {},
  ) {
    super(lines[0]);
  }
}

export function fail(...lines: string[]): never {
  throw new StartFailure(lines);
}

export type Startup = (launch: Launch, usual: Behaviour) => Behaviour;

/** A variable, or the content of the file that `NAME_FILE` names. */
export function secret({ env, read }: Pick<Launch, 'env' | 'read'>, name: string): string | undefined {
  const value = env(name);
  const path = env(`${name}_FILE`);
  if (value && path) fail(`error: both ${name} and ${name}_FILE are set (but are exclusive)`);
  if (!path) return value || undefined;
  const text = read(path) ?? fail(`/usr/local/bin/docker-entrypoint.sh: ${path}: No such file or directory`);
  return text.replace(/\n+$/, '') || undefined;
}

/** The user that the server runs as. Root first takes over the data directory and then becomes the image's own account. */
export function serverUser(launch: Launch, account: string, directory: string): number {
  const { security, image, isPrepared } = launch;
  const why = launch.refusal(`${directory}/file`);
  if (why && launch.stat(directory) === undefined) fail(`mkdir: cannot create directory '${directory}': ${why}`);
  if (security?.uid || !isPrepared) return security?.uid ?? 0;
  const uid = image.accounts[account] ?? 999;
  if (launch.isMounted(directory) && launch.stat(directory)?.uid !== uid) {
    const refusal = why?.startsWith('Read-only') ? why : !hasCapability(security, 'CHOWN') && 'Operation not permitted';
    if (refusal) fail(`chown: changing ownership of '${directory}': ${refusal}`);
  }
  if (!hasCapability(security, 'SETUID') || !hasCapability(security, 'SETGID'))
    fail(`error: failed switching to "${account}": operation not permitted`);
  return uid;
}

export const isReadOnly = ({ refusal }: Launch, path: string): boolean => refusal(path) === 'Read-only file system';

const SCRIPTS = '/docker-entrypoint-initdb.d';

/** Runs the scripts of a first start on the catalog. The first error ends them. */
export function runInitScripts(launch: Launch, catalog: Catalog, prefix: string): { lines: string[]; error?: string } {
  const lines: string[] = [];
  for (const name of launch.list(SCRIPTS)) {
    const path = `${SCRIPTS}/${name}`;
    const isShell = name.endsWith('.sh');
    const isKnown = isShell || name.endsWith('.sql');
    lines.push(
      `${prefix}/usr/local/bin/docker-entrypoint.sh: ${isKnown || /\.sql\./.test(name) ? 'running' : 'ignoring'} ${path}`,
    );
    if (!isKnown) continue;
    const text = (launch.read(path) ?? '').replace(/^\s*(--|#).*/gm, '');
    // Of a shell script only the statements in it are run, with its variables filled in.
    const statements = isShell
      ? (text.replace(/\$\{?(\w+)\}?/g, (all, key) => launch.env(key) ?? all).match(/\b(create|alter) [^;\n]*/gi) ?? [])
      : text.split(';');
    const results = statements.filter((one) => one.trim()).map((one) => change(catalog, one.trim()));
    if (isShell || results.includes(undefined))
      lines.push(
        `${OWN_PREFIX}of ${name}, only statements about databases and users are modelled; the rest is assumed to succeed`,
      );
    for (const result of results) if (result && 'error' in result) return { lines, error: result.error };
  }
  return { lines };
}
