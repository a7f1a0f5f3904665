/** Builds a site once, however many tests look at it. It is built again when its files or the package change. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { HOME, installOrrery, installTool, once, type Tool } from './tools.ts';

export interface Site {
  readonly tool: Tool;
  /** Of its folder. No other site of the same tool has it. */
  readonly name: string;
  readonly files: Readonly<Record<string, string>>;
  /** A command line. */
  readonly build: string;
  /** The folder that the build writes. */
  readonly out: string;
}

export interface Built {
  readonly status: number | null;
  readonly printed: string;
  /** Has what the build has written. */
  readonly folder: string;
}

const SETTINGS = {
  // npx must never fetch a command that is missing.
  npm_config_yes: 'false',
  ASTRO_TELEMETRY_DISABLED: '1',
  NO_UPDATE_NOTIFIER: '1',
  // That cache would outlive the site's folder, which has the recordings.
  DOCUSAURUS_NO_PERSISTENT_CACHE: 'true',
};

/** Recording takes most of a build's time, and all sites have the same figures, so they share Orrery's own cache. */
function shareRecordings(root: string): void {
  const shared = join(HOME, 'recordings');
  const caches = join(root, 'node_modules/.cache');
  for (const folder of [shared, caches]) mkdirSync(folder, { recursive: true });
  symlinkSync(shared, join(caches, 'kube-orrery'), 'junction');
}

export function build(site: Site): Built {
  const version = installOrrery();
  const env = { ...process.env, ...SETTINGS, PATH: installTool(site.tool) };
  const root = join(HOME, site.tool, site.name);
  return once(`${root}.json`, [site, version], () => {
    rmSync(root, { recursive: true, force: true });
    for (const [file, text] of Object.entries(site.files)) {
      mkdirSync(dirname(join(root, file)), { recursive: true });
      writeFileSync(join(root, file), text);
    }
    shareRecordings(root);
    const { status, stdout, stderr } = spawnSync(site.build, { cwd: root, env, shell: true, encoding: 'utf8' });
    return { status, printed: stdout + stderr, folder: join(root, site.out) };
  });
}
