/**
 * `<kube-orrery>`: a figure, or an embed that comes when it is scrolled to. Either has the height that it needs before it
 * loads, and follows its page's theme.
 */
import {
  forSlide,
  hasOwnHeight,
  heightRule,
  type Measuring,
  sizesOf,
  withoutIndent,
} from '../../../model/figures/size.ts';
import { backgroundOf, channelsOf, hexOf, isLight } from '../../kit/page-colours.ts';
import { readTextFile } from '../../kit/read-file.ts';
import { type FigureCommand, type FigureData, type FigureScope, loadScript, type OpenFigure } from '../figure/api.ts';
import { blocksIn, isParsed } from '../figure/blocks.ts';
import { addFragments, dropSpareFragments, REVEAL_SLIDE } from '../figure/markers.ts';
import { OPTIONS } from './attributes.ts';
import { type Command, type EmbedEvent, heightFor, VERSION } from './protocol.ts';

const EMBED = new URL('embed.html', (document.currentScript as HTMLScriptElement | null)?.src ?? location.href);
/** Until the text of a figure has arrived, and says how high it is. */
const USUAL_FIGURE_HEIGHT = 264;
/** Until a figure has been fitted to its slide. reveal.js would centre a slide that seems to be almost empty. */
const UNFITTED_HEIGHT = '1080px';

const all = new Set<KubeOrrery>();
const unparsed = new Set<KubeOrrery>();

class KubeOrrery extends HTMLElement {
  static observedAttributes = [...OPTIONS, 'allow-acts', 'figure', 'data-figure'];
  readonly #root = this.attachShadow({ mode: 'open' });
  #frame: HTMLIFrameElement | undefined;
  /** Commands wait here until the frame is ready. */
  #waiting: Command[] | undefined = [];
  #figure: OpenFigure | undefined;
  /** Counts what it was asked to show, so that what loads late is dropped. */
  #turn = 0;

  connectedCallback(): void {
    all.add(this);
    // A script in the head meets the element before the text inside it.
    if (isParsed(this)) this.show();
    else unparsed.add(this);
  }

  disconnectedCallback(): void {
    all.delete(this);
    this.#clear();
  }

  attributeChangedCallback(name: string, before: string | null, now: string | null): void {
    if (!all.has(this) || before === now) return;
    if (name === 'theme') this.followTheme();
    else this.show();
  }

  play(): void {
    this.#send({ command: 'play' });
  }

  pause(): void {
    this.#send({ command: 'pause' });
  }

  next(): void {
    this.#send({ command: 'next' });
  }

  previous(): void {
    this.#send({ command: 'previous' });
  }

  seek(to: string | number, at?: 'start' | 'end'): void {
    this.#send({ command: 'seek', to, at });
  }

  act(act: string | object): void {
    this.#send({ command: 'act', act });
  }

