/** Plays a figure's film: one that the build or the worker has recorded, or that of a live run while it grows. */

import { ask, EngineMissing, FigureMistakes, type Job, renewWorker } from '../../../../client/figure-client.ts';
import {
  type FigureControls,
  hasLoneButton,
  listOfValues,
  type Values,
  valuesOf,
} from '../../../../model/figures/controls.ts';
import type { Files } from '../../../../model/steps/steps.ts';
import { drawingOf } from '../../../../scene/figure/drawing.ts';
import { type Film, type FilmFrame, frameAt, frameIndexAt, sceneAt } from '../../../../scene/figure/film.ts';
import type { Move } from '../../../../scene/figure/live.ts';
import { slideSteps } from '../../../../scene/figure/slide-steps.ts';
import type { FigureCommand, FigureData, FigurePlayer } from '../api.ts';
import type { FigureView } from '../view.ts';
import { LiveFilm, type LiveSource } from './live-film.ts';
import { Menu } from './menu.ts';
import { showBusy, showClock, showProgress } from './progress.ts';
import { recordedFilm } from './recorded.ts';
import { fetchFiles } from './site-files.ts';
import { type Direction, Slide, type StepOrder, type Stepped } from './slide.ts';
import { placeAfter, stepTimes, ticksOf } from './steps.ts';

/** A tab that was hidden does not catch up. */
const LONGEST_TICK_MS = 100;
const REDUCED_MOTION = matchMedia('(prefers-reduced-motion: reduce)');

/** Only one figure of a page plays at a time, except on slides, of which a presenter's screen shows two. */
let current: Playback | undefined;
let lastPlayedLive: Playback | undefined;

export class Playback implements FigurePlayer, Stepped {
  readonly #view: FigureView;
  readonly #data: FigureData;
  readonly #home: URL;
  readonly #menu: Menu;
  readonly #observer: IntersectionObserver;
  readonly #slide: Slide | undefined;
  #opening: Promise<Files | undefined> | undefined;
  /** What the figure begins with, once the reader has changed that. */
  #value: Values | undefined;
  #live: LiveFilm | undefined;
  #moves: NonNullable<Job['moves']> = [];
  /** `key` says what it was recorded for. */
  #recording: { readonly key: string; readonly film: Promise<Film | undefined> } | undefined;
  #film: Film | undefined;
  #ms = 0;
  #told: FilmFrame | undefined;
  #scene: FilmFrame['scene'] | undefined;
  /** Where the step that the deck has asked for ends. */
  #haltMs: number | undefined;
  #tick = 0;
  #isPlaying = false;
  #isOnScreen = true;
  #isClosed = false;
  #busy = 0;

