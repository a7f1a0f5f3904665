/** What a lean copy of Orrery leaves out: whatever the pages of the site neither load nor link to. */

import { posix } from 'node:path';
import { languageOfFile } from '../../loading/translated-files.ts';
import { RECORDINGS_FOLDER } from '../../model/figures/recordings.ts';
import { LANGUAGES } from '../../words/languages.ts';
import { LACKS_META } from '../../words/site-pages.ts';

interface Part {
  /** Paths in Orrery's folder. */
  readonly files: RegExp;
  isUsedIn(text: string): boolean;
}

/** Whatever is in none of these is always copied: figures, and the main page and Learn, to which figures link. */
const PARTS: Readonly<Record<string, Part>> = {
  embed: {
    files: /^embed[.-]|^lab[.-]|^assets\/([^/]*embed[^/]*|(style|fonts)-[^/]*\.css)$|^languages\/\w+-(lab|embed)\.js$/,
    isUsedIn: (text) => /\bembed\.html|\blab\.js|createElement\(.kube-orrery/.test(text) || hasEmbedElement(text),
  },
  'single-file': { files: /^orrery\.html$/, isUsedIn: (text) => /(?<!shortcodes\/)\borrery\.html/.test(text) },
  previews: { files: /^previews\//, isUsedIn: (text) => /\bpreviews\/\w+\.png/.test(text) },
  // They are for search engines. Orrery's own links name the language in their query.
  'translated-pages': { files: /^learn\/[a-z]{2}\//, isUsedIn: (text) => /\blearn\/[a-z]{2}\//.test(text) },
  schema: { files: /\.schema\.json$/, isUsedIn: (text) => /\blesson\.schema\.json/.test(text) },
};

const MANUAL_FILES = new RegExp(`^manual/|^figures/(index\\.html|gallery\\.css|playground\\.js|${RECORDINGS_FOLDER}/)`);
/** The entries of a static page's menu, and the tags that name its translations. */
const LINKS = /<(?:a|link rel="alternate"[^>]*) href="([^"]*)"(?:\/>|>[^<]*<\/a>)/g;
const TRANSLATIONS = Object.keys(LANGUAGES).filter((code) => code !== 'en');

/** An element that is no figure: it names a scenario, a lesson or a run, has a lesson inside, or has nothing. */
function hasEmbedElement(text: string): boolean {
  return [...text.matchAll(/<kube-orrery\b((?:"[^"]*"|'[^']*'|[^>"'])*)>([^<]*)/g)].some(
    ([, attributes = '', inside = '']) =>
      !/\s(data-)?figure=/.test(attributes) &&
      (/\b(scenario|lesson|run)\b/.test(attributes) || !/^\s*[a-z]+:/m.test(inside) || /^\s*stops:/m.test(inside)),
  );
}

export class LeanCopy {
  /** The names of parts, and the codes of languages. */
  readonly #lacking = new Set(['manual', ...Object.keys(PARTS), ...TRANSLATIONS]);
  /** A link to the manual or the gallery, which in turn link to everything. */
  readonly #toManual: RegExp;

  /** `name` is that of the copy's folder, by which the site's pages link to it. */
  constructor(name: string) {
    this.#toManual = new RegExp(`${name.replace(/\W/g, '\\$&')}/(manual\\b|figures/(index\\.html)?(?![\\w.-]))`);
  }

  /** Notes what a file of the site uses. It may be a page, its source, a template, or the site's configuration. */
  read(text: string): void {
    if (this.#toManual.test(text)) this.#lacking.clear();
    for (const [name, { isUsedIn }] of Object.entries(PARTS)) if (isUsedIn(text)) this.#lacking.delete(name);
    for (const code of TRANSLATIONS)
      if (
        new RegExp(
          `\\b(lang(uage)?(Code)?|(default)?[lL]ocales?)["']?\\s*[=:]\\s*(\\[[^\\]]*)?(["']|&#?\\w+;)?\\b(${code}|${code.toUpperCase()})(\\b|_)|learn/${code}/`,
        ).test(text)
      )
        this.#lacking.delete(code);
  }

  has(path: string): boolean {
    const lacks = (name: string | undefined): boolean => name !== undefined && this.#lacking.has(name);
    if (lacks(languageOfFile(path)) || (lacks('manual') && MANUAL_FILES.test(path))) return false;
    return !Object.entries(PARTS).some(([name, { files }]) => lacks(name) && files.test(path));
  }

  /** A page then offers nothing that the copy lacks, and the service worker asks for none of it. */
  adapted(path: string, bytes: Buffer): Buffer | string {
    if (this.#lacking.size === 0) return bytes;
    if (path === 'offline.js')
      return String(bytes).replace(/(?<="files":)\[.*?\]/, (list) =>
        JSON.stringify((JSON.parse(list) as string[]).filter((file) => this.has(file))),
      );
    if (!path.endsWith('.html') || path === 'orrery.html') return bytes;
    return String(bytes)
      .replace(LINKS, (link, address: string) => (this.#leadsNowhere(path, address) ? '' : link))
      .replace('</head>', `<meta name="${LACKS_META}" content="${[...this.#lacking].join(' ')}">$&`);
  }

  #leadsNowhere(page: string, address: string): boolean {
    return !/^\w+:/.test(address) && !this.has(posix.join(posix.dirname(page), address));
  }
}
