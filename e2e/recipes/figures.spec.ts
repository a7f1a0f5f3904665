import { execSync, spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, test } from '@playwright/test';
import { someHost } from '../some-host.ts';

/** Each site is made of what the manual prints, and of the packed package. */
const MANUAL = ['index', 'publishing'].map((page) => readFileSync(`docs/authors/${page}.md`, 'utf8')).join('\n');
const BLOCKS = [...MANUAL.matchAll(/^(`{3,})\w+(?: file=(\S+))?[^\n]*\n(.*?)^\1$/gms)];
/** A block names its file after its language, or in a comment on its first line. */
const printed = (file: string): string =>
  BLOCKS.find(([, , named, text = '']) => (named ?? /^(?:\/\/|#) (\S+)\n/.exec(text)?.[1]) === file)?.[3] ?? '';
const PAGE = `---\ntitle: Updating\n---\n${printed('updating.md')}`;

interface Site {
  readonly folder: string;
  readonly config: string;
  readonly packages?: object;
  readonly files?: Readonly<Record<string, string>>;
  /** Builds it into `out`. */
  readonly build: string;
  readonly address: string;
}

const SITES: Readonly<Record<string, Site>> = {
  Docusaurus: {
    folder: 'docs',
    config: 'docusaurus.config.js',
    address: 'updating/',
    files: { 'docs/index.md': '# Home' },
    packages: { '@docusaurus/core': '3.9.2', '@docusaurus/preset-classic': '3.9.2', react: '19', 'react-dom': '19' },
    build: 'npx kube-orrery copy static/orrery && npx docusaurus build --no-minify --out-dir out',
  },
  Astro: {
    folder: 'src/pages',
    config: 'astro.config.mjs',
    address: 'updating/',
    packages: { astro: '5' },
    build: 'npx kube-orrery copy public/orrery && npx astro build --outDir out',
  },
  VitePress: {
    folder: '.',
    config: '.vitepress/config.mjs',
    address: 'updating.html',
    packages: { vitepress: '1.6.3' },
    build: 'npx kube-orrery copy public/orrery && npx vitepress build --outDir out',
  },
  MkDocs: {
    folder: 'docs',
    config: 'mkdocs.yml',
    address: 'updating/',
    build: 'mkdocs build --site-dir out && npx kube-orrery figures out --source docs',
  },
  Hugo: {
    folder: 'content',
    config: 'hugo.toml',
    address: 'updating/',
    files: {
      'layouts/_default/single.html':
        '<!doctype html><html lang="en"><head><meta charset="utf-8"><title>Docs</title></head><body>{{ .Content }}</body></html>',
    },
    build: 'hugo --minify --destination out && npx kube-orrery figures out --source content',
  },
};

const SITES_AT = join(tmpdir(), 'orrery-figure-recipes');
let packed = '';

test.beforeAll(() => {
  mkdirSync(SITES_AT, { recursive: true });
  const name = execSync(`npm pack --silent --ignore-scripts --pack-destination ${SITES_AT}`, { encoding: 'utf8' });
  packed = join(SITES_AT, name.trim().split('\n').at(-1) ?? '');
});

for (const [name, { folder, config, packages, files, build, address }] of Object.entries(SITES)) {
  test(`the manual's page is published with ${name}, and a wrong caption fails its build`, async ({ page }, info) => {
    const root = join(SITES_AT, name);
    const write = (file: string, text: string): void => {
      mkdirSync(dirname(join(root, file)), { recursive: true });
      writeFileSync(join(root, file), text);
    };
    const run = (command: string) =>
      spawnSync(command, {
        cwd: root,
        shell: true,
        encoding: 'utf8',
        env: { ...process.env, ASTRO_TELEMETRY_DISABLED: '1' },
      });
    const all = { ...files, [config]: printed(config), [`${folder}/web.yaml`]: printed('web.yaml') };
    for (const [file, text] of Object.entries(all)) write(file, text);
    write('package.json', JSON.stringify({ dependencies: packages, overrides: { webpack: '5.102.1' } }));
    execSync(`npm install --no-audit --no-fund --ignore-scripts ${packed}`, { cwd: root, stdio: 'pipe' });

    write(`${folder}/updating.md`, PAGE.replace('  request lost:', '  node not ready:'));
    const failed = run(build);
    const line = PAGE.split('\n').findIndex((one) => one.includes('request lost:')) + 1;
    expect(failed.stdout + failed.stderr).toContain(`updating.md:${line}: This caption is never shown`);
    expect(failed.status).not.toBe(0);

    write(`${folder}/updating.md`, PAGE);
    const built = run(build);
    expect(built.status, built.stdout + built.stderr).toBe(0);
    const docs = await someHost('/', { folder: join(root, 'out') });
    const asked: string[] = [];
    page.on('request', (request) => asked.push(request.url()));
    await page.setViewportSize({ width: 720, height: 1000 });
    await page.goto(docs.url + address);
    await expect(page.getByRole('img', { name: /Deployment web/ })).toBeVisible();
    expect(asked.filter((url) => /figures\/(player|engine)/.test(url))).toEqual([]);
    await page.getByRole('button', { name: 'Delete /ready' }).click();
    await expect(page.getByText('Done', { exact: true })).toBeVisible({ timeout: 60_000 });
    expect(asked.filter((url) => /figures\/engine/.test(url))).toEqual([]);
    await page.screenshot({ path: info.outputPath('page.png') });
    docs.close();
  });
}
