/** Builds the manual from docs/ with Eleventy. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { posix, resolve } from 'node:path';
import Eleventy, { type Configuration } from '@11ty/eleventy';
import type { PluginSimple } from 'markdown-it';
import { build } from 'vite';
import { collectLicences, writeLicences } from '../build/licences.mjs';
import { homeHeadings, type ManualPage, manualPages, pagesForEveryone, partsOf } from './contents.ts';
import { layoutOf, partOf, type Rendered } from './layout.ts';
import { manualRules, repositoryPage, withSiteLinks } from './markdown.ts';
import { forSearch, readPage } from './sections.ts';

/** `figures` is `kube-orrery/markdown-it`. */
export async function writeManual(outDir: string, figures: PluginSimple): Promise<void> {
  const pages = manualPages();
  const parts = partsOf(pages);
  const repository = repositoryPage(JSON.parse(readFileSync('package.json', 'utf8')).repository);
  const topics = homeHeadings(pages);
  const rendered = new Map<ManualPage, Rendered>();
  const config = (eleventy: Configuration): void => {
    // The pages have no front matter and some are outside docs/, so each is handed over with its address.
    eleventy.ignores.add('docs/**/*.md');
    for (const { address, source, text } of pages)
      eleventy.addTemplate(`pages/${source}`, text, { permalink: address, path: source, templateEngineOverride: 'md' });
    // All but the first are copied.
    eleventy.setTemplateFormats(['md', 'png', 'webp', 'svg', 'yaml', 'txt']);
    eleventy.amendLibrary('md', (md) => md.enable('code').use(figures).use(manualRules));
    eleventy.addTransform('layout', function (content) {
      const page = pages.find(({ address }) => posix.join(outDir, address) === posix.normalize(this.page.outputPath));
      if (page === undefined) return content;
      const html = withSiteLinks(content, page, pages, repository);
      const whole = { page, html, ...readPage(html) };
      rendered.set(page, whole);
      return layoutOf(whole, parts, topics, pagesForEveryone(pages));
    });
  };
  rmSync(outDir, { recursive: true, force: true });
  await new Eleventy('docs', outDir, { quietMode: true, configPath: false, config }).write();
  const sections = pages.flatMap((page) => forSearch(page, partOf(page, parts), rendered.get(page)?.sections ?? []));
  // A script, because a page that is opened from a disk cannot fetch.
  writeFileSync(`${outDir}/sections.js`, `orreryManual=${JSON.stringify(sections)}`);
  await writeScriptAndStyles(outDir);
}

async function writeScriptAndStyles(outDir: string): Promise<void> {
  await build({
    configFile: false,
    logLevel: 'warn',
    base: './',
    publicDir: false,
    plugins: [collectLicences()],
    build: {
      outDir,
      emptyOutDir: false,
      cssCodeSplit: false,
      modulePreload: false,
      rolldownOptions: {
        input: resolve('src/ui/pages/manual/manual.ts'),
        output: {
          format: 'iife',
          entryFileNames: 'manual.js',
          assetFileNames: ({ names }) => (names[0]?.endsWith('.css') ? 'manual.css' : '[name][extname]'),
        },
      },
    },
  });
  writeLicences(outDir);
}
