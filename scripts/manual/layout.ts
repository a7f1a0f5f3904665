/** The HTML around a page of the manual. All its addresses are relative, so that the site works below any path. */
import { escaped } from '../../src/server/figures/element.ts';
import { siteMenuHtml } from '../../src/server/figures/site-menu.ts';
import { CONTENT_SECURITY_POLICY } from '../build/policy.ts';
import { HOME, type ManualPage, type ManualPart } from './contents.ts';
import { anchorOf, wayFrom } from './markdown.ts';
import type { PageSection } from './sections.ts';

export interface Rendered {
  readonly page: ManualPage;
  readonly html: string;
  readonly description: string;
  readonly sections: readonly PageSection[];
}

/** The plugin reserves a figure's room with a style attribute. */
const POLICY = `${CONTENT_SECURITY_POLICY}; style-src-attr 'unsafe-inline'`;

/** The one page that is a lab. */
const LAB = 'docs/authors/example-lab.md';

const icon = (path: string): string => `<svg viewBox="0 0 24 24" aria-hidden="true"><path d="${path}"/></svg>`;

export const partOf = (page: ManualPage, parts: readonly ManualPart[]): ManualPart | undefined =>
  parts.find(({ folder, pages }) => pages.includes(page) || page.source.startsWith(`${folder}/`));

export function layoutOf(
  { page, html, description, sections }: Rendered,
  parts: readonly ManualPart[],
  topics: readonly string[],
  forEveryone: readonly ManualPage[],
): string {
  const to = (address: string): string => wayFrom(page, address);
  const own = partOf(page, parts);
  const linkTo = (other: ManualPage, part?: ManualPart): string =>
    `<li><a href="${to(other.address)}"${other === page ? ' aria-current="page"' : ''}>${other.title === part?.name ? 'Overview' : escaped(other.title)}</a></li>`;
  const contents = parts.map(
    (part) =>
      `<details${part === own ? ' open' : ''}><summary>${part.name}</summary><ul>${part.pages.map((one) => linkTo(one, part)).join('')}</ul></details>`,
  );
  const general = [
    ...topics.map((topic) => `<li><a href="${to('index.html')}#${anchorOf(topic)}">${escaped(topic)}</a></li>`),
    ...forEveryone.map((one) => linkTo(one)),
  ];
  const headings = sections
    .filter(({ level }) => level > 1)
    .map(({ anchor, heading, level }) => `<li data-level="${level}"><a href="#${anchor}">${escaped(heading)}</a></li>`);
  const place = own?.pages.indexOf(page) ?? -1;
  const neighbour = (rel: string, word: string, other: ManualPage | undefined): string =>
    other && place >= 0
      ? `<a rel="${rel}" href="${to(other.address)}"><small>${word}</small>${escaped(other.title)}</a>`
      : '';
  const neighbours =
    neighbour('prev', 'Previous', own?.pages[place - 1]) + neighbour('next', 'Next', own?.pages[place + 1]);
  const lab = page.source === LAB ? `<script defer src="${to('../lab.js')}?settings=authors/lab.yaml"></script>` : '';
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${POLICY}">
<meta name="viewport" content="width=device-width, initial-scale=1"><meta name="color-scheme" content="light dark">
<title>${escaped(page.title)}${page.source === HOME ? '' : ' · Orrery manual'}</title>
<meta name="description" content="${escaped(description)}">
<link rel="icon" type="image/svg+xml" href="${to('../favicon.svg')}"><link rel="stylesheet" href="${to('manual.css')}">
<script src="${to('manual.js')}"></script>${html.includes('<kube-orrery') ? `<script defer src="${to('../kube-orrery.js')}"></script>` : ''}${lab}</head>
<body><a class="skip" href="#text">Skip to the text</a>
<header><button type="button" class="menu" popovertarget="contents" aria-label="Contents">${icon('M4 6h16M4 12h16M4 18h16')}</button>
${siteMenuHtml('manual', to('../favicon.svg').replace('favicon.svg', ''))}
<button type="button" id="open-search" aria-label="Search">${icon('M11 4a7 7 0 1 0 0 14a7 7 0 0 0 0-14M16 16l5 5')}<span>Search</span><kbd>/</kbd></button>
<button type="button" id="theme" aria-label="Dark theme">${icon('M12 3a6.4 6.4 0 0 0 9 9a9 9 0 1 1-9-9')}</button></header>
<div class="columns"><nav id="contents" popover aria-label="Contents">${contents.join('\n')}
<details open><summary>For everyone</summary><ul>${general.join('')}</ul></details></nav>
<main id="text">${own && place !== 0 ? `<p class="part">${own.name}</p>` : ''}
${html}${neighbours && `<nav class="neighbours" aria-label="More in this part">${neighbours}</nav>`}</main>
${headings.length > 1 ? `<nav class="headings" aria-label="On this page"><b>On this page</b><ul>${headings.join('')}</ul></nav>` : ''}</div>
<dialog id="search" aria-label="Search"><form method="dialog"><input type="search" aria-label="Search the manual" placeholder="Search the manual" autocomplete="off" autocapitalize="off" spellcheck="false"><button>Close</button></form>
<p role="status"></p><ul></ul></dialog>
</body></html>
`;
}
