/** The frame of a figure: its picture, its caption and its controls, in the layout that its width allows. */

import { type FigureLayout, type FigureSizes, type Measuring, WIDE_FROM } from '../../../model/figures/size.ts';
import type { Drawing, Still } from '../../../scene/figure/drawing.ts';
import type { Touch } from '../../../scene/figure/film.ts';
import type { FigureCommand, FigureWords } from './api.ts';
import { Controls } from './controls.ts';
import { h, present, prose } from './dom.ts';
import { lookOf, type SiteLook } from './look.ts';
import { PartControls } from './parts.ts';
import { FilmScreen } from './picture.ts';
import { TEXT } from './text.ts';
import { Touches } from './touches.ts';

/** A view that needs more room than it has is scaled down this far, and scrolls beyond that. */
const LEAST_SCALE = 0.85;
const BORDERS_WIDTH = 2;

export class FigureView {
  readonly element = h('figure');
  readonly host: HTMLElement;
  readonly isOnSlide: boolean;
  layout: FigureLayout = 'wide';
  still: Still | undefined;
  controls: Controls | undefined;
  parts: PartControls | undefined;
  look: SiteLook | undefined;
  words: FigureWords = TEXT;
  readonly #home: URL;
  #sizes: FigureSizes;
  readonly #measure: Measuring;
  readonly #obey: (command: FigureCommand) => void;
  readonly #picture = new FilmScreen();
  readonly #touches = new Touches(this.#picture.element, (touch) => this.#touch(touch));
  readonly #scroller = h('div', { className: 'scroller' }, this.#picture.element);
  readonly #caption = h('figcaption', { ariaLive: 'polite' });
  readonly #note = h('p', { className: 'note', role: 'status' });
  #width = 0;
  #drawing: Drawing | undefined;
  #sentence: string | undefined;

  constructor(
    host: HTMLElement,
    measure: Measuring,
    home: URL,
    obey: (command: FigureCommand) => void,
    isOnSlide = false,
  ) {
    this.host = host;
    this.isOnSlide = isOnSlide;
    this.#measure = measure;
    this.#sizes = measure();
    this.#home = home;
    this.#obey = obey;
  }

  /** Call it before anything is shown. Without words, the figure is in English. */
  translate(words: FigureWords = TEXT): void {
    this.words = words;
    if (words.tag) this.element.lang = words.tag;
    this.#note.textContent = words.loading;
  }

