/** What the manual adds to markdown-it, so that its pages are written as they are for GitHub. */
import { posix } from 'node:path';
import type MarkdownIt from 'markdown-it';
import Prism from 'prismjs';
import loadLanguages from 'prismjs/components/index.js';
import { type ManualPage, targetOf } from './contents.ts';

loadLanguages(['bash', 'json', 'markdown', 'typescript', 'yaml']);

/** As GitHub makes it of a heading. */
export const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}\s_-]/gu, '')
    .trim()
    .replaceAll(/\s/g, '-');

/** Use it after the plugin for figures, so that it can put a figure's source before the figure. */
export function manualRules(md: MarkdownIt): void {
  const { escapeHtml } = md.utils;
  const { rules } = md.renderer;
  const figure = rules.fence;
  rules.fence = (tokens, index, ...rest) => {
    const { info = '', content = '' } = tokens[index] ?? {};
    const [language = '', ...marks] = info.trim().split(/\s+/);
    const known = language === 'orrery' ? 'yaml' : language;
    const grammar = Prism.languages[known];
    const text = grammar ? Prism.highlight(content, grammar, known) : escapeHtml(content);
    const name = /\bfile=(\S+)/.exec(info)?.[1] ?? (marks[0]?.startsWith('terminal') && "In Orrery's terminal");
    const block = `<figure class="example" data-language="${escapeHtml(known)}">${name ? `<figcaption>${escapeHtml(name)}</figcaption>` : ''}<pre tabindex="0"><code>${text}</code></pre></figure>\n`;
    if (language !== 'orrery') return block;
    return `${marks.includes('source') ? block : ''}${figure?.(tokens, index, ...rest)}`;
  };
  rules.table_open = () => '<div class="rows" tabindex="0"><table>';
  rules.table_close = () => '</table></div>\n';
  md.core.ruler.push('manual', ({ tokens }) => {
    const seen: string[] = [];
    let heads: string[] = [];
    let column = 0;
    for (const [i, token] of tokens.entries()) {
      const text = tokens[i + 1]?.content ?? '';
      if (token.type === 'heading_open') {
        const anchor = anchorOf(text);
        const earlier = seen.filter((one) => one === anchor).length;
        token.attrSet('id', earlier === 0 ? anchor : `${anchor}-${earlier}`);
        seen.push(anchor);
      }
      // A narrow page shows a row as a list, in which each cell needs its column's name.
      if (token.type === 'table_open') heads = [];
      if (token.type === 'th_open') heads.push(text.replaceAll('`', ''));
      if (token.type === 'tr_open') column = 0;
      if (token.type === 'td_open') token.attrSet('data-column', heads[column++] ?? '');
      if (token.type === 'bullet_list_open' && token.level === 0) {
        const end = tokens.findIndex(({ type, level }, k) => k > i && type === 'bullet_list_close' && level === 0);
        const items = tokens.slice(i, end).filter(({ type }) => type === 'inline');
        if (items.every(({ content }) => /^\*\*\[[^\]]+\]\([^)]+\)\*\*[^[]*$/.test(content)))
          token.attrSet('class', 'cards');
      }
    }
  });
}

/** From a page to an address in the manual's folder. */
export const wayFrom = ({ address }: ManualPage, to: string): string =>
  posix.relative(posix.dirname(`/manual/${address}`), posix.join('/manual', to));

/** The web page of package.json's `repository`, once an owner has filled it in. */
export function repositoryPage(repository?: string | { readonly url?: string }): string | undefined {
  const url = typeof repository === 'string' ? repository : repository?.url;
  return /^(?:git\+)?(https:\/\/[^\s"@]+?)(?:\.git)?$/.exec(url ?? '')?.[1];
}

/**
 * Makes the links of a page relative to its place on the site. A link to a file that the site lacks becomes text, and
 * one to the root folder leads to `repository`. A `site:` link opens a new tab, so that the instructions stay open.
 */
export function withSiteLinks(
  html: string,
  page: ManualPage,
  pages: readonly ManualPage[],
  repository?: string,
): string {
  const addressOf = (link: string): string | undefined => {
    if (link.startsWith('site:')) return wayFrom(page, '..').concat('/', link.slice('site:'.length));
    if (/^([a-z]+:|#)/.test(link)) return link;
    const [path = '', anchor] = link.split('#');
    const target = targetOf(page, path);
    if (target === './') return repository;
    if (target === 'README.md') return wayFrom(page, 'index.html');
    const address = pages.find(({ source }) => source === target)?.address ?? /^docs\/(.*\.\w+)$/.exec(target)?.[1];
    return address && `${wayFrom(page, address)}${anchor ? `#${anchor}` : ''}`;
  };
  return html
    .replace(/<a href="([^"]*)"(.*?)<\/a>/gs, (_, link: string, rest: string) => {
      const address = addressOf(link);
      const tab = link.startsWith('site:') ? ' target="_blank"' : '';
      return address ? `<a href="${address}"${tab}${rest}</a>` : rest.slice(rest.indexOf('>') + 1);
    })
    .replace(/(<(?:img|source) [^>]*?\bsrc(?:set)?=")([^"]*)/g, (_, start, link) => start + (addressOf(link) ?? link));
}
