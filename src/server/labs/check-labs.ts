/** `kube-orrery check --labs`. */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readPage } from '../../labs/block-rules.ts';
import type { Command } from '../../labs/commands.ts';
import { pageName } from '../../labs/page-name.ts';
import { filledIn } from '../../labs/placeholder-values.ts';
import { LAB_SCHEMA, readSettings } from '../../labs/read-settings.ts';
import {
  arrivalAt,
  commandsOf,
  filesOf,
  isPageSkipped,
  keyOfPage,
  type LabSettings,
  type LabTask,
  MAX_LAB_FILE_BYTES,
  MAX_SETTINGS_BYTES,
  NO_SETTINGS,
  placeholdersFor,
  setUpFor,
} from '../../labs/settings.ts';
import { fromUtf8 } from '../../model/text/utf8.ts';
import { removedIn } from '../../runs/schema/check.ts';
import { lineIn } from '../../runs/schema/read.ts';
import { bytesAt, type Finding, reportOf, textAt } from '../commands/files.ts';
import { type Downloader, OFFLINE } from './downloads.ts';
import { blocksInHtml } from './html-blocks.ts';
import { LabReader } from './lab-reader.ts';
import { codeBlocksInMarkdown } from './markdown-blocks.ts';
import { PagePlayer, SHORTCODE } from './page-player.ts';
import { type Page, PageVisit } from './page-visit.ts';
import type { Problem } from './problems.ts';
import { Report } from './report.ts';
import { isBuilt, MAX_PAGE_BYTES, nameOfPage, pageNamesIn, pagesAt } from './site-pages.ts';
import { counted, quote } from './wording.ts';

