/** Plays a figure's film. Each value of its control and each move has one, which the build or the worker records. */
import { ask, FigureMistakes, type Job } from '../../../../figures/client.ts';
import type { Files } from '../../../../model/lessons/lesson.ts';
import { drawingOf } from '../../../../scene/figure/drawing.ts';
import { type Film, type FilmFrame, frameAt, sceneAt } from '../../../../scene/figure/film.ts';
import type { FigureCommand, FigureData, FigurePlayer } from '../api.ts';
import { TEXT } from '../text.ts';
import type { FigureView } from '../view.ts';
import { Menu } from './menu.ts';
import { showBusy, showProgress } from './progress.ts';
import { recordedFilm } from './recorded.ts';
import { fetchFiles } from './site-files.ts';
import { sentenceTimes, ticksOf } from './steps.ts';

/** A tab that was hidden does not catch up. */
const LONGEST_TICK_MS = 100;
const REDUCED_MOTION = matchMedia('(prefers-reduced-motion: reduce)');

/** Only one figure of a page plays at a time. */
let playing: Playback | undefined;

export class Playback implements FigurePlayer {
  readonly #view: FigureView;
  readonly #data: FigureData;
  readonly #home: URL;
  readonly #menu: Menu;
  readonly #observer: IntersectionObserver;
  #opening: Promise<Files | undefined> | undefined;
  #value: number | undefined;
  #moves: NonNullable<Job['moves']> = [];
  /** `key` says what it was recorded for. */
  #recording: { readonly key: string; readonly film: Promise<Film | undefined> } | undefined;
  #film: Film | undefined;
  #ms = 0;
  #told: FilmFrame | undefined;
  #scene: FilmFrame['scene'] | undefined;
  #tick = 0;
  #isOnScreen = true;
  #isClosed = false;
  #busy = 0;

