/** Reads a rendered page, for its description, its list of headings, and the search. */
import { type DefaultTreeAdapterTypes as Html, parseFragment } from 'parse5';
import type { SearchSection } from '../../src/ui/pages/manual/ranking.ts';
import type { ManualPage, ManualPart } from './contents.ts';

export interface PageSection {
  /** Empty for the text before the first heading. */
  readonly anchor: string;
  readonly heading: string;
  readonly level: number;
  readonly text: string;
}

const INLINE = /^(a|b|code|em|kbd|span|strong)$/;

function textOf(node: Html.ChildNode): string {
  if ('value' in node) return node.value;
  if (!('childNodes' in node)) return '';
  return node.childNodes.map(textOf).join('') + (INLINE.test(node.nodeName) ? '' : ' ');
}

const plain = (nodes: readonly Html.ChildNode[]): string => nodes.map(textOf).join('').replace(/\s+/g, ' ').trim();

export function readPage(html: string): { readonly description: string; readonly sections: PageSection[] } {
  const nodes = parseFragment(html).childNodes;
  const isHeading = (node: Html.ChildNode): node is Html.Element => /^h[123]$/.test(node.nodeName);
  const headings = nodes.filter(isHeading);
  const sections = headings.map((heading, i) => {
    const level = Number(heading.nodeName[1]);
    const next = headings[i + 1];
    const anchor = level === 1 ? '' : (heading.attrs.find(({ name }) => name === 'id')?.value ?? '');
    const text = plain(nodes.slice(nodes.indexOf(heading) + 1, next && nodes.indexOf(next)));
    return { anchor, heading: plain([heading]), level, text };
  });
  const paragraphs = nodes.filter(({ nodeName }) => nodeName === 'p').map((node) => plain([node]));
  return { description: paragraphs.find(Boolean) ?? '', sections };
}

/** These sections of an index.md only repeat the titles of other pages. */
const LISTS_OF_PAGES = ['guides', 'reference'];

export const forSearch = (
  { address, title }: ManualPage,
  part: ManualPart | undefined,
  sections: readonly PageSection[],
): SearchSection[] =>
  sections
    .filter(({ anchor }) => !(address.endsWith('index.html') && LISTS_OF_PAGES.includes(anchor)))
    .map(({ anchor, heading, text }) => ({
      address: anchor ? `${address}#${anchor}` : address,
      part: part?.name ?? '',
      title,
      heading,
      text,
    }));
