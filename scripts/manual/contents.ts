/** The pages of the manual, and their order, which is that of the links in each index.md. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';

export interface ManualPage {
  /** From the root of the repository. */
  readonly source: string;
  /** From the manual's folder. */
  readonly address: string;
  readonly title: string;
  readonly text: string;
}

export interface ManualPart {
  readonly name: string;
  readonly folder: string;
  /** Its index.md comes first. */
  readonly pages: readonly ManualPage[];
}

export const HOME = 'docs/index.md';
const BESIDE_DOCS = ['ARCHITECTURE.md', 'CONTRIBUTING.md', 'CHANGELOG.md', 'SECURITY.md'];

export function manualPages(): ManualPage[] {
  const inDocs = readdirSync('docs', { recursive: true, encoding: 'utf8' })
    .map((path) => `docs/${path.replaceAll('\\', '/')}`)
    .filter((path) => path.endsWith('.md'));
  return [...inDocs.sort(), ...BESIDE_DOCS.filter((path) => existsSync(path))].map((source) => {
    const text = readFileSync(source, 'utf8').replaceAll('\r\n', '\n');
    const title = /^# (.+)$/m.exec(text)?.[1]?.replaceAll('`', '');
    if (title === undefined) throw new Error(`${source} needs a heading that begins with "# ".`);
    return { source, address: `${source.replace(/^docs\/|\.md$/g, '').toLowerCase()}.html`, title, text };
  });
}

/** The path in the repository that a relative link of a page means. */
export const targetOf = ({ source }: ManualPage, link: string): string => posix.join(posix.dirname(source), link);

const linksIn = (page: ManualPage | undefined): string[] =>
  page ? [...page.text.matchAll(/\]\(([^)#\s]+)/g)].map(([, link = '']) => targetOf(page, link)) : [];

/** A list of guides counts before the links in the text above it. Pages that `index` does not link to come last. */
function inOrderOf(index: ManualPage | undefined, pages: readonly ManualPage[]): ManualPage[] {
  const guides = index && { ...index, text: index.text.split('\n## Guides')[1] ?? '' };
  const order = [...linksIn(guides), ...linksIn(index), ...pages.map(({ source }) => source)];
  return pages.toSorted((one, other) => order.indexOf(one.source) - order.indexOf(other.source));
}

/** The sections of the home page concern every reader, so the contents list them too. */
export const homeHeadings = (pages: readonly ManualPage[]): string[] =>
  pages.find(({ source }) => source === HOME)?.text.match(/(?<=^## ).+/gm) ?? [];

/** So do the pages beside the home page, which belong to no part. */
export const pagesForEveryone = (pages: readonly ManualPage[]): ManualPage[] =>
  pages.filter(({ source }) => source !== HOME && posix.dirname(source) === 'docs');

const folderOf = ({ source }: ManualPage): string =>
  BESIDE_DOCS.includes(source) ? 'docs/contributors' : posix.dirname(source);

export function partsOf(pages: readonly ManualPage[]): ManualPart[] {
  const indexes = inOrderOf(
    pages.find(({ source }) => source === HOME),
    pages.filter(({ source }) => /^docs\/[^/]+\/index\.md$/.test(source)),
  );
  return indexes.map((index) => {
    const folder = folderOf(index);
    const others = pages.filter((page) => page !== index && folderOf(page) === folder);
    const name = posix.basename(folder).replace(/^./, (letter) => letter.toUpperCase());
    return { name, folder, pages: [index, ...inOrderOf(index, others)] };
  });
}
