/** Tries a figure's controls as readers might, in a number of runs that grows only with the number of controls. */

import { TrafficAudit } from '../../headless/traffic-audit.ts';
import { sleepMsOf } from '../../model/figures/actions.ts';
import {
  firstValueOf,
  isLive,
  isSlider,
  listOfValues,
  type Setting,
  settingsOf,
  type Values,
  valuesOf,
} from '../../model/figures/controls.ts';
import type { Figure, FigureMistake } from '../../model/figures/figure.ts';
import type { FilmFrame } from '../../scene/figure/film.ts';
import type { LiveMoment, Move, Tick } from '../../scene/figure/live.ts';
import { LiveRun } from '../live/run.ts';
import type { Recorded, RecordOptions } from '../record.ts';
import { TEXT } from '../text.ts';
import { timed } from '../timing.ts';

export type Found = readonly [path: string, what: string, level?: FigureMistake['level']];

/** The time between two moves, which is enough for pods to start. */
const BETWEEN_MS = 12_000;
/** Long enough for the pods of a dead node to be replaced. */
const PATIENT_MS = 400_000;
/** A command that takes longer, such as a drain that is refused, goes on beside the next move. */
const COMMAND_MS = 40_000;
const LONGEST_FRAME_MS = 60_000;
const MOST_FRAMES = 80;

/** A setting's other positions, or the ends of its range. */
const otherValuesOf = (setting: Setting): number[] =>
  (isSlider(setting) ? [setting.from, setting.to] : [1, 0]).filter((value) => value !== Number(setting.start));

function shownValue(setting: Setting, value: number): string {
  if (isSlider(setting)) return `${value}`;
  return value ? TEXT.on : TEXT.off;
}

interface Start {
  readonly value: Values | undefined;
  /** Adds to a finding which position it is about. */
  withValue(what: string): string;
}

/** The first values, and then those with one change of a setting that restarts the figure. */
export function startsOf(figure: Figure): Start[] {
  // The architecture's demos are known to play in its own cluster, and with its own words.
  if (figure.parts && figure.keys.some((key) => ['cluster', 'words', 'hide'].includes(key)))
    return [undefined, ...figure.parts.flatMap(({ work, stop }) => [work, stop])].map((value) => ({
      value,
      withValue: (what) => what,
    }));
  const settings = settingsOf(figure);
  const first = firstValueOf(figure);
  const startWith = (setting: Setting, value: number): Start => ({
    value: valuesOf(listOfValues(first).with(settings.indexOf(setting), value)),
    withValue: (what) => TEXT.withValue(setting.label, shownValue(setting, value), what),
  });
  const restarting = settings.filter((setting) => !isLive(setting));
  const [one] = restarting;
  return [
    one ? startWith(one, Number(one.start)) : { value: first, withValue: (what) => what },
    ...restarting.flatMap((setting) => otherValuesOf(setting).map((value) => startWith(setting, value))),
  ];
}

/** For each control that acts on the running cluster, the moves that try it. A switch is also turned back. */
function movesOf(figure: Figure): Move[][] {
  const ofSettings = settingsOf(figure).map((one, setting) => {
    const values = isSlider(one) ? otherValuesOf(one) : [...otherValuesOf(one), Number(one.start)];
    return isLive(one) ? values.map((value) => ({ setting, value })) : [];
  });
  return [...ofSettings.filter(({ length }) => length > 0), ...figure.buttons.map((_, button) => [{ button }])];
}

/** One of each kind of thing that can be done in the picture. */
function touchesOf({ scene: { touches = [] } }: FilmFrame): Move[] {
  return ['delete', 'scale', 'power'].flatMap((kind) => {
    const touch = touches.findLast(({ act }) => act.do === kind);
    return touch ? { touch: touch.act, label: touch.label } : [];
  });
}

