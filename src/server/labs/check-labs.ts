/** `kube-orrery check --labs`. */
import { existsSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { type Offer, offersFor, type Step, stepsToUse } from '../../labs/offers.ts';
import { pageName } from '../../labs/page-name.ts';
import { hasPlaceholder } from '../../labs/placeholders.ts';
import { readSettings } from '../../labs/read-settings.ts';
import {
  arrivalAt,
  commandsOf,
  filesOf,
  keyOfPage,
  type LabSettings,
  type LabTask,
  MAX_LAB_FILE_BYTES,
  MAX_SETTINGS_BYTES,
  NO_SETTINGS,
  setUpFor,
} from '../../labs/settings.ts';
import { fromUtf8 } from '../../model/text/utf8.ts';
import { lineIn } from '../../runs/schema/read.ts';
import { bytesAt, type Finding, reportOf, textAt } from '../commands/files.ts';
import { blocksInHtml } from './html-blocks.ts';
import { type Download, LabReader } from './lab-reader.ts';
import { codeBlocksInMarkdown, type PlacedBlock } from './markdown-blocks.ts';
import { isBuilt, MAX_PAGE_BYTES, pagesAt } from './site-pages.ts';

const LONGEST_QUOTE = 80;

export interface LabArguments {
  readonly files: readonly string[];
  readonly settings?: string;
  readonly download?: (url: string) => Promise<Download>;
}

interface Page {
  readonly path: string;
  readonly name: string;
  readonly blocks: readonly PlacedBlock[];
}

function quote({ text }: Step): string {
  const [first = '', ...more] = text.split('\n');
  const short = first.replace(/\s*\\$/, '').slice(0, LONGEST_QUOTE);
  return `\`${short}${more.length > 0 || first.length > LONGEST_QUOTE ? ' …' : ''}\``;
}

const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

/** What the block's main button does. A file that has no name and cannot be applied is left to the reader. */
function stepsOf(offer: Offer | undefined): readonly Step[] {
  if (offer?.is === 'commands') return offer.commands;
  if (offer?.is !== 'file') return [];
  if (offer.use !== undefined && !offer.isUsedLater) return stepsToUse(offer);
  return offer.name === undefined ? [] : [{ path: offer.name, text: offer.text }];
}

export const checkLabs = (asked: LabArguments): Promise<number> => new LabCheck(asked).run();

class LabCheck {
  readonly #asked: LabArguments;
  #settings = NO_SETTINGS;
  #source = { path: '', text: '' };
  #files: Record<string, string> = {};
  #mistakes = 0;
  readonly #reported = new Set<string>();
  readonly #commands = { played: 0, failed: 0, left: 0 };

  constructor(asked: LabArguments) {
    this.#asked = asked;
  }

  async run(): Promise<number> {
    const { root, paths, isWhole } = pagesAt(this.#asked.files);
    const beside = [root, join(root, '../static')].map((folder) => join(folder, 'lab.yaml')).find(existsSync);
    this.#readSettings(this.#asked.settings ?? beside);
    const pages = paths.flatMap((path) => this.#pageAt(path, root) ?? []);
    if (this.#mistakes > 0) return 1;
    const reader = await this.#begin(undefined);
    for (const page of pages) await this.#play(reader, page);
    const { played, failed, left } = this.#commands;
    if (played === 0) {
      console.error('These pages have no commands, so nothing was checked.');
      return 1;
    }
    await this.#checkCatchUps(pages, isWhole);
    const rest = left === 0 ? '' : ` ${counted(left, 'further command')} had a placeholder, and could not be played.`;
    console.log(
      `${played - failed} of ${counted(played, 'command')} in ${counted(pages.length, 'page')} worked as expected.${rest}`,
    );
    if (this.#mistakes > failed) console.error(`The lab has ${counted(this.#mistakes - failed, 'other mistake')}.`);
    return this.#mistakes === 0 ? 0 : 1;
  }

  #report(path: string, finding: Finding): void {
    const line = reportOf(path, finding);
    // Each reader who catches up repeats the set-up.
    if (this.#reported.has(line)) return;
    this.#reported.add(line);
    console[finding.level === 'note' ? 'log' : 'error'](line);
    if (finding.level === undefined) this.#mistakes++;
  }

  #reportInSettings(field: string, what: string, level?: Finding['level']): void {
    this.#report(this.#source.path, { line: lineIn(this.#source.text, field), what, level });
  }

  #readSettings(path: string | undefined): void {
    if (path === undefined) return;
    const text = textAt(path, MAX_SETTINGS_BYTES);
    if (typeof text !== 'string') {
      this.#report(path, text);
      return;
    }
    this.#source = { path, text };
    const read = readSettings(text);
    for (const { line, what } of 'mistakes' in read ? read.mistakes : []) this.#report(path, { line, what });
    this.#settings = 'value' in read ? read.value : NO_SETTINGS;
    for (const file of filesOf(this.#settings)) {
      const bytes = bytesAt(join(dirname(path), file), MAX_LAB_FILE_BYTES);
      if ('what' in bytes) this.#reportInSettings('files', `${file}: ${bytes.what}`);
      else this.#files[file] = fromUtf8(bytes);
    }
  }

  #pageAt(path: string, root: string): Page | undefined {
    const text = textAt(path, MAX_PAGE_BYTES);
    if (typeof text !== 'string') return void this.#report(path, text);
    const name = pageName(relative(root, path).replaceAll(sep, '/'));
    return { path, name, blocks: isBuilt(path) ? blocksInHtml(text) : codeBlocksInMarkdown(text) };
  }

  /** A reader who begins at a page of the settings, or before all of them. */
  async #begin(key: string | undefined): Promise<LabReader> {
    const settings: LabSettings = key === undefined ? { ...this.#settings, pages: {} } : this.#settings;
    const reader = new LabReader(settings, this.#files, this.#asked.download);
    for (const command of setUpFor(settings, pageName(key ?? ''))) {
      const error = await reader.do(command);
      const field = key === undefined ? 'setup' : `pages[${key}]`;
      if (error !== undefined) this.#reportInSettings(field, `${quote(command)} fails in the set-up: ${error}`);
    }
    reader.readOn();
    return reader;
  }

  async #play(reader: LabReader, page: Page): Promise<void> {
    await reader.turnPage();
    const key = keyOfPage(this.#settings, page.name) ?? '';
    for (const command of arrivalAt(this.#settings, page.name)) {
      const error = await reader.do(command);
      if (error !== undefined) this.#reportInSettings(`pages[${key}]`, `${quote(command)} fails: ${error}`);
    }
    const tasks = this.#settings.pages?.[key]?.tasks ?? [];
    const fieldOf = (task: LabTask): string => `pages[${key}][tasks][${tasks.indexOf(task)}]`;
    let open = tasks.filter(({ until }) => !reader.holds(until));
    for (const task of tasks.filter((one) => !open.includes(one)))
      this.#reportInSettings(fieldOf(task), 'This task is done before the reader has begun its page.', 'warning');
    const offers = offersFor(page.blocks);
    for (const [i, block] of page.blocks.entries()) {
      const steps = stepsOf(offers[i]);
      if (steps.length === 0) continue;
      await this.#playBlock(reader, page.path, block, steps);
      const next = offers.slice(i + 1).find((offer) => offer !== undefined);
      const edited = next?.is === 'file' && next.name !== undefined ? undefined : reader.closeEditor();
      if (edited !== undefined)
        this.#report(page.path, {
          line: block.line,
          what: 'This opens an editor, which was closed without a change.',
          level: 'note',
        });
      reader.readOn();
      open = open.filter(({ until }) => !reader.holds(until));
    }
    for (const task of open) await this.#solve(reader, task, fieldOf(task));
  }

  async #playBlock(reader: LabReader, path: string, block: PlacedBlock, steps: readonly Step[]): Promise<void> {
    let hasFailed = false;
    for (const step of steps) {
      const isCommand = 'line' in step;
      const line = block.line + (isCommand ? step.line : 0);
      if (isCommand && hasPlaceholder(step.text)) {
        this.#commands.left++;
        this.#report(path, { line, what: `${quote(step)} has a placeholder, and was left out.`, level: 'note' });
        continue;
      }
      const error = await reader.do(step);
      if (isCommand) this.#commands.played++;
      hasFailed ||= error !== undefined;
      if (error === undefined || block.mayFail) continue;
      if (isCommand) this.#commands.failed++;
      const isFile = steps.some((one) => 'path' in one);
      this.#report(path, { line, what: `${isFile ? 'Using this file' : quote(step)} fails: ${error}` });
    }
    if (block.mayFail && !hasFailed)
      this.#report(path, { line: block.line, what: 'This block is marked lab-fails, but none of its commands fails.' });
  }

  async #solve(reader: LabReader, { solution, until }: LabTask, field: string): Promise<void> {
    for (const command of commandsOf(solution ?? [])) {
      const error = await reader.do(command);
      if (error !== undefined) this.#reportInSettings(`${field}[solution]`, `${quote(command)} fails: ${error}`);
    }
    if (solution !== undefined && reader.waitFor(until)) reader.readOn();
    else if (solution !== undefined)
      this.#reportInSettings(`${field}[until]`, 'This does not hold after the solution.');
    else
      this.#reportInSettings(
        field,
        'The page does not do this task, and it has no solution, so it was not tried.',
        'note',
      );
  }

  /** A reader who begins at a page with a `catchUp` has to get through that page. */
  async #checkCatchUps(pages: readonly Page[], isWholeSite: boolean): Promise<void> {
    const counts = { ...this.#commands };
    for (const [key, { catchUp }] of Object.entries(this.#settings.pages ?? {})) {
      const page = pages.find(({ name }) => keyOfPage(this.#settings, name) === key);
      if (page === undefined && isWholeSite)
        this.#reportInSettings(`pages[${key}]`, `None of the pages that were checked is "${key}".`, 'warning');
      if (page === undefined || catchUp === undefined) continue;
      const reader = await this.#begin(key);
      // Whatever has failed in the page already would only be reported again.
      if (this.#mistakes > 0) continue;
      await this.#play(reader, page);
      if (this.#mistakes > 0)
        this.#reportInSettings(`pages[${key}]`, 'That happens to a reader who begins at this page.', 'note');
    }
    Object.assign(this.#commands, counts);
  }
}
