/** Runs a figure in a cluster of its own, with the runner of lessons, and records it as a film. */

import type { SimulatedCluster } from '../engine/cluster.ts';
import { watchCluster } from '../headless/scene.ts';
import { TrafficAudit, type TrafficFinding } from '../headless/traffic-audit.ts';
import type { Stop } from '../lessons/format/lesson.ts';
import { sleepMsOf } from '../model/figures/actions.ts';
import {
  type FigureControls,
  firstValueOf,
  isPlayable,
  loneButtonOf,
  settingsOf,
  type Values,
} from '../model/figures/controls.ts';
import { controlsOf, type Figure } from '../model/figures/figure.ts';
import type { FigureLayout } from '../model/figures/size.ts';
import type { ClusterState } from '../model/state/cluster-state.ts';
import { SetbackError } from '../model/steps/setback.ts';
import { filled, type Names, type Step } from '../model/steps/steps.ts';
import { isIdea } from '../model/view-addresses.ts';
import { freshCluster } from '../runs/steps/fresh-cluster.ts';
import { PATIENCE_MS, Performer } from '../runs/steps/performer.ts';
import { errorAt } from '../runs/steps/typed-commands.ts';
import { TERMINAL } from '../runs/steps/watch.ts';
import { whyPodsFail } from '../runs/steps/why-unmet.ts';
import { type Still, stillDrawingOf } from '../scene/figure/drawing.ts';
import type { Film, FilmFrame, Spans } from '../scene/figure/film.ts';
import { figureAt } from './controls/values.ts';
import { defaultsOf } from './defaults.ts';
import { isBeforeFirstFrame, lessonOf, stopsOf, withFlows } from './lesson.ts';
import { Recorder, type Shot } from './recorder.ts';
import { type FigureHost, hostOf, setUp } from './setup.ts';
import { timed } from './timing.ts';

/** The room that a figure has needed in all the runs of its check. */
export type Fit = Pick<Still, 'letters' | 'spans' | 'plan'>;

export interface RecordOptions {
  readonly layout?: FigureLayout;
  readonly spans?: Spans;
  readonly plan?: Still['plan'];
  /** It is recorded for its check, which also measures it and follows its requests. */
  readonly isChecked?: boolean;
  /** Of the switches (1 or 0) and the sliders. */
  readonly value?: Values;
  /** What the reader has done, in order: `true` presses a lone button, and a text is typed. */
  readonly moves?: readonly (true | string | readonly Step[])[];
}

/** A run is over when its picture has not changed for so long: more than a probe needs to fail three times. */
const QUIET_MS = 45_000;
/** In a fault's first minutes: more than the five minutes after which pods are evicted from a node that is gone. */
const QUIET_WITH_FAULT_MS = 320_000;
/** What never ends, such as a CronJob, is cut off after so many steps. */
const MOST_STEPS = 150;
/** Requests go on for so long after the last step, and where nothing else happens. */
const TAIL_MS = 3_200;
const TRAFFIC_ONLY_MS = 8_000;
/** After the last caption, a back-off is followed for so long. */
const REPEATING_MS = 75_000;
const LEAD_MS = 1_500;
/** A sentence among the actions waits until nothing has changed for so long. */
export const AT_REST_MS = 8_000;
/** The picture of an idea has longer pipes, and may show the recent past. */
const IDEA_TAIL_MS = 6_000;

export interface Recorded {
  readonly film: Film;
  readonly recorder: Recorder;
  /** Somewhat after the last frame. */
  readonly cluster: SimulatedCluster;
  readonly traffic: readonly TrafficFinding[];
}

/** A cluster at the figure's first frame. */
export interface Beginning {
  /** The figure for the values of its settings. */
  readonly variant: Figure;
  /** The same with its names filled in. */
  readonly figure: Figure;
  readonly names: Names;
  readonly host: FigureHost;
  readonly state: ClusterState;
  readonly performer: Performer;
  readonly script: readonly Stop[];
  readonly controls: FigureControls;
  recorderFor(options: RecordOptions): Recorder;
}

