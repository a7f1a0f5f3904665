/** Runs a figure in a cluster of its own, with the runner of lessons, and records it as a film. */
import type { SimulatedCluster } from '../engine/cluster.ts';
import { watchCluster } from '../headless/scene.ts';
import { controlsOf, type Figure, firstValueOf } from '../model/figures/figure.ts';
import { type FigureLayout, sizeOf } from '../model/figures/size.ts';
import { LessonError } from '../model/lessons/calls.ts';
import { filled, type Step, type Stop } from '../model/lessons/lesson.ts';
import { IDEAS, isIdea, parseViewAddress, VIEW_NAMES, type ViewName } from '../model/view-addresses.ts';
import { drawingOf, type Still } from '../scene/figure/drawing.ts';
import type { Film } from '../scene/figure/film.ts';
import type { View } from '../scene/scene.ts';
import { loadViewMaker, type ViewMaker } from '../scene/views.ts';
import { PATIENCE_MS, Performer } from '../worker/lessons/performer.ts';
import { TERMINAL } from '../worker/lessons/watch.ts';
import { figureAt, isBeforeFirstFrame, lessonOf, stopsOf } from './lesson.ts';
import { Recorder, type Shot } from './recorder.ts';
import { emptyCluster, hostOf, setUp } from './setup.ts';
import { timed } from './timing.ts';

export interface RecordOptions {
  readonly layout?: FigureLayout;
  /** Of the switch (1 or 0) or the slider. */
  readonly value?: number;
  /** What the reader has done, in order: `true` presses the button, and a text is typed. */
  readonly moves?: readonly (true | string | readonly Step[])[];
}

/** A run is over when its picture has not changed for so long: more than a probe needs to fail three times. */
const QUIET_MS = 45_000;
/** While a fault lasts: more than the five minutes after which pods are evicted from a node that is gone. */
const QUIET_WITH_FAULT_MS = 320_000;
/** What never ends, such as a CronJob, is cut off after so many steps. */
const MOST_STEPS = 150;
/** Requests go on for so long after the last step, and where nothing else happens. */
const [TAIL_MS, TRAFFIC_ONLY_MS] = [1_500, 8_000];
/** The picture of an idea is looked at less often, and its pipes are longer. */
const IDEA_TAIL_MS = 6_000;

const makers = new Map<string, ViewMaker>();

/** Recording cannot wait for a script, so all views are loaded before it. */
export async function loadFigureViews(): Promise<void> {
  const addresses = [...VIEW_NAMES.filter((view) => view !== 'idea/NAME'), ...IDEAS.map((idea) => `idea/${idea}`)];
  const load = async (address: string): Promise<unknown> =>
    makers.set(
      address,
      await (isIdea(address) ? loadViewMaker('idea/NAME', address.slice(5)) : loadViewMaker(address as ViewName)),
    );
  await Promise.all(addresses.map(load));
}

function viewAt(address: string): View {
  const { view = '', names = [] } = parseViewAddress(address) ?? {};
  const maker = makers.get(view === 'idea/NAME' ? `idea/${names[0]}` : view);
  if (!maker) throw new Error(`The view ${address} has not been loaded.`);
  return maker(...names);
}

export interface Recorded {
  readonly film: Film;
  readonly recorder: Recorder;
  /** Somewhat after the last frame. */
  readonly cluster: SimulatedCluster;
}

/** A cluster at the figure's first frame. */
function begin(written: Figure, value: number | undefined) {
  const variant = figureAt(written, value);
  const lesson = lessonOf(variant);
  const watched = watchCluster(emptyCluster(variant));
  const host = hostOf(watched.cluster);
  const names = setUp(host, variant, lesson);
  const figure = { ...filled(variant, names), text: written.text };
  const performer = new Performer(host, figure.files);
  performer.watch.retryMs = 1_000;
  const view = figure.view === undefined ? undefined : viewAt(figure.view);
  const recorderFor = (layout: FigureLayout): Recorder => {
    const { width, height } = sizeOf(figure.text, layout);
    return new Recorder(
      { figure, size: { width, height }, view, pod: names.pod as string | undefined },
      watched,
      performer.watch,
    );
  };
  const script = filled(
    lesson.stops.filter((stop) => !isBeforeFirstFrame(stop)),
    names,
  );
  return { figure, names, host, performer, script, recorderFor };
}

/** What a page shows of a figure before Play. Throws as `record` does. */
export function stillOf(figure: Figure): Still {
  const { recorderFor } = begin(figure, firstValueOf(figure));
  const [wide, narrow] = (['wide', 'narrow'] as const).map((layout) => recorderFor(layout).shots[0]) as [Shot, Shot];
  return {
    controls: controlsOf(figure),
    caption: wide.caption,
    wide: drawingOf(wide.scene),
    narrow: drawingOf(narrow.scene),
  };
}

