/** The steps of a run or a lesson in a replay, with their captions. Videos, handouts and `kube-orrery render` draw them. */
import { createStore } from 'zustand/vanilla';
import { LOOK_BEYOND_MS, type StopData } from '../../lessons/format/calls.ts';
import { type Lesson, type Stop, shownAt, startOf } from '../../lessons/format/lesson.ts';
import { editedIn } from '../../lessons/format/stop-files.ts';
import { isPlayed } from '../../lessons/format/stop-kinds.ts';
import { variablesOf } from '../../lessons/format/variation.ts';
import { isStepOfStop, stopDataOf, type Visited, viewOfStop } from '../../lessons/walk/visits.ts';
import { Walk } from '../../lessons/walk/walk.ts';
import type { Beat, Telling } from '../../model/protocol/story.ts';
import type { Run } from '../../model/runs/run.ts';
import type { PrintedLine } from '../../model/steps/printed-lines.ts';
import { SetbackError } from '../../model/steps/setback.ts';
import { type Files, filled } from '../../model/steps/steps.ts';
import type { Caption } from '../../scene/kit/caption.ts';
import type { Focus } from '../../scene/kit/focus.ts';
import { type Sentence, sentenceOf, waitText, writtenSentence } from '../../scene/kit/sentence.ts';
import { durationText } from '../../words/duration.ts';
import '../../words/index.ts';
import { TEXT as STAGE } from '../../scene/kit/diagram-text.ts';
import type { Replay } from './replay.ts';

export interface Step {
  /** Virtual time at which all of it has happened. The replay is not later than that, and whoever draws takes it there. */
  readonly to: number;
  /** Absent where the reader chooses. */
  readonly view?: string;
  readonly focus: Focus;
  readonly caption?: Caption;
  /** For a step of a story: its messages, and what is said while the time before it is skipped. */
  readonly beat?: Beat;
  readonly captionOfWait?: Caption;
  /** How much of the whole is done with it, from 0 to 1. */
  readonly done: number;
}

/** The moments at which something was done in a run. A story begins at each. */
export const beginningsOf = ({ inputs }: Run): number[] => [...new Set(inputs.map(({ at }) => at))];

/** The steps of the stories that begin at these moments of the loaded run. */
export async function storySteps(replay: Replay, beginnings: readonly number[], telling: Telling): Promise<Step[]> {
  const told: { beat: Beat; to: number }[] = [];
  for (const since of beginnings) {
    const { beats, endsAt } = await replay.call('run', 'story', { since, telling });
    for (const beat of beats)
      if (beat.fact.say !== 'nothing-changed' || beginnings.length === 1)
        told.push({ beat, to: beat === beats.at(-1) ? Math.max(beat.to, endsAt) : beat.to });
  }
  return told.map(({ beat, to }, i) => ({
    ...beatStep(beat, STAGE.step(i + 1, told.length)),
    to,
    done: (i + 1) / told.length,
  }));
}

function beatStep(beat: Beat, place: string): Omit<Step, 'done'> {
  const { laterMs, meanwhile } = beat;
  const sentence = sentenceOf(beat);
  const captionOf = ({ lines }: Sentence, ...notes: (string | false | undefined)[]): Caption => ({
    lines: lines.map((line, i) => ({ ...line, isBold: i === 0 })),
    note: notes.filter(Boolean).join(' · '),
  });
  const later = laterMs !== undefined && STAGE.later(durationText(laterMs));
  return {
    beat,
    to: beat.to,
    focus: { step: beat, numbered: sentence.numbered },
    caption: captionOf(sentence, place, later, meanwhile && STAGE.meanwhile(meanwhile.unanswered, meanwhile.requests)),
    captionOfWait: captionOf(writtenSentence({ lead: waitText(beat) }), place),
  };
}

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
  await replay.create({ ...lesson.cluster, seed });
  const store = createStore<Visited>(() => ({ lesson, variables: variablesOf(lesson, seed), visits: [] }));
  const walk = new Walk(replay.stepper, store, () => replay.state.now);
  for (const index of lesson.stops.keys()) {
    try {
      await walk.enter(index);
      yield* stopSteps(replay, walk, lesson, index, stopDataOf(store.getState(), index), telling);
    } catch (error) {
      throw error instanceof SetbackError ? new StopError(index, error) : error;
    }
  }
}

async function* stopSteps(
  replay: Replay,
  walk: Walk,
  lesson: Lesson,
  index: number,
  stopData: StopData,
  telling: Telling | undefined,
): AsyncGenerator<LessonStep> {
  const stop = filled(stopData.stop, stopData.names);
  const view = viewOfStop(lesson, index, stopData.names);
  const only = shownAt(lesson, index);
  const note = `${STAGE.step(index + 1, lesson.stops.length)} · ${stop.name}`;
  const began = replay.state.now;
  const focus = { only, choices: stop.choices, ...((stop.prepare ?? stop.choices?.cards) && { commandsFrom: began }) };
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
      focus: { ...focus, points: stop.look },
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
    const story = telling && (await replay.call('run', 'story', { since, telling, until: end + LOOK_BEYOND_MS }));
    const beats = story?.beats.filter((beat) => isStepOfStop(beat, end, only)) ?? [];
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
    yield { ...reached(), printed };
  } else {
    await solve(replay, stopData);
    yield reached();
  }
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
