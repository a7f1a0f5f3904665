/** What scripts/manual/ adds to the built site. e2e/manual.spec.ts uses the manual itself. */
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { addressesOf, serve } from '../bin/serve.mjs';
import { translatedHtml } from '../scripts/build/translated-pages.ts';
import { homeHeadings, type ManualPage, manualPages, pagesForEveryone, partsOf } from '../scripts/manual/contents.ts';
import { repositoryPage, withSiteLinks } from '../scripts/manual/markdown.ts';
import { announcePages, siteAddress } from '../scripts/manual/previews.ts';
import { IDEAS } from './model/view-addresses.ts';
import { folderWith } from './server/commands/test-command.ts';

const page = (source: string, ...links: string[]): ManualPage => ({
  source,
  address: source.replace(/^docs\//, '').replace('.md', '.html'),
  title: source,
  text: links.map((link) => `[a](${link})`).join(' '),
});

it('the contents follow the links of each index', () => {
  const pages = [
    page('docs/index.md', 'b/index.md', 'a/index.md'),
    page('docs/a/index.md', 'z.md#top', 'y.md'),
    ...['docs/a/x.md', 'docs/a/y.md', 'docs/a/z.md', 'docs/a/deep/w.md', 'docs/b/index.md'].map((one) => page(one)),
  ];
  expect(partsOf(pages).map(({ name, pages }) => [name, ...pages.map(({ source }) => source)])).toEqual([
    ['B', 'docs/b/index.md'],
    ['A', 'docs/a/index.md', 'docs/a/z.md', 'docs/a/y.md', 'docs/a/x.md'],
  ]);
});

it('the contents have every page but the home page and the decisions', () => {
  const pages = manualPages();
  const listed = [...partsOf(pages).flatMap((part) => part.pages), ...pagesForEveryone(pages)];
  const others = pages.filter((one) => !listed.includes(one)).map(({ source }) => source);
  expect(others.filter((source) => !source.includes('/decisions/'))).toEqual(['docs/index.md']);
});

it.each([
  ['<a href="../../SECURITY.md#a">b</a>', '<a href="../SECURITY.html#a">b</a>'],
  ['<a href="site:learn/index.html?a#b">b</a>', '<a href="../../learn/index.html?a#b" target="_blank">b</a>'],
  ['<a href="../../src/main.tsx"><code>b</code></a>', '<code>b</code>'],
  ['<a href="https://example.org/a.md">b</a>', '<a href="https://example.org/a.md">b</a>'],
  ['<img alt="" src="../images/a.png">', '<img alt="" src="../images/a.png">'],
])('%s becomes %s', (written, shown) => {
  expect(withSiteLinks(written, page('docs/a/x.md'), [page('SECURITY.md')])).toBe(shown);
});

it.each([
  [undefined, 'b'],
  [{ url: 'git+https://example.org/a/b.git' }, '<a href="https://example.org/a/b">b</a>'],
  ['https://example.org/a/b', '<a href="https://example.org/a/b">b</a>'],
  ['git@example.org:a/b.git', 'b'],
])('with the repository %j, a link to the root folder becomes %s', (repository, shown) => {
  expect(withSiteLinks('<a href="../">b</a>', page('docs/index.md'), [], repositoryPage(repository))).toBe(shown);
});

it('the contents have the sections of the home page', () => {
  expect(homeHeadings(manualPages())).toEqual(
    expect.arrayContaining(['Installing Orrery', 'Troubleshooting', 'Glossary', 'Licence']),
  );
});

it('a lesson gets its own picture, and with an address the site gets a sitemap', () => {
  const stops = ['idea/cluster', 'idea/cluster', 'idea/pod', 'idea/jobs', 'idea/jobs/Job/default/a'].map((view) => ({
    view,
  }));
  const head = '<title>"A" $&amp; B</title><meta name="description" content="About it"/></head>';
  const at = folderWith({
    'index.html': head,
    'embed.html': head,
    'previews/pod.png': '',
    'previews/jobs.png': '',
    'learn/a.html': `${head}<script id="page-data">${JSON.stringify({ lesson: { stops } })}</script>`,
  });
  const read = (path: string): string => readFileSync(at(path), 'utf8');
  announcePages(at(), siteAddress('https://example.org/a&b'));
  expect(read('learn/a.html')).toContain('"og:image" content="https://example.org/a&#38;b/previews/jobs.png"');
  expect(read('learn/a.html')).toContain('"og:title" content="&quot;A&quot; $&amp; B"');
  expect(read('sitemap.xml').match(/(?<=<loc>)[^<]*/g)).toEqual(
    ['', 'learn/a.html'].map((path) => `https://example.org/a&#38;b/${path}`),
  );
  announcePages(at(), undefined);
  expect(read('learn/a.html').match(/"og:image"[^>]*|canonical/g)).toEqual([
    '"og:image" content="../previews/jobs.png"',
  ]);
  expect(existsSync(at('sitemap.xml'))).toBe(false);
  expect(() => siteAddress('example.org')).toThrow(/has to look like/);
});

it('a lesson and its translation name each other, in their pages and in the sitemap', () => {
  const template = '<link rel="stylesheet" href="../assets/a.css"><script src="../boot.js"></script>';
  const body = '<a href="#1">开始</a><a href="../index.html?lesson=a">演示</a><a href="https://example.com/">来源</a>';
  const chinese = translatedHtml(template, 'a', 'zh', { head: '<title>课</title>', body });
  expect(chinese.match(/(?<=(href|src|lang)=")[^"]*/g)).toEqual([
    'zh-Hans',
    '../../assets/a.css',
    '../a.html?lang=zh#1',
    '../../index.html?lesson=a&amp;lang=zh',
    'https://example.com/',
  ]);
  const at = folderWith({ 'learn/a.html': '</head>', 'learn/b.html': '</head>', 'learn/zh/a.html': chinese });
  const alternates = (path: string): string[] => readFileSync(at(path), 'utf8').match(/hreflang=[^>]*"/g) ?? [];
  announcePages(at(), undefined);
  announcePages(at(), 'https://example.org/');
  const both = [
    'hreflang="en" href="https://example.org/learn/a.html"',
    'hreflang="zh-Hans" href="https://example.org/learn/zh/a.html"',
  ];
  expect(['learn/a.html', 'learn/zh/a.html', 'learn/b.html', 'sitemap.xml'].map(alternates)).toEqual([
    both,
    both,
    [],
    [...both, ...both],
  ]);
});

it('every idea has a preview picture: `npm run previews` takes them', () => {
  expect(IDEAS.filter((idea) => !existsSync(`public/previews/${idea}.png`))).toEqual([]);
});

it('a request for a page that is still being built waits for it', async () => {
  const at = folderWith({ 'index.html': 'page' });
  let finish = (): void => {};
  const server = await serve(at(), { building: new Promise((resolve) => (finish = resolve)) });
  const textAt = async (path: string) => (await fetch(`${addressesOf(server)[0]}${path}`)).text();
  const arrived = once(server, 'request');
  const late = textAt('late.html');
  await arrived;
  expect(await textAt('index.html')).toBe('page');
  writeFileSync(at('late.html'), 'manual');
  finish();
  expect(await late).toBe('manual');
  server.close();
});

it('a picture of the interface has a description and both themes, and is served as an image', async () => {
  const pictures = manualPages().flatMap(({ text }) => text.match(/<picture>.*?<\/picture>/gs) ?? []);
  const whole = /dark\)" srcset="(\S+)-dark\.webp"><img src="\1-light\.webp" width="\d+" alt="[^"]+"/;
  expect(pictures.filter((picture) => !whole.test(picture))).toEqual([]);
  const server = await serve('docs/images');
  const { headers } = await fetch(`${addressesOf(server)[0]}plug-dark.webp`, { method: 'HEAD' });
  server.close();
  expect(headers.get('content-type')).toBe('image/webp');
});
