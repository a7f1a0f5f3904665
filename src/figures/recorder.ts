/** Looks at a cluster while a figure runs in it, and keeps each picture that differs from the last. */
import { answered, type WatchedCluster } from '../headless/scene.ts';
import type { Figure, FigureCaption } from '../model/figures/figure.ts';
import { workersIn } from '../model/figures/size.ts';
import { keyOf } from '../model/keys.ts';
import type { Conditions } from '../model/lessons/lesson.ts';
import { isIdea } from '../model/view-addresses.ts';
import type { FigureSight } from '../scene/figure/context.ts';
import type { FilmFrame, Way } from '../scene/figure/film.ts';
import { type FigureScene, figureScene } from '../scene/figure/index.ts';
import type { Size } from '../scene/geometry.ts';
import type { View } from '../scene/scene.ts';
import { podsOf } from '../worker/lessons/counting.ts';
import type { Watch } from '../worker/lessons/watch.ts';
import { COUNTERS } from './phrases.ts';
import { type Ended, RequestLog } from './requests.ts';

export interface Shot extends Omit<FilmFrame, 'startMs' | 'ways'> {
  readonly scene: FigureScene;
  /** Since the shot before it. */
  readonly ended: readonly Ended[];
  /** The same in the picture of an idea, which says itself where its requests run. */
  readonly beads: readonly { readonly sentAt: number; readonly way: string }[];
}

export interface Recording {
  /** With its names filled in. */
  readonly figure: Figure;
  readonly size: Size;
  /** Without one, the figure's own picture is drawn. */
  readonly view?: View;
  /** The pod that `$pod` names. */
  readonly pod?: string;
}

const IDEA_SCALE = 1.125;

/** A pipe in the picture of an idea is known by its ends. */
const wayOf = ({ points }: Way): string => JSON.stringify([points[0], points.at(-1)]);

/** These boxes change all the time, so a change of them alone is not a step. */
const RUNNING = /^(users|counter|clock|logs|events|probe\/.*)$/;
/** Objects that are written all the time, or that only report on others. */
const NOISE = /^(Lease|Event)\//;

export class Recorder {
  readonly shots: Shot[] = [];
  readonly shown = new Set<FigureCaption>();
  /** The captions whose conditions have held at every look. */
  readonly alwaysTrue: Set<FigureCaption>;
  moves = 0;
  isDone = false;
  /** In the cluster's time. */
  lastStepAt: number;
  steps = 0;
  readonly #recording: Recording;
  readonly #watched: WatchedCluster;
  readonly #watch: Watch;
  readonly #requests = new RequestLog();
  readonly #holding = new Set<FigureCaption>();
  readonly #beadIds = new Set<string>();
  #ended: Ended[] = [];
  #pod: string | undefined;
  #caption = '';
  #last = { whole: '', still: '', at: Number.NEGATIVE_INFINITY };
  #hasChanged = true;

