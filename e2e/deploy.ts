import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from '@playwright/test';
import { type SomeHost, someHost } from './some-host.ts';

/** Replaces a folder's content by the built page, as if it were another build: every script has another name. */
export function deploy(folder: string, version: string): void {
  const hashed = new Set(readdirSync('dist/assets'));
  const renamed = (text: string): string =>
    text.replace(/(?<![\w.-])([\w.-]+)\.js\b/g, (name, stem) => (hashed.has(name) ? `${stem}-${version}.js` : name));
  rmSync(folder, { recursive: true, force: true });
  for (const file of readdirSync('dist', { recursive: true, encoding: 'utf8' })) {
    if (!/\.\w+$/.test(file)) continue;
    const bytes = readFileSync(join('dist', file));
    const target = join(folder, renamed(file));
    mkdirSync(dirname(target), { recursive: true });
    if (!/\.(js|html)$/.test(file)) writeFileSync(target, bytes);
    else writeFileSync(target, renamed(String(bytes)).replace('self.BUILD = {"id":"', `$&${version}`));
  }
}

/** Builds Orrery once more into a folder, which takes a minute or two. Every script has another name than in dist/. */
export function buildNext(folder: string): void {
  const options = ['--config', 'e2e/next-build.config.ts', '--outDir', folder, '--emptyOutDir', '--logLevel', 'error'];
  execFileSync(process.execPath, ['node_modules/vite/bin/vite.js', 'build', ...options], { stdio: 'inherit' });
}

/** A host with the deployment `a` of the built page, in a folder of the running test. */
export async function deployedSite(): Promise<{ readonly folder: string; readonly host: SomeHost }> {
  const folder = test.info().outputPath('site');
  deploy(folder, 'a');
  return { folder, host: await someHost('/', { folder }) };
}
