/** Tells search engines and chat programs about the built pages: previews of links, translations, and a sitemap. */

import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import type { PageData } from '../../src/ui/pages/learn/catalogue.ts';
import { tagOf } from '../../src/words/languages.ts';

/** Where the site is published, with a slash at its end, if the owner has said so. */
export function siteAddress(
  given: string | undefined = process.env.ORRERY_SITE || JSON.parse(readFileSync('package.json', 'utf8')).homepage,
): string | undefined {
  if (!given) return undefined;
  if (!/^https?:\/\/[^?#]+$/.test(given) || !URL.canParse(given))
    throw new Error(
      `The site's address has to look like https://example.org/orrery/, and "${given}" does not. It comes from ORRERY_SITE, or from "homepage" in package.json.`,
    );
  return new URL(given).href.replace(/\/?$/, '/');
}

const escaped = (address: string): string => address.replace(/[&']/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** What an earlier run has added. */
const ADDED = /<meta (property="og:|name="twitter:)[^>]*>|<link rel="(canonical|alternate)"[^>]*>/g;

/** scripts/build/translated-pages.ts makes these. */
const TRANSLATED = /(?<=^learn\/)(\w+)\//;

const englishPathOf = (path: string): string => path.replace(TRANSLATED, '');

/** A lesson is shown by the picture that it uses most, and any other page by the cluster. */
function pictureOf(html: string, dist: string): string {
  const { lesson }: Partial<PageData> = JSON.parse(/id="page-data">(.*?)<\/script>/s.exec(html)?.[1] ?? '{}');
  const ideas = lesson?.stops.flatMap(({ view = '' }) => /^idea\/(?!cluster)(\w+)/.exec(view)?.[1] ?? []) ?? [];
  const uses = (idea: string): number => ideas.filter((one) => one === idea).length;
  const files = ideas.toSorted((one, other) => uses(other) - uses(one)).map((idea) => `previews/${idea}.png`);
  return files.find((file) => existsSync(join(dist, file))) ?? 'previews/cluster.png';
}

/** Without an address there is no sitemap, and pictures are named by relative paths, which not every program follows. */
export function announcePages(dist: string, address: string | undefined): void {
  const pages = readdirSync(dist, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => /^(index|(learn|figures|manual)\/.*)\.html$/.test(path))
    .sort();
  const urlOf = (path: string): string => escaped(`${address}${path.replace(/(^|\/)index\.html$/, '$1')}`);
  /** A lesson's pages name each other and themselves, in a tag that begins so. */
  const alternatesOf = (path: string, start: string): string => {
    const all = pages.filter((one) => englishPathOf(one) === englishPathOf(path));
    const hrefOf = (one: string): string => (address ? urlOf(one) : posix.relative(posix.dirname(path), one));
    const tag = (one: string): string =>
      `<${start} rel="alternate" hreflang="${tagOf(TRANSLATED.exec(one)?.[1] ?? 'en')}" href="${hrefOf(one)}"/>`;
    return all.length > 1 ? all.map(tag).join('') : '';
  };
  for (const path of pages) {
    const html = readFileSync(join(dist, path), 'utf8').replace(ADDED, '');
    const picture = pictureOf(readFileSync(join(dist, englishPathOf(path)), 'utf8'), dist);
    const tags = [
      `<meta property="og:image" content="${address ? urlOf(picture) : posix.relative(posix.dirname(path), picture)}">`,
      '<meta name="twitter:card" content="summary_large_image">',
      `<meta property="og:title" content="${/<title>(.*?)<\/title>/.exec(html)?.[1]?.replaceAll('"', '&quot;')}">`,
      `<meta property="og:description" content="${/name="description" content="([^"]*)"/.exec(html)?.[1]}">`,
      address ? `<link rel="canonical" href="${urlOf(path)}">` : '',
      alternatesOf(path, 'link'),
    ];
    writeFileSync(
      join(dist, path),
      html.replace('</head>', () => `${tags.join('')}</head>`),
    );
  }
  const sitemap = join(dist, 'sitemap.xml');
  if (address === undefined) rmSync(sitemap, { force: true });
  else
    writeFileSync(
      sitemap,
      `<?xml version="1.0" encoding="UTF-8"?>
<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9" xmlns:xhtml="http://www.w3.org/1999/xhtml">
${pages.map((path) => `<url><loc>${urlOf(path)}</loc>${alternatesOf(path, 'xhtml:link')}</url>`).join('\n')}
</urlset>
`,
    );
}