/** Throws a `LessonError`, with the path of the figure's key, for what the cluster refuses or what never happens. */
export function record(written: Figure, options: RecordOptions = {}): Recorded {
  const { layout = 'wide', value = firstValueOf(written), moves = [] } = options;
  const { figure, names, host, performer, script, recorderFor } = begin(written, value);
  const recorder = recorderFor(layout);
  performer.onLook = () => recorder.look();
  const run = new FigureRun(figure, performer, recorder);
  if (controlsOf(written).canPlay) run.playScript(script);
  for (const move of moves)
    run.playMove(move === true ? (figure.button?.run ?? []) : filled([move].flat(), names), move);
  const film = { ...timed(recorder.shots), run: { options: figure.cluster, inputs: host.inputs } };
  return { film, recorder, cluster: host.cluster };
}

class FigureRun {
  readonly #figure: Figure;
  readonly #performer: Performer;
  readonly #recorder: Recorder;

  constructor(figure: Figure, performer: Performer, recorder: Recorder) {
    this.#figure = figure;
    this.#performer = performer;
    this.#recorder = recorder;
  }

  playScript(stops: readonly Stop[]): void {
    const { until, traffic, button, task, switch: toggle, slider } = this.#figure;
    const [performer, recorder] = [this.#performer, this.#recorder];
    // The requests are seen to flow before anything changes.
    if (traffic) performer.pass(stops.length > 0 ? this.#tailMs : TRAFFIC_ONLY_MS);
    recorder.lastStepAt = performer.watch.cluster.now;
    const isOpen = Boolean(button ?? task);
    this.#perform(stops, () => {
      if (until === undefined)
        return this.#untilQuiet(() => !isOpen && !toggle && !slider && recorder.pending.length > 0);
      if (!performer.pass(PATIENCE_MS, () => performer.watch.holds(until))) throw performer.never(until, 'until');
      recorder.lastStepAt = performer.watch.cluster.now;
      performer.pass(traffic ? this.#tailMs : 300);
    });
    recorder.cut(this.#tailMs, isOpen ? undefined : this.#closing);
  }

  playMove(steps: readonly Step[], move: NonNullable<RecordOptions['moves']>[number]): void {
    const { task } = this.#figure;
    const [performer, recorder] = [this.#performer, this.#recorder];
    const { cluster } = performer.watch;
    const path = move === true ? 'button.run' : 'task.solution';
    recorder.moves++;
    recorder.lastStepAt = cluster.now;
    const stops = stopsOf(steps, path);
    const isTyped = typeof move === 'string';
    this.#perform(
      stops,
      () => this.#untilQuiet(() => !isTyped && (task ? !recorder.isDone : recorder.pending.length > 0)),
      isTyped,
    );
    // A command that goes on, such as `kubectl get -w`, would swallow the next one.
    if (isTyped && this.#isAtWork) {
      const isEditing = cluster.terminal(TERMINAL).editor !== undefined;
      const act = isEditing ? ({ act: 'leaveEditor' } as const) : ({ act: 'type', text: '\x03' } as const);
      performer.together([{ act: { ...act, terminal: TERMINAL } }], path);
      performer.pass(300);
    }
    recorder.cut(this.#tailMs, task === undefined || recorder.isDone ? this.#closing : undefined);
  }

  get #tailMs(): number {
    return this.#figure.traffic && isIdea(this.#figure.view ?? '') ? IDEA_TAIL_MS : TAIL_MS;
  }

  get #closing(): Figure['captions'][number] | undefined {
    return this.#figure.captions.find((caption) => caption.when === 'end' && !this.#recorder.shown.has(caption));
  }

  get #isAtWork(): boolean {
    return this.#performer.watch.cluster.terminal(TERMINAL, Number.MAX_SAFE_INTEGER).waitsFor !== 'command';
  }

  /** Each stop begins when the one before it is done. The last one may go on while `finish` lets time pass. */
  #perform(stops: readonly Stop[], finish: () => void, mayFail = this.#figure.show.includes('output')): void {
    const performer = this.#performer;
    const { cluster } = performer.watch;
    const check = ({ name: path, do: [step] = [] }: Stop): void => {
      if (typeof step !== 'string' || mayFail || this.#isAtWork || cluster.terminal(TERMINAL).status === 0) return;
      const lines = performer.watch.printed.map(({ text, isCommand }) => (isCommand ? '' : text));
      const own = lines.slice(lines.lastIndexOf('') + 1);
      throw new LessonError({
        why: 'refused',
        path: `${path}.status`,
        what: own.find((line) => /error/i.test(line)) ?? own[0] ?? step,
      });
    };
    for (const stop of stops) {
      performer.together(stop.do ?? [], stop.name);
      if (stop === stops.at(-1) && stop.until === undefined) break;
      performer.until(stop.until, stop.name);
      check(stop);
    }
    try {
      finish();
    } finally {
      // A command that has failed is the reason why nothing else came true.
      if (stops.length > 0) check(stops.at(-1) as Stop);
    }
  }

  /** Lets time pass until the picture has come to rest, and for longer while something `isAwaited`. */
  #untilQuiet(isAwaited: () => boolean): void {
    const [performer, recorder] = [this.#performer, this.#recorder];
    const { cluster } = performer.watch;
    const limit = recorder.steps + MOST_STEPS;
    performer.pass(PATIENCE_MS, () => {
      const quietMs = cluster.faults.length > 0 ? QUIET_WITH_FAULT_MS : QUIET_MS;
      return recorder.steps > limit || (cluster.now > recorder.lastStepAt + quietMs && !isAwaited());
    });
  }
}