  constructor(view: FigureView, data: FigureData, home: URL) {
    this.#view = view;
    this.#data = data;
    this.#home = home;
    this.#menu = new Menu(view, home, async () => {
      const film = await this.#load();
      return film && { film, ms: this.#ms };
    });
    this.#observer = new IntersectionObserver((entries) => {
      this.#isOnScreen = entries.at(-1)?.isIntersecting ?? true;
      if (playing === this) this.#setPlaying(true);
    });
    this.#observer.observe(view.host);
  }

  async obey(said: FigureCommand): Promise<void> {
    try {
      if (said.command === 'menu') return this.#menu.toggle();
      if (said.command === 'pause' || (said.command === 'toggle' && playing === this)) return this.#setPlaying(false);
      await this.#open();
      if (said.command === 'still') return await this.#check();
      if (said.command === 'set') this.#view.controls?.showValue(said.value);
      if (said.command === 'set') this.#value = said.value;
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

  redraw(): void {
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
        this.#setPlaying(playing === this);
      },
      (error) => this.#fail(error),
    );
  }

  close(): void {
    this.#isClosed = true;
    this.#observer.disconnect();
    this.#menu.close();
    this.#setPlaying(false);
  }

  #fail(error: unknown): void {
    this.#opening = this.#recording = undefined;
    this.#setPlaying(false);
    this.#view.fail(
      `${TEXT.wrong}\n${(error as Error).message}`,
      error instanceof FigureMistakes ? error.mistakes : undefined,
    );
  }

  /** The figure's files. Where no build has drawn its first frame, that is done too. */
  #open(): Promise<Files | undefined> {
    const { text, base } = this.#data;
    const open = async (): Promise<Files | undefined> => {
      const files = this.#data.files ?? (await fetchFiles((await ask({ want: 'files', text })) ?? [], base));
      const still = this.#view.still ? undefined : await ask({ want: 'still', text, files }, () => !this.#isClosed);
      if (still !== undefined) this.#view.showStill(still);
      return files;
    };
    this.#opening ??= open();
    return this.#opening;
  }

  async #check(): Promise<void> {
    if (!this.#data.isChecked) return;
    const outcome = await ask(
      { want: 'check', text: this.#data.text, files: await this.#open() },
      () => !this.#isClosed,
    );
    if (outcome) this.#view.tell('checked', { mistakes: outcome });
  }

  /** Undefined if the reader has asked for something else in the meantime. */
  async #load(): Promise<Film | undefined> {
    const files = await this.#open();
    const { element, layout } = this.#view;
    const options = {
      layout,
      spans: this.#data.still?.spans,
      plan: this.#data.still?.plan,
      value: this.#value,
      moves: this.#moves,
    };
    const key = JSON.stringify(options);
    if (this.#recording?.key !== key) {
      const isWanted = (): boolean => !this.#isClosed && this.#recording?.key === key;
      const film = recordedFilm(this.#data, options, this.#home).then(
        (recorded) => recorded ?? ask({ want: 'film', text: this.#data.text, files, ...options }, isWanted),
      );
      this.#recording = { key, film };
    }
    const recording = this.#recording;
    showBusy(element, ++this.#busy > 0);
    const film = await recording.film.finally(() => {
      showBusy(element, --this.#busy > 0);
    });
    if (this.#recording !== recording || film === undefined) return undefined;
    // The figure has been resized while its film was on the way.
    if (layout !== this.#view.layout) return this.#load();
    if (this.#told === undefined && this.#view.still?.controls.isAtEnd) this.#ms = film.durationMs;
    this.#film = film;
    this.#view.controls?.track?.style.setProperty('--ticks', ticksOf(film));
    return film;
  }

  #go(film: Film, said: FigureCommand): void {
    const { frames, durationMs } = film;
    const steps = frames.filter(({ isStep }) => isStep).map(({ startMs }) => startMs);
    const sentences = said.command === 'forward' || said.command === 'back' ? sentenceTimes(film) : [];
    const stops = sentences.length > 0 ? sentences : steps;
    const placeOf = (): number | undefined => {
      switch (said.command) {
        case 'play':
        case 'toggle':
          return this.#ms >= durationMs ? 0 : this.#ms;
        case 'press':
        case 'act':
          return frames.findLast(({ moves }) => moves < this.#moves.length)?.startMs;
        case 'next':
        case 'forward':
          return this.#told === undefined && this.#ms > 0 ? 0 : (stops.find((ms) => ms > this.#ms) ?? durationMs);
        case 'previous':
        case 'back':
          return stops.findLast((ms) => ms < this.#ms) ?? 0;
        case 'scrub':
          return said.share * durationMs;
        case 'seek':
          return said.to === 'end' ? durationMs : steps[said.to === 'start' ? 0 : Number(said.to)];
        default:
          return 0;
      }
    };
    const ms = placeOf();
    if (ms === undefined) {
      this.#view.tell('error', { message: `“seek” takes start, end, or a step from 0 to ${steps.length - 1}.` });
      return;
    }
    this.#ms = ms;
    this.#setPlaying(['play', 'toggle', 'press', 'act', 'set'].includes(said.command));
  }

  #setPlaying(isPlaying: boolean): void {
    cancelAnimationFrame(this.#tick);
    if (isPlaying && playing !== this) {
      const other = playing;
      playing = this;
      if (other) other.#setPlaying(false);
      this.#view.tell('start');
    } else if (!isPlaying && playing === this) playing = undefined;
    // Something else may have been shown since the last frame, such as a message.
    this.#scene = undefined;
    let last = performance.now();
    const tick = (now: number): void => {
      const durationMs = this.#film?.durationMs;
      if (durationMs === undefined) return;
      this.#ms = Math.min(durationMs, this.#ms + Math.min(LONGEST_TICK_MS, Math.max(0, now - last)));
      last = now;
      if (this.#ms >= durationMs && playing === this) playing = undefined;
      this.#draw();
      if (playing === this && this.#isOnScreen) this.#tick = requestAnimationFrame(tick);
    };
    tick(last);
  }

  #draw(): void {
    const [view, film, ms, before] = [this.#view, this.#film as Film, this.#ms, this.#told];
    const frame = frameAt(film, ms);
    const isOver = ms >= film.durationMs;
    const scene = REDUCED_MOTION.matches ? frame.scene : sceneAt(film, ms);
    if (scene !== this.#scene || frame !== before) view.show(drawingOf(scene), frame.caption);
    this.#scene = scene;
    const state = playing === this ? 'pause' : isOver && ms > 0 ? 'replay' : 'play';
    showProgress(view.controls, {
      state,
      share: ms / (film.durationMs || 1),
      moves: this.#moves.length,
      isDone: frame.isDone,
    });
    if (frame === before) return;
    this.#told = frame;
    const seconds = (frame.position.at - (film.frames[0] as FilmFrame).position.at) / 1000;
    if (frame.caption !== (before?.caption ?? '')) view.tell('caption', { sentence: frame.caption, seconds });
    if (frame.isDone && !before?.isDone) view.tell('task', { place: 1, count: 1, text: view.still?.controls.task });
    if (isOver && ms > 0) view.tell('end');
  }
}
