/** The one menu that holds all that leaves the page. */

import { toPayload } from '../../../../runs/file/payload.ts';
import { type Film, frameAt } from '../../../../scene/figure/film.ts';
import { copyText, saveFile } from '../../../kit/files.ts';
import { fullPageAt, servesPages } from '../../../kit/host-pages.ts';
import { type FigureScope, type FileOrder, loadScript, pageAt } from '../api.ts';
import { h, icon } from '../dom.ts';
import type { FigureView } from '../view.ts';

type Moment = Pick<FileOrder, 'film' | 'ms'>;

const ICONS = {
  copy: 'M5.5 5.5h8v8h-8zM2.5 10.5v-8h8',
  svg: 'M8 2v8m-3-3 3 3 3-3M2.5 13.5h11',
  png: 'M2 3h12v10H2zm0 8 3.5-3.5 3 3L11 8l3 3',
  video: 'M1.5 4h9v8h-9zm9 3 4-2.2v6.4l-4-2.2',
  gif: 'M2 3h12v10H2zm4.5 3v4L10 8z',
  open: 'M9 2.5h4.5V7m0-4.5L7.5 8.5M6 3.5H2.5v10h10V10',
  cancel: 'm4 4 8 8m0-8-8 8',
};

/** A click on the menu's own button closes it first, and must not open it again. */
const JUST_CLOSED_MS = 300;

export class Menu {
  readonly #view: FigureView;
  readonly #home: URL;
  readonly #moment: () => Promise<Moment | undefined>;
  readonly #element = h('div', { popover: 'auto' });
  readonly #status = h('p', { role: 'status' });
  readonly #list = h('div', { role: 'menu' });
  readonly #link = h('a', { role: 'menuitem', target: '_blank', rel: 'noopener', tabIndex: 0 }, icon(ICONS.open));
  #work: AbortController | undefined;
  #hasPages = true;
  #closedAt = Number.NEGATIVE_INFINITY;

