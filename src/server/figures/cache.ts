/** Keeps what was computed for a figure, so that the next build runs only the figures that have changed. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

export interface Cache {
  readonly folder: string;
  /** From `versionOf`. Entries of any other version are never read, and are removed when a new one is saved. */
  readonly version: string;
}

const KEPT_MS = 30 * 24 * 3_600_000;
/** Nothing else in the folder is removed. */
const ENTRY = /^([0-9a-f]{12})-[0-9a-f]{64}\.json$/;

/** Give it all the built code that computes the entries, which has its words and data inside. */
export function versionOf(scripts: readonly (string | Uint8Array)[]): string {
  const hash = createHash('sha256').update(process.version);
  for (const script of scripts) hash.update(script);
  return hash.digest('hex').slice(0, 12);
}

let libraryVersion: string | undefined;

/**
 * The cache of a site. Without node_modules it has no usual place that version control ignores. Unbuilt code has no
 * version, and so no cache.
 */
export function cacheIn(root: string, folder?: string): Cache | undefined {
  const ownPath = fileURLToPath(import.meta.url);
  if (!ownPath.endsWith('.js') || (folder === undefined && !existsSync(join(root, 'node_modules')))) return undefined;
  // This file is built into lib/.
  libraryVersion ??= versionOf(scriptsIn(dirname(ownPath)));
  return { folder: resolve(root, folder ?? 'node_modules/.cache/kube-orrery'), version: libraryVersion };
}

const scriptsIn = (folder: string): Uint8Array[] =>
  readdirSync(folder)
    .filter((name) => name.endsWith('.js'))
    .sort()
    .map((name) => readFileSync(join(folder, name)));

/** `inputs` are all that the value depends on besides the code. They and the value have to survive JSON. */
export function cached<T>(cache: Cache | undefined, inputs: unknown, compute: () => T): T {
  if (cache === undefined) return compute();
  const key = createHash('sha256').update(JSON.stringify(inputs)).digest('hex');
  const path = join(cache.folder, `${cache.version}-${key}.json`);
  try {
    return JSON.parse(readFileSync(path, 'utf8'));
  } catch {
    const value = compute();
    save(cache, path, value);
    return value;
  }
}

function save({ folder, version }: Cache, path: string, value: unknown): void {
  try {
    mkdirSync(folder, { recursive: true });
    writeFileSync(path, JSON.stringify(value));
    for (const name of readdirSync(folder)) {
      const own = ENTRY.exec(name)?.[1];
      if (own === undefined) continue;
      const entry = join(folder, name);
      if (own !== version || statSync(entry).mtimeMs < Date.now() - KEPT_MS) rmSync(entry, { force: true });
    }
  } catch {
    // A build in a read-only folder is only slower.
  }
}
