/** What orrery.html holds: the build writes it (scripts/build/single-file.ts), and start.ts reads it. */

export const SINGLE_FILE = 'orrery.html';

/** The element with all files of the site, in the form of a data script's text. A binary file is a `data:` URL. */
export const FILES_ID = 'orrery-files';
export type Files = Readonly<Record<string, string>>;

/** The element with what somebody has added to the built file. */
export const ADDITIONS_ID = 'orrery-additions';

export interface Additions {
  /** The page at which the file opens, such as `learn/index.html?lesson=lesson.yaml`. */
  readonly start?: string;
  /** By their paths in the site. Pages can fetch them. */
  readonly files?: Files;
}

/** Modules import each other by this and their path, and an import map leads to their code. */
export const MODULE_PREFIX = 'orrery:';

/** The query parameter that names the page: `orrery.html?page=learn/etcd.html`. */
export const PAGE_PARAMETER = 'page';

/** The text of orrery.html with other additions. Throws if the text is not that file's. */
export function withAdditions(html: string, additions: Additions): string {
  const element = new RegExp(`(<script type="application/json" id="${ADDITIONS_ID}">)[^<]*`);
  if (!element.test(html)) throw new Error(`This is not ${SINGLE_FILE}.`);
  return html.replace(element, (_, tag) => tag + JSON.stringify(additions).replaceAll('<', '\\u003c'));
}

/** The text of an orrery.html that opens with a lesson. */
export const withLesson = (html: string, lesson: string): string =>
  withAdditions(html, { start: 'learn/index.html?lesson=lesson.yaml', files: { 'learn/lesson.yaml': lesson } });