/** With a larger share of blocks that Hugo has yet to fill in, a check of the Markdown says nothing. */
const MOST_WITH_SHORTCODES = 0.2;
/** These shortcodes bring code that the Markdown does not have as a block. */
const CODE_SHORTCODE = /\{\{[<%] *(highlight|readfile|code\w*|include)\b/i;
const BUILD_FIRST = 'Build the site with `hugo`, and check the folder that it writes, usually public/.';

export interface LabArguments {
  readonly files: readonly string[];
  readonly settings?: string;
  readonly tell?: boolean;
  readonly strict?: boolean;
  readonly offline?: boolean;
  readonly download?: Downloader;
}

export const checkLabs = (asked: LabArguments): Promise<number> => new LabCheck(asked).run();

class LabCheck {
  readonly #asked: LabArguments;
  #settings = NO_SETTINGS;
  #source = { path: '', text: '' };
  #files: Record<string, string> = {};
  #isReadable = true;

  constructor(asked: LabArguments) {
    this.#asked = asked;
  }

  async run(): Promise<number> {
    const { files, settings, tell = false, strict } = this.#asked;
    const { root, firstRoot, paths, isWhole } = pagesAt(files, settings);
    const beside = [root, join(root, '../static'), firstRoot]
      .map((folder) => join(folder, 'lab.yaml'))
      .find(existsSync);
    this.#readSettings(settings ?? beside);
    const all = paths.flatMap((path) => this.#pageAt(path, root) ?? []);
    const pages = all.filter(
      ({ blocks, name }) => !isPageSkipped(this.#settings, name) || blocks.some(({ block }) => !block.isSkipped),
    );
    this.#refuseShortcodes(pages);
    if (!this.#isReadable) return 1;
    const report = new Report(this.#settings, root, this.#wordsOf(pages), tell);
    for (const { path } of all.filter((page) => !pages.includes(page)))
      report.tell(`${path}: left out, because the settings skip it`);
    const reader = await this.#begin(report, undefined);
    for (const page of pages) await this.#play(reader, report, page);
    const { played, unplayed } = report.counts;
    this.#findUnused(report, all, isWhole ? undefined : root);
    if (played > 0) await this.#checkCatchUps(report, root, pages);
    report.printCauses();
    if (played + unplayed > 0) report.printSummary(pages.length);
    if (played === 0)
      console.error(
        `These pages have no commands${unplayed > 0 ? ' that can be played' : ''}, so nothing was checked.`,
      );
    return played === 0 || report.has('failure') || (strict && report.has('warning')) ? 1 : 0;
  }

  #refuse(path: string, finding: Finding): undefined {
    console.error(reportOf(path, finding));
    this.#isReadable = false;
  }

  #addInSettings(report: Report, field: string, level: Problem['level'], what: string): void {
    const { path, text } = this.#source;
    report.causes.add({ path, line: lineIn(text, field), level, what });
  }

  #readSettings(path: string | undefined): void {
    if (path === undefined) return;
    const text = textAt(path, MAX_SETTINGS_BYTES);
    if (typeof text !== 'string') {
      this.#refuse(path, text);
      return;
    }
    this.#source = { path, text };
    const read = readSettings(text);
    for (const { line, what } of 'mistakes' in read ? read.mistakes : []) this.#refuse(path, { line, what });
    this.#settings = 'value' in read ? read.value : NO_SETTINGS;
    for (const [field, what] of removedIn(this.#settings, LAB_SCHEMA))
      console.error(reportOf(path, { line: lineIn(text, field), level: 'note', what }));
    for (const file of filesOf(this.#settings)) {
      const bytes = bytesAt(join(dirname(path), file), MAX_LAB_FILE_BYTES);
      if ('what' in bytes) this.#refuse(path, { line: lineIn(text, 'files'), what: `${file}: ${bytes.what}` });
      else this.#files[file] = fromUtf8(bytes);
    }
  }

  #pageAt(path: string, root: string): Page | undefined {
    const text = textAt(path, MAX_PAGE_BYTES);
    if (typeof text !== 'string') return this.#refuse(path, text);
    const name = nameOfPage(root, path);
    const blocks = isBuilt(path) ? blocksInHtml(text) : codeBlocksInMarkdown(text, path.endsWith('.mdx'));
    return { path, name, text, blocks: readPage(blocks, this.#settings, name) };
  }

  #refuseShortcodes(pages: readonly Page[]): void {
    const blocks = pages.flatMap(({ path, blocks }) =>
      blocks.flatMap(({ block, reading }) => (/^(output|skipped)$/.test(reading.is) ? [] : { path, ...block })),
    );
    const unfinished = blocks.filter(({ text }) => SHORTCODE.test(text));
    const [first] = unfinished;
    if (first === undefined || unfinished.length <= blocks.length * MOST_WITH_SHORTCODES) return;
    const what = `Hugo's shortcodes stand in ${unfinished.length} of ${counted(blocks.length, 'block')}, so readers get other commands than the Markdown has. ${BUILD_FIRST}`;
    this.#refuse(first.path, { line: first.line, what });
  }

  /** The words of the workshop's commands and files, without those that only its sample output has. */
  #wordsOf(pages: readonly Page[]): Set<string> {
    const texts = pages.flatMap(({ blocks }) =>
      blocks.flatMap(({ reading }) =>
        reading.is === 'commands' ? reading.commands.map(({ text }) => text) : 'text' in reading ? reading.text : [],
      ),
    );
    return new Set([...texts, ...Object.values(this.#files)].flatMap((text) => text.match(/\w[\w.-]*/g) ?? []));
  }

  /** A reader who begins at a page of the settings, or before all of them. */
  async #begin(report: Report, key: string | undefined): Promise<LabReader> {
    const settings: LabSettings = key === undefined ? { ...this.#settings, pages: {} } : this.#settings;
    const { offline, download } = this.#asked;
    const reader = new LabReader(settings, this.#files, offline ? async () => OFFLINE : download);
    const commands = setUpFor(settings, pageName(key ?? ''));
    if (commands.length > 0) report.tell(`${this.#source.path}: the set-up`);
    await this.#type(reader, report, commands, key === undefined ? 'setup' : `pages[${key}]`, ' in the set-up');
    reader.keepFiles();
    reader.readOn();
    return reader;
  }

  /** Types commands that the settings have in a field. */
  async #type(
    reader: LabReader,
    report: Report,
    commands: readonly Command[],
    field: string,
    when = '',
  ): Promise<void> {
    for (const given of commands) {
      const { command } = filledIn(given, this.#settings.placeholders ?? {}, reader.podsNow());
      const outcome = await reader.do({ ...command, isComplete: true });
      const what = outcome.ending === 'hangs' ? `does not end${when}.` : `fails${when}: ${outcome.error}`;
      if ('beside' in command) report.tell(`  The page begins in ${reader.directory}.`);
      else report.tellOf(command.text, { outcome, isCompared: false });
      if (/^(failed|hangs)$/.test(outcome.ending))
        this.#addInSettings(report, field, 'failure', `${quote(command.text)} ${what}`);
    }
  }

  async #play(reader: LabReader, report: Report, page: Page): Promise<void> {
    const { path, name, text, blocks } = page;
    await reader.turnPage();
    const key = keyOfPage(this.#settings, name) ?? '';
    const tasks = this.#settings.pages?.[key]?.tasks ?? [];
    const hidden = isBuilt(path) ? -1 : text.split('\n').findIndex((line) => CODE_SHORTCODE.test(line));
    const what = `A Hugo shortcode brings code here that the check cannot see. ${BUILD_FIRST}`;
    if (hidden >= 0) report.causes.add({ path, line: hidden + 1, level: 'note', what, key: 'code shortcode' });
    report.tell(`${path}: the page "${name}", with ${counted(blocks.length, 'block')}`);
    await this.#type(reader, report, arrivalAt(this.#settings, name), `pages[${key}]`);
    const fieldOf = (task: LabTask): string => `pages[${key}][tasks][${tasks.indexOf(task)}]`;
    let open = tasks.filter(({ until }) => !reader.holds(until));
    for (const task of tasks.filter((one) => !open.includes(one)))
      this.#addInSettings(report, fieldOf(task), 'warning', 'This task is done before the reader has begun its page.');
    const player = new PagePlayer(new PageVisit(reader, report, page, placeholdersFor(this.#settings, name)));
    for (const at of blocks.keys()) if (await player.play(at)) open = open.filter(({ until }) => !reader.holds(until));
    for (const task of open) await this.#solve(reader, report, task, fieldOf(task));
  }

  async #solve(reader: LabReader, report: Report, { solution, until }: LabTask, field: string): Promise<void> {
    await this.#type(reader, report, commandsOf(solution ?? []), `${field}[solution]`);
    if (solution === undefined)
      this.#addInSettings(
        report,
        field,
        'note',
        'The page does not do this task, and it has no solution, so it was not tried.',
      );
    else if (reader.waitFor(until)) reader.readOn();
    else this.#addInSettings(report, `${field}[until]`, 'failure', 'This does not hold after the solution.');
  }

  /** A page or a rule that the settings name in vain is probably misspelt. `partOf` is the site's root, if only some of its pages are checked. */
  #findUnused(report: Report, pages: readonly Page[], partOf?: string): void {
    const settings = this.#settings;
    const used = new Set(pages.flatMap(({ blocks }) => blocks.flatMap(({ rules }) => rules)));
    const findRules = (field: string, rules: LabSettings['blocks'] = []): void => {
      for (const [i, rule] of rules.entries())
        if (!used.has(rule))
          this.#addInSettings(report, `${field}[blocks][${i}]`, 'warning', 'This rule selects no block.');
    };
    if (partOf === undefined) findRules('', settings.blocks);
    let others: string[] | undefined;
    for (const [key, { skip, blocks }] of Object.entries(settings.pages ?? {})) {
      const isIt = (name: string): boolean =>
        keyOfPage(settings, name) === key || (skip === true && `/${name}`.includes(`/${pageName(key)}/`));
      if (pages.some(({ name }) => isIt(name))) {
        findRules(`pages[${key}]`, blocks);
        continue;
      }
      others ??= partOf === undefined ? [] : pageNamesIn(partOf);
      if (!others.some(isIt))
        this.#addInSettings(report, `pages[${key}]`, 'warning', `None of the pages that were checked is "${key}".`);
    }
  }

  /** A reader who begins at a page with a `catchUp` has to get through it as well as one who has done all pages. */
  async #checkCatchUps(report: Report, root: string, pages: readonly Page[]): Promise<void> {
    const placeOf = ({ path, line }: Problem): string => `${path}:${line}`;
    const known = new Set(
      report.causes.all.flatMap((one) => [one.problem, ...one.repeats, ...one.consequences]).map(placeOf),
    );
    for (const [key, { catchUp }] of Object.entries(this.#settings.pages ?? {})) {
      const page = pages.find(({ name }) => keyOfPage(this.#settings, name) === key);
      if (page === undefined || catchUp === undefined) continue;
      const own = new Report(this.#settings, root, this.#wordsOf(pages), false);
      await this.#play(await this.#begin(own, key), own, page);
      const further = own.causes.all.filter(({ problem }) => problem.level !== 'note' && !known.has(placeOf(problem)));
      report.causes.all.push(...further);
      if (further.length > 0)
        this.#addInSettings(report, `pages[${key}]`, 'note', 'That happens to a reader who begins at this page.');
    }
  }
}
