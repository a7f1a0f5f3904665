/** Checks a figure while its site is built, and draws its first frame. Call `loadFigures` first. */

import { createHash } from 'node:crypto';
import { dirname, relative, resolve } from 'node:path';
import { checkFigure, type Films, type Fit, filmsOf, stillOf } from '../../figures/index.ts';
import { isPlayable } from '../../model/figures/controls.ts';
import type { Figure, FigureMistake } from '../../model/figures/figure.ts';
import { languageNamedIn } from '../../model/figures/language.ts';
import { forSlide } from '../../model/figures/size.ts';
import type { Files } from '../../model/steps/steps.ts';
import { type Allowance, USUAL_LIMIT, WorkLimitError, withinLimit } from '../../model/work.ts';
import { languageFor } from '../../words/languages.ts';
import { reportOf } from '../commands/files.ts';
import { Progress, whyTooLarge } from '../commands/progress.ts';
import { lineOfBlock } from './blocks.ts';
import { type Cache, cached, cacheIn } from './cache.ts';
import { inLanguage, versionOfLanguage } from './in-language.ts';
import { type RecordedFigure, recordFigure, saveRecordings } from './recordings.ts';
import { readFigureAt, type SearchFolders, siteFile } from './site-files.ts';

export { loadFigures } from '../../figures/index.ts';

/** All that a page needs of a figure. */
export interface BuiltFigure {
  readonly text: string;
  readonly files: Files;
  readonly still: ReturnType<typeof stillOf>;
  /** The id of its recordings. */
  readonly recorded?: string;
  /** On a slide: how many a presenter goes through. */
  readonly steps?: number;
}

type Outcome =
  | { readonly built: BuiltFigure; readonly remarks: readonly FigureMistake[]; recordings(): RecordedFigure }
  | { readonly mistakes: readonly FigureMistake[] };

/** Generators compile a page more than once, and again whenever any of its text changes. */
const known = new Map<string, Outcome>();
const MOST_KNOWN = 500;

/** `paths` are the files that it depends on. */
export function buildFigure(
  text: string,
  place: SearchFolders,
  allowance: Allowance = { limit: USUAL_LIMIT },
  cache?: Cache,
): Outcome & { readonly paths: readonly string[] } {
  const read = readFigureAt(text, place);
  const { files, paths } = read;
  if ('mistakes' in read) return { mistakes: read.mistakes, paths };
  const lang = languageFor(languageNamedIn(text));
  const key = createHash('sha256')
    .update(JSON.stringify([text, files, allowance.limit, lang && versionOfLanguage(lang)]))
    .digest('hex');
  if (!known.has(key)) {
    if (known.size >= MOST_KNOWN) known.clear();
    const checked = cached(cache, key, () =>
      lang ? inLanguage(lang, 'check', text, files, allowance.limit) : checkedOf(read.figure, allowance),
    );
    let recorded: RecordedFigure | undefined;
    known.set(
      key,
      'mistakes' in checked
        ? checked
        : {
            built: { text, files, still: checked.still },
            remarks: checked.remarks,
            recordings: () =>
              (recorded ??= cached(cache, `${key}-films`, () =>
                lang
                  ? inLanguage(lang, 'record', text, files, checked.still)
                  : recordingsOf(read.figure, checked.still),
              )),
          },
    );
  }
  return { ...(known.get(key) as Outcome), paths };
}

/** Films are large, so only those of one figure are kept. */
let latest: { readonly figure: Figure; readonly films: Films } | undefined;

/** The still picture may need films, which are then saved without being recorded again. */
function latestFilmsOf(figure: Figure, fit: Fit | undefined): Films {
  if (latest?.figure !== figure) latest = { figure, films: filmsOf(figure, fit) };
  return latest.films;
}

export const recordingsOf = (figure: Figure, still: BuiltFigure['still']): RecordedFigure =>
  recordFigure(latestFilmsOf(figure, still), still.controls);