  constructor(recording: Recording, watched: WatchedCluster, watch: Watch) {
    const { captions, namespace } = recording.figure;
    this.#recording = recording;
    this.#watched = watched;
    this.#watch = watch;
    this.#pod = recording.pod && keyOf('Pod', namespace, recording.pod);
    this.lastStepAt = watched.cluster.now;
    let faults = 0;
    watched.cluster.observe((frame) => {
      this.#hasChanged ||= frame.faults.length !== faults || frame.objects.some(([key]) => !NOISE.test(key));
      faults = frame.faults.length;
    });
    for (const caption of captions) if (this.#holds(caption)) this.#holding.add(caption);
    this.isDone = recording.figure.task !== undefined && watch.holds(recording.figure.task.until);
    this.alwaysTrue = new Set(this.#holding);
    watched.cluster.publish();
    // Of the requests before the first frame, only the latest say how things stand.
    this.#requests.look(watched.cluster.users());
    this.#say(captions.find(({ when }) => when === 'start'));
    this.#shoot(true);
  }

  /** The captions that still wait for their conditions. */
  get pending(): FigureCaption[] {
    return this.#recording.figure.captions.filter((one) => typeof one.when === 'object' && !this.shown.has(one));
  }

  look(): void {
    const { cluster } = this.#watched;
    const { figure, view } = this.#recording;
    const wasDone = this.isDone;
    this.isDone ||= figure.task !== undefined && this.#watch.holds(figure.task.until);
    const begun = this.pending.filter((caption) => this.#hasComeTrue(caption));
    cluster.publish();
    const isDue = begun.length > 0 || this.isDone !== wasDone;
    // The longer nothing happens, the less often it is worth a picture.
    const apartMs = Math.max(view ? 1_000 : 190, (cluster.now - this.lastStepAt) / 12);
    if (!isDue && !this.#hasChanged && cluster.now < this.#last.at + apartMs) return;
    this.#ended.push(...this.#requests.look(cluster.users()));
    if (begun.length === 0) this.#shoot(isDue);
    for (const caption of begun) {
      this.#say(caption);
      this.#shoot(true);
    }
  }

  /** Drops what was recorded more than `tailMs` after the last step, and shows the closing caption if there is one. */
  cut(tailMs: number, closing?: FigureCaption): void {
    const kept = this.shots.findLastIndex(({ position }) => position.at <= this.lastStepAt + tailMs);
    const last = this.shots[kept] as Shot;
    this.shots.length = kept + 1;
    this.#last = { ...this.#last, whole: '' };
    this.#ended = [];
    if (closing === undefined) return;
    this.#say(closing);
    this.shots.push({ ...last, caption: this.#caption, isStep: true, ended: [], beads: [] });
  }

  #holds({ when }: FigureCaption): boolean {
    return typeof when === 'object' && this.#watch.holds(when as Conditions);
  }

  #hasComeTrue(caption: FigureCaption): boolean {
    if (this.#holds(caption)) return !this.#holding.has(caption);
    this.#holding.delete(caption);
    this.alwaysTrue.delete(caption);
    return false;
  }

  #say(caption: FigureCaption | undefined): void {
    if (caption === undefined) return;
    this.shown.add(caption);
    this.#caption = caption.say;
  }

  #shoot(mustKeep: boolean): void {
    const { cluster } = this.#watched;
    const { live, ...scene } = this.#draw();
    const fresh = live?.beads.filter(({ id }) => !this.#beadIds.has(id)) ?? [];
    for (const { id } of fresh) this.#beadIds.add(id);
    const beads = fresh.map((bead) => ({ sentAt: bead.sentAt, way: wayOf(bead) }));
    if (live) scene.ways = Object.fromEntries(live.beads.map(({ id: _, sentAt: __, ...way }) => [wayOf(way), way]));
    const whole = JSON.stringify(scene);
    const isOwn = this.#recording.view === undefined;
    const still = isOwn ? JSON.stringify(scene.boxes.filter(({ id }) => !RUNNING.test(id))) : whole;
    const isStep = mustKeep || (still !== this.#last.still && (isOwn || this.#hasChanged));
    const isNew = isStep || whole !== this.#last.whole || this.#ended.length + beads.length > 0;
    const before = whole === this.#last.whole ? this.shots.at(-1)?.scene : undefined;
    this.#last = { whole, still, at: cluster.now };
    this.#hasChanged = false;
    if (!isNew) return;
    if (isStep) this.lastStepAt = cluster.now;
    if (isStep) this.steps++;
    const { moves, isDone } = this;
    this.shots.push({
      scene: before ?? scene,
      caption: this.#caption,
      position: cluster.position,
      isStep,
      moves,
      isDone,
      ended: this.#ended.splice(0),
      beads,
    });
  }

  #draw(): FigureScene {
    const { figure, size, view } = this.#recording;
    const isPicture = isIdea(figure.view ?? '');
    if (view !== undefined)
      return answered(
        view,
        this.#watched,
        { hasControls: false, isLive: isPicture, only: figure.show.length > 0 ? figure.show : undefined },
        // The picture of an idea is drawn a little larger, and shown at the size of the figure.
        isPicture ? { width: size.width * IDEA_SCALE, height: size.height * IDEA_SCALE } : size,
      );
    const sight = this.#sight();
    const { queries: _, ...scene } = answered(
      (state, focus) => figureScene(state, focus, size, sight),
      this.#watched,
      {},
      size,
    );
    return scene;
  }

  #sight(): FigureSight {
    const { cluster, state } = this.#watched;
    const { show: parts, namespace, counter, text } = this.#recording.figure;
    if (state.object(this.#pod ?? '') === undefined) {
      const newest = podsOf(cluster, 'all', { namespace })
        .sort((a, b) => Number(a.metadata.resourceVersion) - Number(b.metadata.resourceVersion))
        .at(-1);
      this.#pod = newest && keyOf('Pod', namespace, newest.metadata.name);
    }
    const value = counter && this.#watch.count(counter);
    const isBad = counter?.requests === 'unanswered' && value !== 0;
    return {
      ...{ parts, namespace, workers: workersIn(text), pod: this.#pod, failing: this.#requests.failing },
      counter: counter && {
        label: value === 1 && Object.hasOwn(COUNTERS, counter.label) ? counter.label.slice(0, -1) : counter.label,
        value: value ?? 0,
        isBad,
      },
      elapsedMs: cluster.now - this.#watch.since,
      printed: parts.some((part) => /^(output|terminal)$/.test(part)) ? this.#watch.printed.slice(-30) : [],
    };
  }
}