  followTheme(): void {
    if (this.#figure) this.#figure.followTheme();
    else if (this.#waiting === undefined) this.#send({ command: 'theme', ...themeOf(this) });
  }

  /** Takes what any embed of the page has said. */
  hear(source: unknown, said: EmbedEvent): void {
    const frame = this.#frame;
    if (frame === undefined || source !== frame.contentWindow) {
      if (said.event === 'start' && frame && this.#waiting === undefined)
        this.#send({ command: 'rest', since: said.since });
      return;
    }
    if (said.event === 'height' && !this.hasAttribute('height')) frame.style.height = `${said.height}px`;
    if (said.event === 'ready') {
      const waiting = this.#waiting ?? [];
      this.#waiting = undefined;
      frame.title = this.getAttribute('label') ?? said.title;
      this.followTheme();
      for (const command of waiting) this.#send(command);
    }
    this.dispatchEvent(new CustomEvent(`orrery-${said.event}`, { detail: said, bubbles: true }));
  }

  #send(command: Command): void {
    if (this.#figure) this.#figure.obey(command as FigureCommand);
    else if (this.#waiting === undefined) this.#frame?.contentWindow?.postMessage({ orrery: VERSION, ...command }, '*');
    else {
      this.#waiting.push(command);
      if (this.#frame !== undefined) this.#frame.loading = 'eager';
    }
  }

  show(): void {
    this.#clear();
    const data = this.getAttribute('data-figure');
    const figure = this.getAttribute('figure');
    const lesson = this.getAttribute('lesson');
    const text = withoutIndent(this.textContent ?? '');
    // Other text inside is what a page shows where the script does not run.
    const hasYaml = /^[a-z]+:/m.test(text) && !['scenario', 'lesson', 'run'].some((name) => this.hasAttribute(name));
    if (data) this.#showFigure(JSON.parse(data));
    else if (figure) this.#showFigureFile(new URL(figure, document.baseURI));
    else if (hasYaml && /^stops:/m.test(text)) this.#showLesson(Promise.resolve(text));
    else if (hasYaml) this.#showFigure({ text });
    else if (lesson?.includes('.')) this.#showLessonFile(new URL(lesson, document.baseURI));
    else this.#showFrame();
  }

  #showFigure(written: FigureData): void {
    const data = this.#inPlace(written);
    const room = this.#reserve('');
    // Without a build, the height of the map and of cards is known only once its first frame has been drawn.
    const sizes: Measuring = (drawn) => {
      const own = sizesOf(data.text, (hasOwnHeight(data.text) && drawn) || data.still);
      if (!data.isOnSlide) room.style.height = heightRule(own);
      return own;
    };
    sizes();
    if (data.isOnSlide) {
      this.style.marginBlock = '0';
      room.style.height = UNFITTED_HEIGHT;
    }
    const scope = globalThis as FigureScope;
    const open = (): void => {
      this.#figure = scope.orreryFigure?.(this, room, data, EMBED, sizes);
      for (const command of this.#waiting?.splice(0) ?? []) this.#send(command);
    };
    if (scope.orreryFigure) open();
    else this.#whenLoaded(loadScript('figure', EMBED), open);
  }

  /** Prepares a figure for the slide that it stands on, if it does. */
  #inPlace(data: FigureData): FigureData {
    if (this.closest(REVEAL_SLIDE)) addFragments(this, data.steps);
    else if (data.steps === undefined || !this.closest('.slidev-page')) return data;
    return { ...data, text: data.still ? data.text : forSlide(data.text), isOnSlide: true };
  }

  #showFigureFile(file: URL): void {
    if (this.closest(REVEAL_SLIDE)) addFragments(this, undefined);
    this.#reserve(`${this.getAttribute('height') ?? USUAL_FIGURE_HEIGHT}px`);
    this.#whenLoaded(textAt(file), (text) => this.#showFigure({ text, base: file.href }));
  }

  #showLesson(loading: Promise<string | undefined>): void {
    this.#reserve(`${this.#frameHeight}px`);
    this.#whenLoaded(loading, (yaml) => this.#showFrame(yaml));
  }

  /** The frame belongs to no origin, so without CORS headers only this page can read a file beside it. */
  #showLessonFile(file: URL): void {
    if (file.origin !== location.origin) {
      this.#showFrame();
      return;
    }
    // Where this page cannot fetch the file, the frame tries, and says what is wrong.
    this.#showLesson(fetchFile(file).then((fetched) => fetched && textOf(fetched)));
  }

  /** Drops the result if the element has been asked to show something else by then. */
  #whenLoaded<Loaded>(loading: Promise<Loaded>, use: (loaded: Loaded) => void): void {
    const turn = this.#turn;
    loading.then(
      (loaded) => {
        if (turn === this.#turn) use(loaded);
      },
      (error: Error) => {
        if (turn === this.#turn) this.#fail(error);
      },
    );
  }

  #clear(): void {
    unparsed.delete(this);
    this.#figure?.close();
    this.#figure = undefined;
    this.#frame = undefined;
    this.#waiting ??= [];
    this.#turn++;
  }

  /** Takes its room in the page, whatever comes into it later. */
  #reserve(height: string): HTMLElement {
    const room = document.createElement('div');
    room.style.height = height;
    room.style.gridColumn = '1/-1';
    // The first column gives it a width in a parent that shrinks to fit, such as Material's <figure>.
    const gridTemplateColumns = 'minmax(0,960px) minmax(0,1fr)';
    Object.assign(this.style, {
      display: 'grid',
      gridTemplateColumns,
      gap: 0,
      containerType: 'inline-size',
      marginBlock: '1em',
    });
    this.#root.replaceChildren(room);
    return room;
  }

