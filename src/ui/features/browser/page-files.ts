/** Fetches the style sheets and pictures of a page, each with a request of its own through the model. */
import { type Files, pictureAt, withFiles } from './css.ts';
import { type Answer, headerOf } from './request.ts';
import { type ServedElement, type ServedPage, sheetsOf } from './served-page.ts';

export const MOST_FILES = 40;
/** In bytes. In Base64, such a file and its headers fit into what a terminal keeps of its output. */
export const MOST_FILE_BYTES = 750_000;
/** A picture is written out wherever it is used. Beyond so many characters in all, the others stay empty. */
const MOST_WRITTEN_OUT = 50_000_000;

/** Why a file is not shown. A number is the status of its answer. */
export type Problem = number | 'outside' | 'tooLarge' | 'tooMany' | 'notCss' | 'failed';

export interface PageFile {
  readonly sheet?: { readonly address: string; readonly text: string };
  readonly picture?: string;
  readonly problem?: Problem;
}

/** By their addresses. */
export type PageFiles = ReadonlyMap<string, PageFile>;

type Kind = keyof Files;

/** `onMissing` hears of the files that have not been asked for yet. */
export function filesOf(loaded: PageFiles, onMissing?: (address: string, kind: Kind) => void): Files {
  let room = MOST_WRITTEN_OUT;
  const find = (address: string, kind: Kind): PageFile | undefined => {
    if (!loaded.has(address)) onMissing?.(address, kind);
    return loaded.get(address);
  };
  return {
    sheet: (address) => find(address, 'sheet')?.sheet,
    picture(address) {
      const { picture } = find(address, 'picture') ?? {};
      room -= picture?.length ?? 0;
      return room >= 0 ? picture : undefined;
    },
  };
}

/** Gives the files once the page has its styles, and again with each picture. */
export async function* loadFiles(
  page: ServedPage,
  fetch: (address: string) => Promise<Answer>,
): AsyncGenerator<PageFiles> {
  const loaded = new Map<string, PageFile>();
  const outside = new Set<string>();
  for (let count = 0; ; count++) {
    const missing = missingOf(page, loaded);
    for (const [address] of missing) {
      if (outside.has(new URL(address).host)) loaded.set(address, { problem: 'outside' });
      else if (count === MOST_FILES) loaded.set(address, { problem: 'tooMany' });
    }
    const left = missing.filter(([address]) => !loaded.has(address));
    const [address, kind] = left.find(([, kind]) => kind === 'sheet') ?? left[0] ?? [];
    if (kind !== 'sheet') yield new Map(loaded);
    if (address === undefined) return;
    const answer = await fetch(address);
    const file = fileOf(answer, kind === 'sheet', page);
    if (file.problem === 'outside') outside.add(new URL(answer.address).host);
    loaded.set(address, file);
  }
}

/** The page's own pictures come before those of its style sheets, which may well be unused. */
function missingOf(page: ServedPage, loaded: PageFiles): [string, Kind][] {
  const missing = new Map<string, Kind>();
  const files = filesOf(loaded, (address, kind) => missing.set(address, kind));
  const visit = ({ picture, style, children }: ServedElement): void => {
    if (picture) pictureAt(picture.reference, page.base, files);
    withFiles(style, page.base, files);
    for (const child of children) if (typeof child !== 'string') visit(child);
  };
  visit(page.root);
  sheetsOf(page, files);
  return [...missing];
}

function fileOf({ address, page, trouble }: Answer, isSheet: boolean, { hasDoctype }: ServedPage): PageFile {
  if (trouble === 'too-large') return { problem: 'tooLarge' };
  if (page === undefined) return { problem: trouble === 'outside' || trouble === 'no-name' ? 'outside' : 'failed' };
  if (page.status >= 300) return { problem: page.status };
  // A body has one character for each byte.
  if (page.body.length > MOST_FILE_BYTES) return { problem: 'tooLarge' };
  const type = /^[\w.+-]+\/[\w.+-]+/.exec(headerOf(page, 'content-type') ?? '')?.[0].toLowerCase();
  // Browsers tell the formats of pictures by their first bytes, except for SVG.
  if (!isSheet) return { picture: `data:${type?.startsWith('image/') ? type : 'image/png'};base64,${btoa(page.body)}` };
  if (hasDoctype && type !== undefined && type !== 'text/css') return { problem: 'notCss' };
  const bytes = Uint8Array.from(page.body, (byte) => byte.charCodeAt(0));
  return { sheet: { address, text: new TextDecoder().decode(bytes) } };
}