  constructor(view: FigureView, data: FigureData, home: URL) {
    this.#view = view;
    this.#data = data;
    this.#home = home;
    this.#menu = new Menu(view, home, async () => {
      const film = this.#live?.film ?? (await this.#load());
      return film && { film, ms: this.#ms };
    });
    this.#observer = new IntersectionObserver((entries) => {
      this.#isOnScreen = entries.at(-1)?.isIntersecting ?? true;
      if (this.#isPlaying) this.#setPlaying(true);
    });
    this.#observer.observe(view.host);
    if (view.isOnSlide) this.#slide = new Slide(view, this);
  }

  async obey(said: FigureCommand): Promise<void> {
    try {
      if (said.command === 'menu') return this.#menu.toggle();
      if (said.command === 'pause' || (said.command === 'toggle' && this.#isPlaying)) return this.#setPlaying(false);
      if (said.command === 'part') return this.#showStill();
      await this.#open();
      if (said.command === 'still') return await this.#check();
      const controls = this.#view.still?.controls;
      if (controls === undefined) return;
      if (said.command !== 'press') this.#view.controls?.showPressed();
      const move = this.#liveMove(said, controls);
      this.#haltMs = undefined;
      const isLivePlay =
        /^(play|toggle)$/.test(said.command) && (this.#live || (controls.isPlayable && !controls.canPlay));
      if (move || isLivePlay) return await this.#playLive(move);
      if (said.command === 'set')
        this.#value = valuesOf(this.#values.map((value, i) => (i === (said.index ?? 0) ? said.value : value)));
      this.#endLive();
      if (said.command === 'restart' && controls.isPlayable && this.#value === undefined) return this.#showStill();
      if (said.command === 'restart' || said.command === 'set') this.#moves = [];
      if (said.command === 'press' && this.#moves.length === 0) this.#moves = [true];
      if (said.command === 'act')
        this.#moves = [...this.#moves, typeof said.act === 'string' ? said.act : [{ act: said.act as never }]];
      const film = await this.#load();
      if (film !== undefined) this.#go(film, said);
    } catch (error) {
      this.#fail(error);
    }
  }

  async countSteps(): Promise<number> {
    const film = await this.#loadForSlide();
    return film ? slideSteps(film).length : 0;
  }

  async step({ to, isPlayed }: StepOrder): Promise<void> {
    this.#endLive();
    this.#view.choosePart();
    const film = await this.#loadForSlide();
    if (film === undefined) return;
    const steps = slideSteps(film);
    const step = to === 'end' || to > steps.length ? steps.at(-1) : steps[to - 1];
    this.#haltMs = step?.toMs ?? 0;
    this.#ms = step && isPlayed ? step.fromMs : this.#haltMs;
    this.#view.controls?.showPressed(frameAt(film, this.#haltMs).moves > 0 ? 0 : undefined);
    this.#setPlaying(this.#ms < this.#haltMs);
  }

  stepDemo(direction: Direction): boolean {
    const film = this.#film;
    if (film === undefined || this.#view.parts?.chosen === undefined) return false;
    const isAtAnswer = frameAt(film, this.#ms).caption === film.frames.at(-1)?.caption;
    if (direction === 'forward' ? isAtAnswer : this.#ms === 0) return false;
    void this.obey({ command: direction });
    return true;
  }

  redraw(): void {
    if (this.#live) {
      // Its last frame stands in until there is one for the new layout.
      this.#live.make();
      this.#setPlaying(this.#isPlaying);
      return;
    }
    const before = this.#film;
    if (before === undefined) return;
    const { position, moves } = frameAt(before, this.#ms);
    const isOver = this.#ms >= before.durationMs;
    this.#film = undefined;
    // Until the film of the new layout is there, the first frame is shown, and the controls have to agree with it.
    showProgress(this.#view.controls, { state: 'play', share: 0, moves: 0, isDone: false });
    this.#load().then(
      (film) => {
        const same = film?.frames.find((frame) => frame.moves >= moves && frame.position.at >= position.at);
        this.#ms = (isOver ? undefined : same?.startMs) ?? film?.durationMs ?? 0;
        this.#setPlaying(this.#isPlaying);
      },
      (error) => this.#fail(error),
    );
  }

  close(): void {
    this.#isClosed = true;
    this.#observer.disconnect();
    this.#menu.close();
    this.#slide?.close();
    this.#setPlaying(false);
  }

  get #values(): number[] {
    return listOfValues(this.#value ?? this.#view.still?.controls.value);
  }

  /** What a command does to the running cluster. Undefined if a film that is recorded as a whole can show it. */
  #liveMove(said: FigureCommand, controls: FigureControls): Move | undefined {
    const isLive = controls.isPlayable || this.#live !== undefined;
    const index = ('index' in said && said.index) || 0;
    switch (said.command) {
      case 'touch':
        return { touch: said.touch.act, label: said.touch.label };
      case 'set':
        return controls.settings?.[index]?.isLive ? { setting: index, value: said.value } : undefined;
      case 'act':
        return isLive ? { step: typeof said.act === 'string' ? said.act : { act: said.act as never } } : undefined;
      case 'press': {
        const isUnderWay = this.#moves.length > 0 || (this.#ms > 0 && this.#ms < (this.#film?.durationMs ?? 0));
        // A slide has the film of the press ready before its first step.
        const needsCluster = isLive || (isUnderWay && this.#haltMs !== 0);
        return needsCluster && index < (controls.buttons?.length ?? 0) ? { button: index } : undefined;
      }
      default:
        return undefined;
    }
  }

  /** A live run begins at the frame that the reader sees, but not before their last move has taken effect. */
  async #playLive(move: Move | undefined): Promise<void> {
    const needsFilm = !this.#live && (this.#recording || this.#view.still?.controls.isAtEnd);
    const film = needsFilm ? await this.#load() : undefined;
    if (this.#live === undefined) {
      if (lastPlayedLive && lastPlayedLive !== this) renewWorker();
      lastPlayedLive = this;
      const moved = film?.frames.findIndex(({ moves }) => moves > 0 && moves === this.#moves.length) ?? -1;
      const frame = film && (film.frames[Math.max(moved + 1, frameIndexAt(film, this.#ms))] ?? film.frames.at(-1));
      this.#live = new LiveFilm(this.#liveSource(), film && frame && { ...frame, inputs: film.run.inputs });
    }
    this.#live.make(move);
    this.#setPlaying(true);
  }

  #liveSource(): LiveSource {
    const view = this.#view;
    let isOverruled = false;
    return {
      record: async (order) => {
        const live = this.#live;
        const job = {
          want: 'tick',
          text: this.#data.text,
          files: await this.#open(),
          ...this.#options,
          order,
        } as const;
        const tick = this.#ask(job, () => !this.#isClosed && this.#live === live);
        return order.move || !live?.latest ? this.#whileBusy(tick) : tick;
      },
      arrived: () => {
        const { latest, hasMovesLeft } = this.#live as LiveFilm;
        if (latest === undefined || view.controls === undefined) return;
        view.element.dataset.live = '';
        showClock(view.controls, latest);
        isOverruled ||= latest.hasOverruled;
        if (isOverruled && !hasMovesLeft) {
          view.controls.showValues(latest.moment.values ?? []);
          isOverruled = false;
        }
        if (!this.#isPlaying || !this.#isOnScreen) this.#setPlaying(this.#isPlaying);
      },
      failed: (error) => this.#fail(error),
    };
  }

  #endLive(): void {
    this.#view.controls?.showValues(this.#values);
    if (this.#live === undefined) return;
    this.#live = undefined;
    this.#film = undefined;
    this.#ms = 0;
    delete this.#view.element.dataset.live;
    this.#setPlaying(false);
  }

  #showStill(): void {
    this.#film = this.#told = this.#recording = undefined;
    this.#ms = 0;
    this.#setPlaying(false);
    this.#view.showFirstFrame();
    const share = this.#view.still?.controls.isAtEnd ? 1 : 0;
    showProgress(this.#view.controls, { state: 'play', share, moves: 0, isDone: false });
  }

  get #options(): Pick<Job, 'spans' | 'plan' | 'value'> & Required<Pick<Job, 'layout' | 'moves'>> {
    const { spans, plan } = this.#data.still ?? {};
    return {
      layout: this.#view.layout,
      spans,
      plan,
      value: this.#value ?? this.#view.parts?.value,
      moves: this.#moves,
    };
  }

  readonly #ask: typeof ask = (job, isWanted) => ask({ ...job, lang: this.#view.words.code }, isWanted);

  #whileBusy<Result>(work: Promise<Result>): Promise<Result> {
    showBusy(this.#view, ++this.#busy > 0);
    return work.finally(() => showBusy(this.#view, --this.#busy > 0));
  }

  #fail(error: unknown): void {
    this.#endLive();
    this.#opening = this.#recording = undefined;
    this.#setPlaying(false);
    // The message covers the other controls, so this one is the way to try again.
    if (this.#view.controls?.again) this.#view.controls.again.ariaDisabled = 'false';
    const { notLoaded, wrong } = this.#view.words;
    this.#view.fail(
      error instanceof EngineMissing ? notLoaded : `${wrong}\n${(error as Error).message}`,
      error instanceof FigureMistakes ? error.mistakes : undefined,
    );
  }

  /** The figure's files. Where no build has drawn its first frame, that is done too. */
  #open(): Promise<Files | undefined> {
    const { text, base } = this.#data;
    const open = async (): Promise<Files | undefined> => {
      const files = this.#data.files ?? (await fetchFiles((await this.#ask({ want: 'files', text })) ?? [], base));
      const still = this.#view.still
        ? undefined
        : await this.#ask({ want: 'still', text, files }, () => !this.#isClosed);
      if (still !== undefined) this.#view.showStill(still);
      return files;
    };
    this.#opening ??= open();
    return this.#opening;
  }

  async #check(): Promise<void> {
    if (!this.#data.isChecked) return;
    const outcome = await this.#ask(
      { want: 'check', text: this.#data.text, files: await this.#open() },
      () => !this.#isClosed,
    );
    if (outcome) this.#view.tell('checked', { mistakes: outcome });
  }

  /** Undefined if the reader has asked for something else in the meantime. */
  async #load(): Promise<Film | undefined> {
    const files = await this.#open();
    const options = this.#options;
    const key = JSON.stringify(options);
    if (this.#recording?.key !== key) {
      const isWanted = (): boolean => !this.#isClosed && this.#recording?.key === key;
      const film = recordedFilm(this.#data, options, this.#home).then(
        (recorded) => recorded ?? this.#ask({ want: 'film', text: this.#data.text, files, ...options }, isWanted),
      );
      this.#recording = { key, film };
    }
    const recording = this.#recording;
    const film = await this.#whileBusy(recording.film);
    if (this.#recording !== recording || film === undefined) return undefined;
    // The figure has been resized while its film was on the way.
    if (options.layout !== this.#view.layout) return this.#load();
    if (this.#told === undefined && this.#view.still?.controls.isAtEnd) this.#ms = film.durationMs;
    this.#film = film;
    this.#view.controls?.track?.style.setProperty('--ticks', ticksOf(film));
    return film;
  }

  /** The film that a deck steps through. Undefined if the figure has none. */
  async #loadForSlide(): Promise<Film | undefined> {
    try {
      await this.#open();
      const controls = this.#view.still?.controls;
      if (controls === undefined || !(controls.canPlay || hasLoneButton(controls))) return undefined;
      this.#moves = hasLoneButton(controls) ? [true] : [];
      return await this.#load();
    } catch (error) {
      this.#fail(error);
      return undefined;
    }
  }

  #go(film: Film, said: FigureCommand): void {
    const ms = placeAfter(said, film, { ms: this.#ms, moves: this.#moves.length, isStill: this.#told === undefined });
    if (ms === undefined) {
      this.#view.tell('error', {
        message: `“seek” takes start, end, or a step from 0 to ${stepTimes(film).length - 1}.`,
      });
      return;
    }
    this.#ms = ms;
    this.#setPlaying(['play', 'toggle', 'press', 'act', 'set', 'demo'].includes(said.command));
  }

  #setPlaying(isPlaying: boolean): void {
    cancelAnimationFrame(this.#tick);
    const starts = isPlaying && !this.#isPlaying;
    this.#isPlaying = isPlaying;
    if (starts) {
      if (current && current !== this && current.#isPlaying && !this.#view.isOnSlide) current.#setPlaying(false);
      current = this;
      this.#view.tell('start');
    }
    // Something else may have been shown since the last frame, such as a message.
    this.#scene = undefined;
    let last = performance.now();
    const tick = (now: number): void => {
      if (this.#film === undefined && this.#live === undefined) return;
      this.#advance(Math.min(LONGEST_TICK_MS, Math.max(0, now - last)));
      last = now;
      if (this.#film !== undefined) this.#draw();
      if (this.#isPlaying && this.#isOnScreen) this.#tick = requestAnimationFrame(tick);
    };
    tick(last);
  }

  #advance(ms: number): void {
    const live = this.#live;
    if (this.#isPlaying) live?.advance(ms);
    if (live) this.#film = live.film;
    const endMs = this.#haltMs ?? this.#film?.durationMs ?? 0;
    this.#ms = live?.ms ?? Math.min(endMs, this.#ms + ms);
    if (live?.isOver ?? this.#ms >= endMs) this.#isPlaying = false;
  }

  #draw(): void {
    const view = this.#view;
    const film = this.#film as Film;
    const ms = this.#ms;
    const before = this.#told;
    const frame = frameAt(film, ms);
    const isOver = ms >= film.durationMs;
    const scene = REDUCED_MOTION.matches ? frame.scene : sceneAt(film, ms);
    if (scene !== this.#scene || frame !== before) view.show(drawingOf(scene), frame.caption);
    this.#scene = scene;
    const state = this.#isPlaying ? 'pause' : isOver && ms > 0 ? 'replay' : 'play';
    showProgress(view.controls, {
      state,
      share: ms / (film.durationMs || 1),
      moves: this.#moves.length + (this.#live ? 1 : 0),
      isDone: frame.isDone,
    });
    if (frame === before) return;
    this.#told = frame;
    const seconds =
      (this.#live?.latest?.elapsedMs ?? frame.position.at - (film.frames[0] as FilmFrame).position.at) / 1000;
    if (frame.caption !== (before?.caption ?? '')) view.tell('caption', { sentence: frame.caption, seconds });
    if (frame.isDone && !before?.isDone) view.tell('task', { place: 1, count: 1, text: view.still?.controls.task });
    if (isOver && ms > 0) view.tell('end');
  }
}