export function begin(written: Figure, { value }: RecordOptions): Beginning {
  const variant = figureAt(written, value);
  const lesson = lessonOf(variant);
  const watched = watchCluster(freshCluster(variant.cluster, 1));
  const host = hostOf(watched.cluster);
  const names = setUp(host, variant, lesson);
  const figure = { ...filled(variant, names), text: written.text };
  const performer = new Performer(host, figure.files);
  performer.watch.retryMs = 1_000;
  const recorderFor = ({ layout = 'wide', spans, plan, isChecked }: RecordOptions): Recorder =>
    new Recorder(
      { figure, layout, plan, bands: spans?.[layout], isMeasuring: isChecked, pod: names.pod as string | undefined },
      watched,
      performer.watch,
    );
  const script = filled(
    lesson.stops.filter((stop) => !isBeforeFirstFrame(stop)),
    names,
  );
  const hasUsers = watched.cluster.users().some(({ isScript }) => !isScript);
  const controls = controlsOf(variant, hasUsers);
  return { variant, figure, names, state: watched.state, host, performer, script, recorderFor, controls };
}

export type Films = (layout: FigureLayout, value?: Values, moves?: RecordOptions['moves']) => Film;

/** Records each film of a figure once, when it is first asked for. */
export function filmsOf(figure: Figure, { spans, plan }: Fit = {}): Films {
  const known: Record<string, Film> = {};
  return (layout, value = firstValueOf(figure), moves = []) =>
    (known[JSON.stringify([layout, value, moves])] ??= record(figure, {
      layout,
      spans,
      plan,
      value,
      moves,
    }).film);
}

/** What a page shows of a figure before Play. Throws as `record` does. */
export function stillOf(figure: Figure, fit: Fit = {}, filmIn: Films = filmsOf(figure, fit)): Still {
  const { recorderFor, controls } = begin(figure, { value: firstValueOf(figure) });
  const firstIn = (layout: FigureLayout): Shot => recorderFor({ layout, ...fit }).shots[0] as Shot;
  const first = firstIn('wide');
  const isEmpty = first.scene.lack !== undefined;
  const isAtEnd = controls.canPlay && opensAtEnd(figure, first);
  const [wide, narrow] = (['wide', 'narrow'] as const).map((layout) =>
    isAtEnd || isEmpty ? filmIn(layout).frames.at(isAtEnd ? -1 : 0) : firstIn(layout),
  ) as [FilmFrame, FilmFrame];
  const drawings = { wide: stillDrawingOf(wide.scene), narrow: { ...stillDrawingOf(narrow.scene), label: '' } };
  return { ...fit, controls: { ...controls, ...(isAtEnd && { isAtEnd }) }, caption: wide.caption, ...drawings };
}

/** A picture whose subject is created after Play has little to show at first. */
function opensAtEnd(figure: Figure, { scene: { lack, isBlank } }: Shot): boolean {
  const usual = lack !== undefined || (isBlank && !figure.task) ? 'end' : 'start';
  return !loneButtonOf(figure) && (figure.still ?? defaultsOf(figure).still ?? usual) === 'end';
}

/** Throws a `SetbackError`, with the path of the figure's key, for what the cluster refuses or what never happens. */
export function record(written: Figure, options: RecordOptions = {}): Recorded {
  const { value = firstValueOf(written), moves = [], isChecked } = options;
  const { variant, figure, names, host, performer, script, recorderFor, controls } = begin(written, {
    ...options,
    value,
  });
  const recorder = recorderFor(options);
  const audit = isChecked ? new TrafficAudit() : undefined;
  performer.onLook = () => {
    recorder.look();
    audit?.look(host.cluster);
  };
  performer.nextLook = () => recorder.story?.nextAt;
  audit?.look(host.cluster);
  const run = new FigureRun(figure, performer, recorder);
  if (controls.canPlay) run.playScript(script);
  for (const move of moves) {
    const steps = move === true ? figure.buttons[0]?.run : [move].flat();
    run.playMove(filled(withFlows(variant, steps), names), move);
  }
  const isFirstValue = `${value}` === `${firstValueOf(written)}`;
  // In the architecture, each film begins with the sentence about the part that the reader has chosen.
  const beginsWithStill =
    (isFirstValue || written.parts !== undefined) && !opensAtEnd(written, recorder.shots[0] as Shot);
  const film = timed(withoutEmptyStart(recorder.shots), beginsWithStill);
  const traffic = audit?.findings(host.cluster, (recorder.shots.at(-1)?.position.at ?? 0) + 200) ?? [];
  const { cluster, inputs } = host;
  return { film: { ...film, run: { options: figure.cluster, inputs } }, recorder, cluster, traffic };
}