  /** Says whether the layout has changed. */
  resize(width: number): boolean {
    const before = this.#width > 0 ? this.layout : undefined;
    this.#width = width;
    this.layout = width < WIDE_FROM && !this.isOnSlide ? 'narrow' : 'wide';
    if (before !== this.layout) this.#arrange();
    else if (this.#drawing) this.show(this.#drawing, this.#sentence);
    return before !== this.layout;
  }

  followTheme(): void {
    this.look = lookOf(this.host, this.isOnSlide);
    const { theme, tokens } = this.look;
    this.element.dataset.theme = theme;
    for (const [name, value] of Object.entries(tokens)) this.element.style.setProperty(name, value);
    this.#picture.setFonts(tokens['--font'] as string, tokens['--mono'] as string);
    if (this.#drawing) this.#picture.draw(this.#drawing);
  }

  showStill(still: Still): void {
    this.still = still;
    this.#sizes = this.#measure(still);
    this.controls = new Controls(still.controls, this.words, this.#obey);
    this.parts = still.controls.parts && new PartControls(still.controls, this.words, this.#home, this.#obey);
    this.element.ariaLabel = still.controls.title;
    if (this.#width) this.#arrange();
    this.tell('ready', { title: still.controls.title });
  }

  showFirstFrame(): void {
    const { still } = this;
    if (still) this.show({ ...still[this.layout], label: still.wide.label }, this.parts?.chosen?.says ?? still.caption);
  }

  show(drawing: Drawing, sentence = ''): void {
    // A page from an earlier build, or one without a build, may have kept far too little room.
    if (this.still && drawing.height * LEAST_SCALE > this.#sizes[this.layout].height)
      this.#sizes = this.#measure({ ...this.still, [this.layout]: drawing });
    const { height } = this.#sizes[this.layout];
    const room = this.#width - BORDERS_WIDTH;
    const fitting = Math.min(1, room / drawing.width, height / drawing.height);
    const scale = drawing.height > height || drawing.width > 680 ? Math.max(LEAST_SCALE, fitting) : fitting;
    const { style } = this.#picture.element;
    style.width = this.#fillsStage ? '' : `${drawing.width * scale}px`;
    style.height = this.#fillsStage ? '' : `${drawing.height * scale}px`;
    this.#scroller.tabIndex = scale > fitting && !this.#fillsStage ? 0 : -1;
    this.#drawing = drawing;
    this.#picture.draw(drawing);
    this.#touches.show(drawing.touches);
    this.#note.hidden = true;
    if (sentence !== this.#sentence) {
      // A share of requests changes several times a second, which a screen reader could not keep up with.
      const isNews = sentence.replace(/\d+\s?%/, '') !== this.#sentence?.replace(/\d+\s?%/, '');
      this.#caption.ariaLive = isNews ? 'polite' : 'off';
      this.#caption.replaceChildren(...prose(sentence));
    }
    for (const name of this.#caption.querySelectorAll('b'))
      name.style.borderColor = drawing.tints?.[name.textContent] ?? '';
    this.#sentence = sentence;
  }

  /** The next picture takes the message away. */
  fail(message: string, mistakes?: unknown): void {
    Object.assign(this.#note, { hidden: false, className: 'note wrong', textContent: message });
    this.tell('error', { message, mistakes });
  }

  tell(event: string, detail: object = {}): void {
    this.host.dispatchEvent(
      new CustomEvent(`orrery-${event}`, { detail: { orrery: 1, event, ...detail }, bubbles: true }),
    );
  }

  /** Without an id, no part of the architecture is chosen. */
  choosePart(id?: string): void {
    this.parts?.choose(id);
    this.#touches.mark(id);
  }

  get #fillsStage(): boolean {
    return this.isOnSlide || this.#sizes[this.layout].isPicture;
  }

  #touch(touch: Touch): void {
    if (touch.act.do !== 'choose') {
      this.#obey({ command: 'touch', touch });
      return;
    }
    this.choosePart(touch.act.value);
    this.showFirstFrame();
    this.#obey({ command: 'part' });
  }

  #arrange(): void {
    const { captionHeight, panelRows, rows } = this.#sizes[this.layout];
    const { controls, still, element } = this;
    const { buttons = [], prompt, task } = controls ?? {};
    const settings = controls?.settings.map((setting) => setting.element) ?? [];
    const hasPanel = panelRows > 0 || buttons.length + settings.length > 1;
    const panel = hasPanel && h('div', { className: 'panel' }, ...settings, ...buttons);
    const single = {
      prompt,
      task,
      parts: this.parts?.row,
      button: !hasPanel && buttons[0],
      control: !hasPanel && settings[0],
    };
    const unlessInOwnRow = (row: (typeof rows)[number]): HTMLElement | false | undefined =>
      !rows.includes(row) && single[row];
    const stage = h('div', { className: 'stage' }, this.#fillsStage ? this.#picture.element : this.#scroller);
    if (!this.isOnSlide) this.#caption.style.height = `${captionHeight}px`;
    element.className = this.layout;
    const isCrowded = this.layout === 'narrow' && Boolean(unlessInOwnRow('button'));
    const hasHint =
      !this.isOnSlide && !controls?.track && !task && still?.wide.touches?.some(({ act }) => act.do === 'power');
    controls?.fit(isCrowded || controls.track !== undefined);
    const { play, back, next, track, again, more } = this.#transport;
    const bar = h(
      'footer',
      {},
      play,
      back,
      next,
      track,
      hasHint && h('span', { className: 'hint of-film' }, this.words.touch),
      still?.controls.isPlayable && !isCrowded && controls?.clock,
      unlessInOwnRow('control'),
      unlessInOwnRow('button'),
      unlessInOwnRow('task'),
      again,
      more,
    );
    if (this.isOnSlide) this.parts?.showTransport(present([controls?.play, controls?.back, controls?.next]));
    const hasBar = !this.isOnSlide || bar.hasChildNodes();
    const own = rows.map((row) => h('div', { className: 'row' }, single[row]));
    const below = present([captionHeight > 0 && this.#caption, panel, ...own, hasBar && bar]);
    const stays = this.parts !== undefined && !this.isOnSlide;
    element.replaceChildren(stage, ...(stays ? [h('div', { className: 'in-sight' }, ...below)] : below), this.#note);
    this.showFirstFrame();
  }

  /** On a slide the deck's keys play the film, and only a cluster that can be played with needs controls of its own. */
  get #transport(): Partial<Controls> {
    if (!this.isOnSlide) return this.controls ?? {};
    const { play, again, prompt } = this.controls ?? {};
    if (this.still?.controls.isPlayable) return { play, again };
    return prompt ? { again } : {};
  }
}