  constructor(view: FigureView, home: URL, moment: () => Promise<Moment | undefined>) {
    this.#view = view;
    this.#home = home;
    this.#moment = moment;
    this.#list.ariaLabel = view.words.more;
    this.#link.append(view.words.open);
    this.#element.append(this.#list, this.#status);
    this.#element.addEventListener('beforetoggle', (event) => {
      const isOpen = (event as ToggleEvent).newState === 'open';
      if (view.controls) view.controls.more.ariaExpanded = `${isOpen}`;
      if (isOpen) return;
      this.#closedAt = performance.now();
      this.#work?.abort();
    });
    this.#list.onkeydown = (event) => {
      const items = [...this.#list.querySelectorAll<HTMLElement>('[role=menuitem]')];
      const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
      if (event.key === 'Tab') this.close();
      if (step === undefined) return;
      event.preventDefault();
      items.at((items.indexOf(event.target as HTMLElement) + step) % items.length)?.focus();
    };
    // The address is made before the click, because a browser opens a tab only during one.
    this.#link.onfocus = this.#link.onpointerenter = () => void this.#point();
    this.#link.onclick = (event) => {
      if (!this.#link.href) return;
      if (!this.#hasPages) {
        event.preventDefault();
        void this.#openFromMemory();
      }
      this.close();
    };
  }

  toggle(): void {
    const more = this.#view.controls?.more;
    if (more === undefined || (performance.now() - this.#closedAt < JUST_CLOSED_MS && more.matches(':hover'))) return;
    void servesPages(this.#home).then((hasPages) => {
      this.#hasPages = hasPages;
    });
    const element = this.#element;
    const { canPlay } = this.#view.still?.controls ?? {};
    const movies = canPlay || this.#view.controls?.again?.ariaDisabled === 'false' ? (['video', 'gif'] as const) : [];
    this.#status.replaceChildren();
    this.#list.replaceChildren(
      this.#item('copy', this.#view.words.copySvg, () => this.#copy()),
      ...(['svg', 'png', ...movies] as const).map((format) =>
        this.#item(format, this.#view.words[format], () => this.#save(format)),
      ),
      h('hr'),
      this.#link,
    );
    more.after(element);
    element.showPopover();
    // Below the button, so that it does not cover the figure, unless the page ends there.
    const { right, top, bottom } = more.getBoundingClientRect();
    const fits =
      scrollY + bottom + 14 + element.offsetHeight <= Math.max(innerHeight, document.documentElement.scrollHeight);
    const y = fits ? bottom + 14 : top - 6 - element.offsetHeight;
    element.style.cssText = `position:absolute;inset:${scrollY + y}px auto auto ${scrollX + Math.max(4, right - element.offsetWidth)}px`;
    (this.#list.firstChild as HTMLElement).focus();
    element.scrollIntoView({ block: 'nearest' });
    void this.#point();
  }

  close(): void {
    if (this.#element.matches(':popover-open')) this.#element.hidePopover();
    // It was not a click on its button that closed it, so the next one opens it.
    this.#closedAt = Number.NEGATIVE_INFINITY;
  }

  #item(sign: keyof typeof ICONS, label: string, choose: () => Promise<void> | void): HTMLElement {
    const onclick = async (): Promise<void> => {
      try {
        await choose();
      } catch (error) {
        const { name, message } = error as Error;
        if (name !== 'AbortError') this.#status.replaceChildren(this.#view.words.errors?.[message] ?? message);
      }
    };
    return h('button', { type: 'button', role: 'menuitem', onclick }, icon(ICONS[sign]), h('span', {}, label));
  }

  async #point(): Promise<void> {
    try {
      const moment = await this.#moment();
      const page = pageAt('index.html', this.#home, this.#view.words);
      if (moment)
        this.#link.href = await addressOf(moment.film, moment.ms, this.#view.still?.controls.title ?? '', page);
    } catch (error) {
      this.#status.replaceChildren((error as Error).message);
    }
  }

  async #openFromMemory(): Promise<void> {
    const { hash } = this.#link;
    const tab = open();
    if (tab === null) return;
    tab.opener = null;
    tab.location.href = `${await fullPageAt(this.#home)}${hash}`;
  }

  async #file(format: FileOrder['format'], onProgress: FileOrder['onProgress'] = () => {}): Promise<File> {
    this.#work?.abort();
    this.#work = new AbortController();
    const { signal } = this.#work;
    const [moment] = await Promise.all([this.#moment(), loadScript('export', this.#home)]);
    const make = (globalThis as FigureScope).orreryFigureFiles;
    if (moment === undefined || make === undefined) throw new Error(this.#view.words.notLoaded);
    return make({
      ...moment,
      format,
      title: this.#view.still?.controls.title ?? '',
      setting: this.#view.controls?.settings.map(({ element }) => element.textContent.trim()).join(', ') || undefined,
      look: { ...this.#view.look, lang: this.#view.words.code ?? 'en' },
      signal,
      onProgress,
    });
  }

  /** A page that is not served over HTTPS has no clipboard, and saves the file instead. */
  async #copy(): Promise<void> {
    const file = this.#file('svg');
    try {
      await copyText(file.then((made) => made.text()));
      this.#status.replaceChildren(this.#view.words.copied);
    } catch {
      saveFile((await file).name, await file);
    }
  }

  async #save(format: FileOrder['format']): Promise<void> {
    const progress = h('progress', { ariaLabel: this.#view.words[format] });
    if (format === 'video' || format === 'gif') {
      const cancel = this.#item('cancel', this.#view.words.cancel, () => this.close());
      this.#list.replaceChildren(cancel);
      this.#status.replaceChildren(progress);
      cancel.focus();
    }
    const file = await this.#file(format, (done) => {
      progress.value = done;
    });
    saveFile(file.name, file);
    this.close();
  }
}

/** The full page, with the figure's whole cluster at the same moment. */
async function addressOf(film: Film, ms: number, name: string, page: string): Promise<string> {
  const { position: until } = frameAt(film, ms);
  const inputs = film.run.inputs.filter(({ at }) => at < until.at);
  const run = {
    format: 'orrery-run',
    version: 2,
    release: 2,
    name,
    options: film.run.options,
    inputs,
    until,
    choices: {},
  };
  return `${page}#run=${await toPayload(JSON.stringify(run), 'run')}`;
}
