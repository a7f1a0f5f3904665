/** `kube-orrery figures`: does for a site that is already built what the plugins do while it is built. */

import { copyFileSync, existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { forSlide } from '../../model/figures/size.ts';
import { encodingOf } from '../../model/text/decode-text.ts';
import { buildFigure, loadFigures } from '../figures/build.ts';
import { cacheIn } from '../figures/cache.ts';
import { attributeText, escaped, htmlOf } from '../figures/element.ts';
import { figuresIn, MARKDOWN_NAME } from '../figures/findings.ts';
import { type HtmlBlock, readPage } from '../figures/html.ts';
import { saveRecordings } from '../figures/recordings.ts';
import { siteFile } from '../figures/site-files.ts';
import { copySite } from './copy.ts';
import { reportOf, textIn } from './files.ts';
import { type LimitArguments, Progress } from './progress.ts';
import { filesIn } from './site-folders.ts';

export interface FiguresArguments extends LimitArguments {
  readonly files: readonly string[];
  /** The folder of the Markdown that the site was built from. */
  readonly source?: string;
  readonly script?: string;
  readonly lean?: boolean;
}

const OWN_FOLDER = 'orrery';

/** Where the author wrote a block, by its text. */
type Sources = ReadonlyMap<string, readonly { readonly path: string; readonly line: number }[]>;

function sourcesIn(folder: string | undefined, report: (line: string) => void): Sources {
  const sources = new Map<string, { path: string; line: number }[]>();
  for (const path of folder === undefined ? [] : filesIn(folder, MARKDOWN_NAME))
    for (const { line, text } of figuresIn(path, textWithFigures(path, report)) ?? [])
      sources.set(text.trim(), [...(sources.get(text.trim()) ?? []), { path, line }]);
  return sources;
}

/** The text of a file that may have figures. One in another encoding is reported if it has any, and else passed over. */
function textWithFigures(path: string, report: (line: string) => void): string {
  const bytes = readFileSync(path);
  const ascii = bytes.toString('latin1').replaceAll('\0', '');
  if (!ascii.includes('orrery')) return '';
  const text = textIn(bytes);
  if (typeof text === 'string') return text;
  if (figuresIn(path, ascii)?.length || readPage(ascii).hasElement) report(reportOf(path, text));
  return '';
}

/** Writes a page in the encoding that it had, with its byte order mark. */
function rewrite(path: string, page: string): void {
  const before = readFileSync(path);
  const encoding = encodingOf(before);
  const text = (before[0] ?? 0) >= 0xef ? `\ufeff${page}` : page;
  const bytes = Buffer.from(text, encoding === 'utf-8' ? 'utf8' : 'utf16le');
  writeFileSync(path, encoding === 'utf-16be' ? bytes.swap16() : bytes);
}

/** Copies a page to a name that is still free, and says where. */
function keepOriginal(path: string): void {
  let copy = `${path}.orig`;
  for (let number = 2; existsSync(copy); number++) copy = `${path}.${number}.orig`;
  copyFileSync(path, copy);
  console.log(`${path} was written by hand, so its original is kept as ${copy}.`);
}

/** A page that is all ASCII may declare any encoding, or none. */
const inAscii = (html: string): string => html.replace(/\P{ASCII}/gu, (sign) => `&#${sign.codePointAt(0)};`);

export async function run({ files: [site = ''], source, script, lean, ...limits }: FiguresArguments): Promise<number> {
  const missing = [site, source].find(
    (one) => one !== undefined && !statSync(one, { throwIfNoEntry: false })?.isDirectory(),
  );
  if (missing !== undefined) {
    console.error(`There is no folder ${missing}. Build the site first, and name the folder that it is built into.`);
    return 1;
  }
  await loadFigures();
  const reports = new Set<string>();
  const report = (line: string): void => void reports.add(line);
  const sources = sourcesIn(source, report);
  const progress = new Progress(limits);
  const pages = new Map<string, string>();
  const scripts: Record<string, string> = {};
  let count = 0;
  let needsCopy = false;
  let addsScript = false;
  const others: string[] = [];
  const handWritten: string[] = [];
  const addressFrom = (path: string): string =>
    script ?? relative(dirname(path), join(site, OWN_FOLDER, 'kube-orrery.js')).replaceAll(sep, '/');
  for (const path of filesIn(site, /\.html?$/i)) {
    const html = textWithFigures(path, report);
    const { blocks, hasScript, hasElement } = readPage(html);
    const usesCopy = script === undefined && (!hasScript || html.includes(`${OWN_FOLDER}/kube-orrery.js`));
    const context = { path, site, source, sources, progress, scripts: usesCopy ? scripts : undefined };
    let page = html;
    for (const block of blocks.toReversed()) {
      const element = elementFor(block, context, report);
      page = page.slice(0, block.from) + inAscii(element) + page.slice(block.to);
    }
    count += blocks.length;
    // A generator makes code blocks, and can make them again. An element may exist nowhere else.
    if (source === undefined && blocks.some(({ from, to }) => /^<kube-orrery\b/i.test(html.slice(from, to))))
      handWritten.push(path);
    if (blocks.length === 0 && !hasElement) {
      if (!hasScript) others.push(path);
      continue;
    }
    needsCopy ||= usesCopy;
    addsScript ||= !hasScript;
    pages.set(path, hasScript ? page : withScript(page, addressFrom(path)));
  }
  progress.clear();
  const problem =
    reports.size === 0 && needsCopy ? copySite(join(site, OWN_FOLDER), lean ? site : undefined) : undefined;
  for (const line of [...[...reports].sort(new Intl.Collator('en', { numeric: true }).compare), problem])
    if (line) console.error(line);
  if (reports.size > 0 || problem) return 1;
  saveRecordings(join(site, OWN_FOLDER), scripts);
  handWritten.forEach(keepOriginal);
  for (const [path, page] of pages) rewrite(path, page);
  // With instant navigation, only the scripts of the page at which the reader has entered the site are run.
  if (addsScript) for (const path of others) addScriptToHead(path, addressFrom(path));
  console.log(`${site}: ${count === 1 ? '1 figure' : `${count} figures`} checked and drawn.`);
  if (count === 0 && pages.size === 0)
    console.log(
      'No page has an orrery block. MkDocs needs a custom fence for it: see manual/authors/publishing.html on Orrery’s site.',
    );
  return 0;
}

interface Page {
  readonly path: string;
  readonly site: string;
  readonly source: string | undefined;
  readonly sources: Sources;
  readonly progress: Progress;
  /** Collects the recordings, if the page loads the copy of Orrery that this command makes. */
  readonly scripts: Record<string, string> | undefined;
}

function elementFor(
  block: HtmlBlock,
  { path, site, source, sources, progress, scripts }: Page,
  report: (line: string) => void,
): string {
  const folder = dirname(resolve(path));
  // MkDocs and Hugo publish `guides/updating.md` as `guides/updating/index.html`, one folder below its files.
  let place = { root: resolve(site), folders: [folder, ...(basename(path) === 'index.html' ? [dirname(folder)] : [])] };
  let { text, line } = block;
  let file = path;
  const written = sources.get(text.trim()) ?? [];
  const name = basename(path) === 'index.html' ? basename(folder) : basename(path).replace(/\.\w+$/, '');
  const [first, ...others] = written.filter((one) => written.length === 1 || one.path.split(/[\\/.]/).includes(name));
  if (block.file !== undefined) {
    const found = siteFile(block.file, place);
    if ('what' in found) {
      report(reportOf(path, { line, what: found.what }));
      return '';
    }
    [text, line, file, place] = [
      found.text,
      1,
      relative('.', found.at),
      { ...place, folders: [dirname(resolve(folder, block.file))] },
    ];
  } else if (first !== undefined && source !== undefined && others.every((one) => one.path === first.path))
    [line, file, place] = [first.line, first.path, { root: resolve(source), folders: [dirname(resolve(first.path))] }];
  const outcome = buildFigure(
    block.isOnSlide ? forSlide(text) : text,
    place,
    progress.quietAllowanceFor(`Drawing the figure at ${file}:${line}`),
    cacheIn('.'),
  );
  if ('built' in outcome) {
    for (const warning of outcome.remarks.filter(({ level }) => level === 'warning')) {
      progress.clear();
      console.warn(reportOf(file, { ...warning, line: line + warning.line - 1 }));
    }
    if (scripts) Object.assign(scripts, outcome.recordings().scripts);
    const steps = block.isOnSlide ? outcome.recordings().steps : undefined;
    const built = { ...outcome.built, recorded: scripts && outcome.recordings().id, steps };
    return htmlOf(built, block.attributes.map((one) => attributeText(one.name, one.value)).join(''));
  }
  for (const mistake of outcome.mistakes) report(reportOf(file, { ...mistake, line: line + mistake.line - 1 }));
  return '';
}

/** At the end of the head, or before the first figure of a page that has none. */
function withScript(page: string, address: string): string {
  const at = page.search(/<\/head\s*>|<kube-orrery\b/i);
  return `${page.slice(0, at)}<script defer src="${escaped(address)}"></script>${page.slice(at)}`;
}

/** A file without a head is no page that a reader begins at. */
function addScriptToHead(path: string, address: string): void {
  const page = textIn(readFileSync(path));
  if (typeof page === 'string' && /<\/head\s*>/i.test(page)) rewrite(path, withScript(page, address));
}