/** Plays these moves from the end of a script. While something `isAwaited`, it waits once: for the first fault, or at the end. */
export function playMoves(
  figure: Figure,
  options: RecordOptions,
  script: Recorded,
  moves: readonly Move[],
  isAwaited: (run: LiveRun) => boolean = () => false,
): Recorded & Pick<LiveRun, 'failures'> {
  const from: LiveMoment = { ...(script.film.frames.at(-1) as FilmFrame), inputs: script.film.run.inputs };
  const run = new LiveRun(figure, { ...options, isChecked: true }, from);
  const { cluster, recorder, failures } = run;
  const audit = new TrafficAudit();
  let tick: Tick | undefined;
  let patientUntil: number | undefined;
  audit.look(cluster);
  for (const move of moves) {
    const movedAt = cluster.now;
    tick = run.tick(move);
    for (let frame = 0; frame < MOST_FRAMES && !run.isQuiet; frame++) {
      if (cluster.faults.length > 0 || move === moves.at(-1)) patientUntil ??= movedAt + PATIENT_MS;
      const sequence = tick.moment.sequences?.find((one) => one.move === recorder.moves);
      const ofSequence = sequence?.terminal ? COMMAND_MS : PATIENT_MS;
      const allowedMs = sequence === undefined ? BETWEEN_MS : ofSequence;
      const isPatient = cluster.now < (patientUntil ?? 0) && isAwaited(run);
      if (cluster.now > movedAt + allowedMs && !isPatient) break;
      tick = run.tick(undefined, Math.min(3 * (cluster.now - movedAt), LONGEST_FRAME_MS));
      audit.look(cluster);
    }
  }
  const film = { ...timed(recorder.shots), run: { ...script.film.run, inputs: (tick?.moment ?? from).inputs } };
  // Whoever breaks things on purpose needs no note that requests are lost.
  const traffic = audit.findings(cluster, cluster.now).filter(({ level }) => level !== 'note');
  return { film, recorder, cluster, traffic, failures };
}

/** Tries all controls in the written order, in the opposite one, and each by itself. `scripts` are the runs without moves. */
export function tryControls(figure: Figure, scripts: readonly Recorded[]): { runs: Recorded[]; found: Found[] } {
  const script = scripts[0] as Recorded;
  const controls = movesOf(figure);
  const touches = touchesOf(script.film.frames.at(-1) as FilmFrame);
  const inOrder = [...controls.flatMap((moves) => moves.slice(0, 1)), ...controls.flatMap((moves) => moves.slice(1))];
  const solution = (figure.task?.solution ?? []).map((step) => ({ step }));
  // Waiting cannot fail and is costly to play, so once is enough.
  const acting = controls.filter((moves) => !moves.every((move) => onlyWaits(figure, move)));
  // The first and the last control already begin one of the two orders.
  const others = acting.length > 1 ? [acting.toReversed().flat(), ...acting.slice(1, -1)] : [];
  const orders = [inOrder, ...others, touches, solution];
  const runs: Recorded[] = [];
  const isAwaited = (run: LiveRun): boolean => {
    const recorders = [...scripts, ...runs, run].map(({ recorder }) => recorder);
    const shown = recorders.flatMap(({ captions }) => [...captions.shown].map(({ path }) => path));
    const isOpen = figure.task !== undefined && !recorders.some(({ isDone }) => isDone);
    return isOpen || run.recorder.captions.pending.some(({ path }) => !shown.includes(path));
  };
  const worked = new Set<Move>();
  const failed = new Map<Move, { readonly path: string; readonly why: string; readonly before: readonly Move[] }>();
  for (const moves of orders.filter(({ length }) => length > 0)) {
    const { plan } = ([...scripts, ...runs].at(-1) as Recorded).recorder.camera;
    const isPatient = [inOrder, touches, solution].includes(moves);
    const run = playMoves(figure, { plan }, script, moves, isPatient ? isAwaited : undefined);
    runs.push(run);
    for (const [i, move] of moves.entries()) {
      const failure = run.failures.find((one) => one.move === i + 1);
      if (failure === undefined) worked.add(move);
      else failed.set(move, { path: `${failure.path}[${failure.index}]`, why: failure.why, before: moves.slice(0, i) });
    }
  }
  const found = [...failed].map(([move, { path, why, before }]): Found => {
    const mayFail = worked.has(move) || 'touch' in move || figure.show.includes('output');
    const order = before.map((one) => `"${labelOf(figure, one)}"`).join(', ');
    return mayFail
      ? [path, TEXT.controls.mayFail(why, order || undefined), 'note']
      : [path, TEXT.controls.alwaysFails(why)];
  });
  const hasTouches = [...scripts, ...runs].some(({ film }) => film.frames.some(({ scene }) => scene.touches?.length));
  if (figure.interactive && !hasTouches) found.push(['interactive', TEXT.controls.nothingToTouch, 'warning']);
  return { runs, found };
}

const onlyWaits = ({ buttons }: Figure, move: Move): boolean =>
  'button' in move && (buttons[move.button]?.run ?? []).every((step) => sleepMsOf(step) !== undefined);

function labelOf(figure: Figure, move: Move): string {
  if ('button' in move) return figure.buttons[move.button]?.label ?? '';
  if (!('setting' in move)) return 'label' in move ? move.label : (figure.task?.text ?? '');
  const setting = settingsOf(figure)[move.setting] as Setting;
  return `${setting.label} ${shownValue(setting, move.value)}`;
}