export type Checked =
  | { readonly still: BuiltFigure['still']; readonly remarks: readonly FigureMistake[] }
  | { readonly mistakes: readonly FigureMistake[] };

/** For controls, which are tried in several orders, for the architecture's demos, and for the users that a map gets without asking for them. */
const HIGHER_LIMIT = 3 * USUAL_LIMIT;

export function checkedOf(figure: Figure, allowance: Allowance): Checked {
  const needsMore =
    isPlayable(figure) || figure.parts !== undefined || (figure.layers !== undefined && figure.users === undefined);
  const limit = needsMore && allowance.limit === USUAL_LIMIT ? HIGHER_LIMIT : allowance.limit;
  try {
    return withinLimit({ ...allowance, limit }, () => {
      const { mistakes, remarks, fit } = checkFigure(figure);
      if (mistakes.length > 0) return { mistakes };
      return { still: stillOf(figure, fit, latestFilmsOf(figure, fit)), remarks };
    });
  } catch (error) {
    if (!(error instanceof WorkLimitError)) throw error;
    return { mistakes: [{ line: 1, what: whyTooLarge(error) }] };
  }
}

/** Its message has one line for each mistake, as `FILE:LINE: what to change`. */
export class FigureError extends Error {
  override name = 'FigureError';
  readonly file: string;
  /** Of the first mistake. */
  readonly line: number;

  constructor(file: string, mistakes: readonly FigureMistake[]) {
    super(mistakes.map((mistake) => reportOf(relative(process.cwd(), file), mistake)).join('\n'));
    this.file = file;
    this.line = mistakes[0]?.line ?? 1;
    // The author's mistake is not in this code.
    this.stack = `${this.name}: ${this.message}`;
  }
}

export interface PageBlock {
  readonly text: string;
  /** The Markdown file, if the generator says which it is. */
  readonly page: string | undefined;
  /** Of the block's text, as the generator counts. */
  readonly line: number;
  readonly root: string | undefined;
  /** The site's copy of Orrery, which gets the figure's recordings. */
  readonly folder?: string;
  readonly cache?: string;
  readonly isOnSlide?: boolean;
}

const progress = new Progress();
const warned = new Set<string>();

/** For the plugins. Prints each warning once, and throws a `FigureError`. */
export function buildBlock({ text, page, line, root = '.', folder, cache, isOnSlide }: PageBlock): {
  readonly built: BuiltFigure;
  readonly paths: readonly string[];
} {
  const file = resolve(root, page ? resolve(page) : 'page.md');
  const place = { folders: [dirname(file)], root: resolve(root) };
  const source = siteFile(relative(dirname(file), file), place);
  const first = 'text' in source ? lineOfBlock(source.text, text, line) : line;
  const inPage = (found: FigureMistake): FigureMistake => ({ ...found, line: first + found.line - 1 });
  const name = relative(process.cwd(), file);
  const allowance = progress.quietAllowanceFor(`Drawing the figure at ${name}:${first}`);
  const outcome = buildFigure(isOnSlide ? forSlide(text) : text, place, allowance, cacheIn(place.root, cache));
  const recordings = 'built' in outcome && folder !== undefined ? outcome.recordings() : undefined;
  if (process.stderr.isTTY) progress.clear();
  if ('mistakes' in outcome) throw new FigureError(file, outcome.mistakes.map(inPage));
  for (const warning of outcome.remarks.filter(({ level }) => level === 'warning')) {
    const report = reportOf(name, inPage(warning));
    if (!warned.has(report)) console.warn(report);
    warned.add(report);
  }
  if (recordings) saveRecordings(resolve(root, folder ?? ''), recordings.scripts);
  const steps = isOnSlide ? outcome.recordings().steps : undefined;
  return { built: { ...outcome.built, recorded: recordings?.id, steps }, paths: outcome.paths };
}
