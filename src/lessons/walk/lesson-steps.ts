/** The steps of a lesson in a replay, with their captions. Videos, handouts and `kube-orrery render` draw them. */

import { createStore } from 'zustand/vanilla';
import type { Beat, Telling } from '../../model/protocol/story.ts';
import type { PrintedLine } from '../../model/steps/printed-lines.ts';
import { SetbackError } from '../../model/steps/setback.ts';
import { type Files, filled } from '../../model/steps/steps.ts';
import { isLessonMap } from '../../model/view-addresses.ts';
import { beatStep, beginningsOf, type Step } from '../../replay/steps.ts';
import { linksOf } from '../../scene/kit/chain.ts';
import { LOOK_BEYOND_MS, type StopData } from '../format/calls.ts';
import { clusterOf } from '../format/cluster.ts';
import { type Lesson, type Stop, shownAt, startOf } from '../format/lesson.ts';
import { editedIn } from '../format/stop-files.ts';
import { isPlayed } from '../format/stop-kinds.ts';
import { variablesOf } from '../format/variation.ts';
import { isStepOfStop, stopDataOf, type Visited, viewOfStop } from './visits.ts';
import { Walk } from './walk.ts';
import '../../words/index.ts';
import type { Replay } from '../../replay/replay.ts';
import { TEXT as STAGE } from '../../scene/kit/diagram-text.ts';

export interface LessonStep extends Step {
  /** The stop's place in the lesson, and the stop with its names filled in. */
  readonly index: number;
  readonly stop: Stop;
  /** Each stop has one `before` and one `reached`, and between them the steps of its story if those were asked for. */
  readonly phase: 'before' | 'playing' | 'reached';
  /** The files that the stop edits, as the lesson provides them. */
  readonly files?: Files;
  readonly printed?: readonly PrintedLine[];
  /** The value at which the stop's control is shown. */
  readonly value?: number;
}

/** A lesson cannot go on at one of its stops. */
export class StopError extends Error {
  override name = 'StopError';
  readonly index: number;
  readonly setback: SetbackError['setback'];

  constructor(index: number, { message, setback }: SetbackError) {
    super(`stops[${index}].${message}`);
    this.index = index;
    this.setback = setback;
  }
}

/** Plays a lesson in a new cluster. Tasks and goals are solved with their solutions, and a control is set as its question has it. */
export async function* lessonSteps(replay: Replay, lesson: Lesson, telling?: Telling): AsyncGenerator<LessonStep> {
  const seed = lesson.cluster?.seed ?? 1;
  await replay.create({ ...clusterOf(lesson), seed });
  const store = createStore<Visited>(() => ({ lesson, variables: variablesOf(lesson, seed), visits: [] }));
  const walk = new Walk(replay.stepper, store, () => replay.state.now);
  let heldBack: Beat['heldBack'];
  for (const index of lesson.stops.keys()) {
    try {
      await walk.enter(index);
      heldBack = yield* stopSteps(replay, walk, lesson, index, stopDataOf(store.getState(), index), telling, heldBack);
    } catch (error) {
      throw error instanceof SetbackError ? new StopError(index, error) : error;
    }
  }
}

/** A stop may end in the middle of a story. What is held back then is returned, and the next stop begins with it. */
async function* stopSteps(
  replay: Replay,
  walk: Walk,
  lesson: Lesson,
  index: number,
  stopData: StopData,
  telling: Telling | undefined,
  heldBefore: Beat['heldBack'],
): AsyncGenerator<LessonStep, Beat['heldBack']> {
  let heldBack = heldBefore;
  const stop = filled(stopData.stop, stopData.names);
  const view = viewOfStop(lesson, index, stopData.names);
  const only = shownAt(lesson, index);
  const note = `${STAGE.step(index + 1, lesson.stops.length)} · ${stop.name}`;
  const began = replay.state.now;
  const focus = {
    only,
    choices: stop.choices,
    ...((stop.prepare ?? stop.choices?.cards) && { staging: { secrets: { before: began } } }),
  };
  const doneAt = (share: number): number => (index + share) / lesson.stops.length;
  const still = (phase: LessonStep['phase'], ...sentences: (string | undefined)[]): LessonStep => {
    const lines = sentences.flatMap((text) => (text === undefined ? [] : { text: text.replaceAll('`', '') }));
    const done = doneAt(phase === 'before' ? 0 : 1);
    return {
      index,
      stop,
      phase,
      view,
      done,
      to: replay.state.now,
      focus: { ...focus, points: stop.look, heldBack },
      caption: { lines, note },
    };
  };
  const reached = (): LessonStep => still('reached', stop.say ?? stop.intro);

  const edited = Object.entries(stopData.files).filter(([name]) => editedIn(stop).includes(name));
  const files = filled(Object.fromEntries(edited), stopData.names);
  yield { ...still('before', stop.intro, stop.question?.ask, stop.goal?.text), files };
  if (stop.control !== undefined) {
    const value = stop.control.asked ?? startOf(stop.control);
    // A control is tried aside, so the lesson goes on from the run as it was.
    const run = await replay.query({ ask: 'run', isQuick: true });
    const other = stop.control.choices?.[value]?.cluster;
    if (other !== undefined) await replay.create({ ...run.options, ...other });
    const { printed, end } = await replay.call('lessons', 'attempt', { stopData, value, isKept: true });
    await replay.pass(end);
    yield { ...reached(), printed, value };
    await replay.load(run);
  } else if (isPlayed(stop)) {
    const { since, end, printed } = await walk.begin(index);
    // A stop without actions goes on with the story of the last one, as on the page.
    const actedAt = stop.do ? since : beginningsOf(await replay.query({ ask: 'run', isQuick: true })).at(-1);
    const asked = { since: actedAt ?? since, telling: telling ?? 'gist', until: end + LOOK_BEYOND_MS };
    const story = telling || stop.until || isLessonMap(view) ? await replay.call('run', 'story', asked) : undefined;
    const own = story?.beats.filter(({ to }) => stop.do !== undefined || to > since) ?? [];
    const told = own.filter((beat) => isStepOfStop(beat, end, only));
    const beats = telling ? told : [];
    for (const [i, beat] of beats.entries()) {
      const step = beatStep(beat, note);
      yield {
        ...step,
        index,
        stop,
        view,
        phase: 'playing',
        focus: { ...step.focus, ...focus },
        done: doneAt((i + 1) / (beats.length + 1)),
      };
    }
    await replay.pass(end);
    heldBack = story?.beats.findLast(({ to }) => to <= end)?.heldBack;
    const last = reached();
    const links = telling || isLessonMap(view) ? linksOf(told) : [];
    yield { ...last, printed, focus: { ...last.focus, ...(links.length > 0 && { chain: { links } }) } };
  } else {
    await solve(replay, stopData);
    yield reached();
  }
  return heldBack;
}

/** After a repair, the users' requests show within this time that it has worked. */
const RECOVERY_MS = 30_000;

/** A version for students has no solutions. Its cluster stays as it is. */
async function solve(replay: Replay, stopData: StopData): Promise<void> {
  const { name, tasks, goal } = stopData.stop;
  if (tasks?.every(({ solution }) => solution?.length > 0))
    await replay.call('lessons', 'solve', { stopData, since: replay.state.now, marks: [] });
  if (!goal?.solution?.length) return;
  await replay.call('lessons', 'enter', { ...stopData, stop: { name, prepare: goal.solution } });
  await replay.pass(replay.state.now + RECOVERY_MS);
}
