/** Which lab a page belongs to. One site has one lab, but several sites can share an origin. */

/** What a page shows of its site. */
export interface SiteClues {
  readonly page: URL;
  readonly script: URL;
  readonly sheets: readonly URL[];
  /** The author's options. */
  readonly root?: string;
  readonly settings?: string;
  readonly name?: string;
}

export interface LabIdentity {
  /** The folder from which pages are named. */
  readonly root: URL;
  /** Names the lab in the browser's storage. */
  readonly key: string;
  readonly settings: string | undefined;
}

/** Where each folder at the top is another project's site, or another user's. */
const PROJECT_HOSTS = /\.(github\.io|gitlab\.io|codeberg\.page)$/;
const HOME_FOLDER = /^\/~[^/]+\//;

/** `isStored` says whether the reader has begun the lab with a key. */
export function identityOf(clues: SiteClues, isStored: (key: string) => boolean): LabIdentity {
  const { page, script, sheets, name = '' } = clues;
  const keyOf = (folder: string): string => `orrery.lab ${folder} ${name}`;
  const sheet = sheets.find(({ origin }) => origin === page.origin);
  const near = new URL(clues.root?.replace(/\/?$/, '/') ?? commonFolder(page, sheet), page);
  const settings = clues.settings ? new URL(clues.settings, near) : undefined;
  const own = { root: near, key: keyOf(near.pathname), settings: settings?.href };
  // Up to 1.1.0, a lab was kept under the folder of its page's style sheet.
  if (clues.root !== undefined || isStored(own.key)) return own;
  if (settings && settings.origin !== page.origin) return own;
  // All pages of a site load the same settings and the same script, whatever their styles are.
  const shared = commonFolder(near, settings ?? script);
  const top = (PROJECT_HOSTS.test(page.hostname) ? /^\/[^/]+\// : HOME_FOLDER).exec(near.pathname)?.[0] ?? '/';
  const folder = shared.length > top.length ? shared : top;
  // Settings name the pages from the folder in which they were found.
  return { ...own, key: keyOf(folder), root: settings ? near : new URL(folder, page) };
}

function commonFolder(own: URL, other: URL | undefined): string {
  const folders = (other?.origin === own.origin ? other.pathname : '/').split('/').slice(0, -1);
  const names = own.pathname.split('/');
  const end = folders.findIndex((name, i) => name !== names[i]);
  return `${folders.slice(0, end < 0 ? undefined : end).join('/')}/`;
}