/** A picture whose subject is created after Play begins when it has something to show. */
function withoutEmptyStart(shots: readonly Shot[]): readonly Shot[] {
  const first = shots[0] as Shot;
  const shown = shots.findIndex(({ scene }) => scene.lack === undefined);
  const own = shots[shown];
  if (own === undefined || shown === 0 || own.moves > 0) return shots;
  const { caption, isWritten, isFiller } = first.caption === first.scene.lack ? own : first;
  return [{ ...own, caption, isWritten, isFiller, isStep: true }, ...shots.slice(shown)];
}

/** For how long nothing has to change before a run is over. */
export function quietMsOf(figure: Figure, { faults }: SimulatedCluster, changedAt: number): number {
  const isUnfolding = faults.some(({ since, until }) => until !== undefined || changedAt < since + QUIET_WITH_FAULT_MS);
  return isUnfolding ? QUIET_WITH_FAULT_MS : (defaultsOf(figure).pauseMs ?? QUIET_MS);
}

/** Whether requests flow, apart from those of scripts in pods. */
export const hasVisitors = (cluster: SimulatedCluster): boolean =>
  cluster.users().some(({ isScript, isAsking }) => isAsking && !isScript);

/** The moves that lead to the end of a figure that is not playable. */
export function usualMoves(figure: Figure): NonNullable<RecordOptions['moves']> {
  if (isPlayable(figure)) return [];
  if (figure.buttons.length > 0) return [true];
  return figure.task?.solution ? [figure.task.solution] : [];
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
    const { until, task } = this.#figure;
    const performer = this.#performer;
    const recorder = this.#recorder;
    // The requests are seen to flow before anything changes.
    if (hasVisitors(performer.watch.cluster)) performer.pass(stops.length > 0 ? LEAD_MS : TRAFFIC_ONLY_MS);
    recorder.lastStepAt = performer.watch.cluster.now;
    const isOpen = Boolean(loneButtonOf(this.#figure) ?? task);
    const isOnlyRun = !isOpen && !isPlayable(this.#figure) && settingsOf(this.#figure).length === 0;
    this.#perform(stops, () => {
      if (until === undefined) return this.#untilQuiet(() => isOnlyRun && recorder.captions.pending.length > 0);
      if (!performer.waitFor(until, PATIENCE_MS)) throw performer.never(until, 'until');
      recorder.lastStepAt = performer.watch.cluster.now;
      performer.pass(
        hasVisitors(performer.watch.cluster) || this.#figure.view?.startsWith('idea/probes') ? this.#tailMs : 300,
      );
    });
    recorder.cut(this.#tailMs, isOpen ? undefined : this.#closing);
  }

  playMove(steps: readonly Step[], move: NonNullable<RecordOptions['moves']>[number]): void {
    const { task } = this.#figure;
    const performer = this.#performer;
    const recorder = this.#recorder;
    const { cluster } = performer.watch;
    const path = move === true ? `${this.#figure.buttons[0]?.path}.run` : 'task.solution';
    recorder.moves++;
    recorder.captions.noteMove();
    recorder.lastStepAt = cluster.now;
    const isTyped = typeof move === 'string';
    const isAwaited = (): boolean => !isTyped && (task ? !recorder.isDone : recorder.captions.pending.length > 0);
    this.#perform(stopsOf(steps, path), () => this.#untilQuiet(isAwaited), isTyped);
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
    return isIdea(this.#figure.view ?? '') ? IDEA_TAIL_MS : TAIL_MS;
  }

  get #closing(): Figure['captions'][number] | undefined {
    return this.#recorder.captions.all.find(
      (caption) => caption.when === 'end' && !this.#recorder.captions.shown.has(caption),
    );
  }

  get #isAtWork(): boolean {
    return this.#performer.watch.cluster.terminal(TERMINAL, Number.MAX_SAFE_INTEGER).waitsFor !== 'command';
  }

  /** Each stop begins when the one before it is done. The last one may go on while `finish` lets time pass. */
  #perform(stops: readonly Stop[], finish: () => void, mayFail = this.#figure.show.includes('output')): void {
    const performer = this.#performer;
    const { cluster } = performer.watch;
    const { story } = this.#recorder;
    const check = ({ name: path, do: [step] = [] }: Stop): void => {
      if (typeof step !== 'string' || mayFail || this.#isAtWork || cluster.terminal(TERMINAL).status === 0) return;
      throw new SetbackError({
        why: 'refused',
        path: `${path}.status`,
        what: errorAt(cluster, TERMINAL) ?? step,
        instead: whyPodsFail(cluster),
      });
    };
    for (const [i, stop] of stops.entries()) {
      const caption = this.#recorder.captions.all.find(({ path }) => path === stop.name);
      if (caption !== undefined) {
        // What the action before it has set off comes first, unless that was a wait.
        const isOver = (): boolean =>
          cluster.now > this.#recorder.lastStepAt + AT_REST_MS && !story?.isUnderWay(cluster.now);
        const [before] = stops[i - 1]?.do ?? [];
        const waits = before !== undefined && !`${before}`.startsWith('sleep ');
        if (waits) performer.pass(QUIET_WITH_FAULT_MS, isOver);
        this.#recorder.tell(caption, waits);
        continue;
      }
      // The picture of the cluster has room for the story of one command.
      if (stop.do && story && isIdea(this.#figure.view ?? ''))
        performer.pass(PATIENCE_MS, () => !story.isUnderWay(cluster.now));
      // The action may end the state that a caption is still waiting to describe.
      if (stop.do && sleepMsOf(stop.do[0]) === undefined) this.#recorder.tellDue();
      performer.together(stop.do ?? [], stop.name);
      if (stop.do) this.#recorder.noteAct(sleepMsOf(stop.do[0]) !== undefined);
      // An author who ends with `sleep` wants that time to be seen.
      const isLast = stop === stops.at(-1);
      const lingers =
        isLast && stop.name.startsWith('run') && !this.#figure.until && /^sleep \d\d?$/.test(`${stop.do?.[0]}`);
      if (isLast && stop.until === undefined && !lingers) break;
      performer.until(stop.until, stop.name);
      if (lingers) this.#recorder.lastStepAt = cluster.now;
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
    const performer = this.#performer;
    const recorder = this.#recorder;
    const { cluster } = performer.watch;
    const limit = recorder.steps + MOST_STEPS;
    const actedAt = cluster.now;
    performer.pass(PATIENCE_MS, () => {
      const quietMs = quietMsOf(this.#figure, cluster, recorder.lastStepAt);
      const isQuiet = cluster.now > Math.max(actedAt, recorder.lastStepAt) + quietMs;
      const isTold = cluster.now > Math.max(actedAt, recorder.captions.saidAt) + REPEATING_MS && this.#onlyRepeats;
      return recorder.steps > limit || ((isQuiet || isTold) && !isAwaited());
    });
  }

  /** All captions have been shown, and a container is tried again and again. */
  get #onlyRepeats(): boolean {
    const { namespace } = this.#figure;
    const captions = this.#recorder.captions.all;
    const { watch } = this.#performer;
    const where = { 'status.containerStatuses.*.state.waiting.reason': { contains: 'BackOff' } };
    return (
      captions.length > 1 &&
      this.#recorder.captions.shown.size === captions.length &&
      !this.#isAtWork &&
      watch.cluster.faults.every(({ until }) => until === undefined) &&
      watch.count({ pods: 'all', namespace, where }) > 0
    );
  }
}