  #fail({ message }: Error): void {
    dropSpareFragments(this, 0);
    this.#root.firstElementChild?.append(message);
    this.dispatchEvent(
      new CustomEvent('orrery-error', { detail: { orrery: VERSION, event: 'error', message }, bubbles: true }),
    );
  }

  get #frameHeight(): string | number {
    return this.getAttribute('height') ?? heightFor(this.parentElement?.clientWidth ?? innerWidth);
  }

  /** A new frame each time: a new address in the old one would be an entry in the reader's history. */
  #showFrame(yaml?: string): void {
    const frame = document.createElement('iframe');
    Object.assign(frame.style, {
      display: 'block',
      gridColumn: '1/-1',
      boxSizing: 'border-box',
      width: '100%',
      height: `${this.#frameHeight}px`,
      margin: yaml ? '0' : '1em 0',
      border: '1px solid #8886',
      borderRadius: '12px',
    });
    frame.setAttribute('sandbox', 'allow-scripts allow-popups allow-popups-to-escape-sandbox');
    frame.loading = this.#waiting?.length ? 'eager' : 'lazy';
    frame.title = this.getAttribute('label') ?? 'Orrery';
    frame.src = addressOf(this, yaml);
    this.#frame = frame;
    this.#root.replaceChildren(frame);
  }
}

async function textAt(url: URL): Promise<string> {
  const file = await fetchFile(url);
  if (file === undefined) throw new Error(`Orrery cannot read ${url}.`);
  return textOf(file);
}

async function fetchFile(url: URL): Promise<File | undefined> {
  try {
    const response = await fetch(url);
    return response.ok ? new File([await response.blob()], url.pathname.replace(/.*\//, '')) : undefined;
  } catch {
    return undefined;
  }
}

async function textOf(file: File): Promise<string> {
  const read = await readTextFile(file);
  if ('problem' in read) throw new Error(read.problem);
  return read.text;
}

function addressOf(element: HTMLElement, yaml?: string): string {
  const options = new URLSearchParams();
  for (const name of OPTIONS) {
    const value = element.getAttribute(name);
    if (value === null) continue;
    // A file's address is meant from the author's page.
    options.set(name, name === 'lesson' && value.includes('.') ? new URL(value, document.baseURI).href : value || '1');
  }
  if (yaml) options.set('yaml', yaml);
  for (const [name, value] of Object.entries(themeOf(element))) options.set(name, value);
  if (element.hasAttribute('allow-acts')) options.set('allow', location.origin);
  return `${EMBED}#${options}`;
}

function themeOf(element: HTMLElement): { theme: 'light' | 'dark'; background?: string } {
  const asked = element.getAttribute('theme');
  if (asked === 'light' || asked === 'dark') return { theme: asked };
  const isDark = isLight(channelsOf(getComputedStyle(element).color));
  const background = backgroundOf(element, isDark);
  return { theme: isDark ? 'dark' : 'light', ...(background && { background: hexOf(background).slice(1) }) };
}

/** Turns the page's fenced blocks into figures. While the page is parsed, that happens before they are first painted. */
function findFigures(): void {
  for (const element of unparsed) if (isParsed(element)) element.show();
  for (const [block, text] of blocksIn(document)) {
    const element = document.createElement('kube-orrery');
    element.dataset.figure = JSON.stringify({ text });
    block.replaceWith(element);
  }
}

function followThemes(): void {
  for (const element of all) element.followTheme();
}

if (customElements.get('kube-orrery') === undefined) {
  customElements.define('kube-orrery', KubeOrrery);
  addEventListener('message', ({ source, data }) => {
    if (data?.orrery === VERSION && data.event) for (const element of all) element.hear(source, data);
  });
  new MutationObserver(findFigures).observe(document, { childList: true, subtree: true });
  document.addEventListener('readystatechange', findFigures);
  findFigures();
  const observer = new MutationObserver(followThemes);
  const observe = (): void => {
    for (const root of [document.documentElement, document.body]) observer.observe(root, { attributes: true });
  };
  if (document.body) observe();
  else addEventListener('DOMContentLoaded', observe);
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', followThemes);
  addEventListener('transitionend', ({ propertyName, target }) => {
    if (propertyName.endsWith('color'))
      for (const element of all) if ((target as Node).contains(element)) element.followTheme();
  });
}
