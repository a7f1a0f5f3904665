/** The film of a live run. It grows by a frame whenever the last one has had its time, or the reader makes a move. */
import type { Film, FilmFrame, FilmRequest } from '../../../../scene/figure/film.ts';
import type { LiveMoment, Move, Tick, TickOrder } from '../../../../scene/figure/live.ts';
import { pathOf } from '../../../../scene/kit/geometry.ts';

/** So much of the past is kept, for a video. */
const KEPT_MS = 30_000;
/** A request is drawn after it has ended, so its bead has to be quick to keep up with the cluster. */
const PIXELS_A_MS = 0.35;
/** A figure that is left alone pauses, so that the worker can give its memory back. */
const UNATTENDED_MS = 150_000;

let runs = 0;

export interface LiveSource {
  /** Undefined if the run is no longer wanted. */
  record(order: TickOrder): Promise<Tick | undefined>;
  arrived(): void;
  failed(error: unknown): void;
}

export class LiveFilm {
  latest: Tick | undefined;
  readonly #id = ++runs;
  readonly #source: LiveSource;
  readonly #from: LiveMoment | undefined;
  /** The frames that are asked for, each with its move if it has one. The first is being recorded. */
  readonly #orders: (Move | undefined)[] = [];
  #frames: FilmFrame[] = [];
  #requests: FilmRequest[] = [];
  #ms = 0;
  #dueInMs = 0;
  #unattendedMs = 0;

  constructor(source: LiveSource, from: LiveMoment | undefined) {
    this.#source = source;
    this.#from = from;
  }

  /** It ends just after the present. */
  get film(): Film | undefined {
    if (this.latest === undefined) return undefined;
    const run = { options: this.latest.options, inputs: this.latest.moment.inputs };
    return { frames: this.#frames, requests: this.#requests, durationMs: this.#ms + 1, pixelsAMs: PIXELS_A_MS, run };
  }

  get ms(): number {
    return this.#ms;
  }

  get hasMovesLeft(): boolean {
    return this.#orders.some((move) => move !== undefined);
  }

  get isOver(): boolean {
    return this.#orders.length === 0 && (this.latest?.isAtRest === true || this.#unattendedMs > UNATTENDED_MS);
  }

  /** Asks for a frame at once. */
  make(move?: Move): void {
    this.#unattendedMs = 0;
    this.#order(move);
  }

  advance(ms: number): void {
    if (this.latest === undefined) return;
    this.#ms += ms;
    this.#unattendedMs += ms;
    this.#dueInMs -= ms;
    if (this.#dueInMs <= 0 && this.#orders.length === 0 && !this.isOver) this.#order(undefined);
  }

  #order(move: Move | undefined): void {
    if (this.#orders.push(move) === 1) this.#record().catch(this.#source.failed);
  }

  async #record(): Promise<void> {
    while (this.#orders.length > 0) {
      this.#dueInMs = 0;
      const tick = await this.#source.record({
        id: this.#id,
        from: this.latest?.moment ?? this.#from,
        move: this.#orders[0],
      });
      if (tick === undefined) return;
      this.#add(tick);
      this.#orders.shift();
      this.#source.arrived();
    }
  }

  #add(tick: Tick): void {
    const { frame, requests, shownMs } = tick;
    // Most boxes are as they were, and are then neither kept nor drawn twice.
    const known = new Map(this.#frames.at(-1)?.scene.boxes.map((box) => [JSON.stringify(box), box]));
    const boxes = frame.scene.boxes.map((box) => known.get(JSON.stringify(box)) ?? box);
    const frames = [...this.#frames, { ...frame, scene: { ...frame.scene, boxes }, startMs: this.#ms }].filter(
      ({ startMs, scene }) => startMs > this.#ms - KEPT_MS && scene.width === frame.scene.width,
    );
    const sent = requests.flatMap((request) => {
      const way = frame.ways?.[request.way];
      return way ? { ...request, endMs: this.#ms + pathOf(way.points).length / PIXELS_A_MS } : [];
    });
    const droppedMs = (frames[0] as FilmFrame).startMs;
    this.#frames = frames.map((one) => ({ ...one, startMs: one.startMs - droppedMs }));
    this.#requests = [...this.#requests, ...sent]
      .map((one) => ({ ...one, endMs: one.endMs - droppedMs }))
      .filter(({ endMs }) => endMs > 0);
    this.#ms -= droppedMs;
    this.#dueInMs += shownMs;
    this.latest = tick;
  }
}
