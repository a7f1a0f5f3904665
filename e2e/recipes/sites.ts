import type { Page } from '@playwright/test';
import type { Site } from '../../src/ui/pages/embed/copy/recipes.ts';

/** The smallest site of a kind. `PASTE` stands where a recipe's piece goes. */
interface Skeleton {
  readonly files: Readonly<Record<string, string>>;
  /** Builds it into `out`. */
  readonly build: string;
  /** Its own switch; without one, the system's. */
  darken?(page: Page): Promise<void>;
}

const ARTICLE =
  '# Services\n\nPods come and go. A Service gives them one address that stays.\n\nPASTE\n\nMore text follows.\n';
const html = (body: string): string =>
  `<!doctype html><meta name="color-scheme" content="light dark"><title>Docs</title><body style="max-width:760px;margin:auto">${body}`;
const PLAIN: Skeleton = {
  files: { 'index.html': html('<h1>Services</h1>PASTE') },
  build: 'mkdir -p out && cp index.html out',
};
const INSTALL = 'npm install --no-audit --no-fund --ignore-scripts';

export const SITES: Readonly<Record<Site, Skeleton>> = {
  HTML: PLAIN,
  iframe: PLAIN,
  Docusaurus: {
    files: {
      'package.json': JSON.stringify({
        dependencies: {
          '@docusaurus/core': '3.9.2',
          '@docusaurus/preset-classic': '3.9.2',
          react: '19',
          'react-dom': '19',
        },
        overrides: { webpack: '5.102.1' },
      }),
      'docusaurus.config.js': `export default { title: 'Docs', url: 'https://example.org', baseUrl: '/',
        presets: [['classic', { docs: { routeBasePath: '/' }, blog: false }]],\nPASTE\n};`,
      'docs/index.md': ARTICLE,
    },
    build: `${INSTALL} && npx docusaurus build --no-minify --out-dir out`,
    darken: (page) => page.getByRole('button', { name: /dark and light mode/ }).click(),
  },
  'MkDocs Material': {
    files: {
      'mkdocs.yml': `site_name: Docs
theme:
  name: material
  font: false
  palette:
    - { scheme: default, toggle: { icon: material/brightness-7, name: Go dark } }
    - { scheme: slate, toggle: { icon: material/brightness-4, name: Go light } }
PASTE`,
      'docs/index.md': ARTICLE,
    },
    build: 'mkdocs build --site-dir out',
    darken: (page) => page.getByTitle('Go dark').click(),
  },
  Hugo: {
    files: {
      'config.toml': 'title = "Docs"',
      'layouts/index.html': html('{{ .Content }}'),
      'layouts/shortcodes/orrery.html': 'PASTE',
      'content/_index.md': `---\ntitle: Services\n---\n${ARTICLE}`,
    },
    build: 'hugo --destination out',
  },
  VitePress: {
    files: {
      'package.json': JSON.stringify({ dependencies: { vitepress: '1.6.3' } }),
      '.vitepress/config.mjs': "export default { outDir: 'out',\nPASTE\n};",
      'index.md': ARTICLE,
    },
    build: `${INSTALL} && npx vitepress build`,
    darken: (page) => page.getByRole('switch').first().click(),
  },
};
