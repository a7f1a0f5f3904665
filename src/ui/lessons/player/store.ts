import type { StopData } from '../../../lessons/format/calls.ts';
import type { ExamAttempt } from '../../../lessons/format/exam.ts';
import type { Evidence, Stop } from '../../../lessons/format/lesson.ts';
import { stopDataOf, type Visit, type Visited } from '../../../lessons/walk/visits.ts';
import type { Beat } from '../../../model/protocol/story.ts';
import { filled, type Names } from '../../../model/steps/steps.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { keepCausesSecret } from '../../session/diagnosis/store.ts';
import { type Guide, guideStore } from '../../session/guide.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import { detourStore } from './detour-store.ts';

/** `before`: the stop waits for a press or an answer. `playing`: its beats are told. `reached`: it has happened. */
export type Phase = 'before' | 'playing' | 'reached';

/** Where in a lesson the reader is, as plain JSON; its times are those of the run. */
export interface LessonPlace {
  readonly index: number;
  readonly phase: Phase;
  /** By the place of the stop: the place of the answer. */
  readonly answers: Readonly<Record<number, number>>;
  /** Absent in a place from the first release, whose built-in lessons had other answers. */
  readonly edition?: 2;
  /** Of the lesson in which the place is. */
  readonly revision?: number;
  /** The place is in the text that one of Orrery's own lessons had in this release, and not in its present one. */
  readonly release?: string;
  readonly visits: readonly Visit[];
  /** Of the stop's control, once it was touched. */
  readonly value?: number;
  /** Commands and clicks that have changed the cluster, where there is a goal. */
  readonly moves?: number;
  /** The moves that earn a star. */
  readonly par?: number;
  /** The reader has opened the goal's solution. */
  readonly sawSolution?: boolean;
  /** Where there is an exam. */
  readonly attempt?: ExamAttempt;
}

export interface LessonState extends LessonPlace, Visited {
  /** The name of one that comes with Orrery; the text of any other. */
  readonly id?: string;
  readonly text?: string;
  /** What goes on by itself, at the reader's pace: nothing, the beats within a stop, or all but questions. */
  readonly auto: 'nothing' | 'beats' | 'stops';
  readonly saysOnStage?: boolean;
  /** The work is marked, so the page does none of it for the reader. */
  readonly isHomework?: boolean;
  /** The question of this stop has just been answered. */
  readonly isAnswered?: boolean;
  /** The beat that it tells just now. */
  readonly beat?: Beat;
  /** The lesson keeps its place while the cluster is used for something else. */
  readonly isHeld?: boolean;
  /** The engine is at work for it. */
  readonly isBusy: boolean;
  /** The stop for which the cluster is being prepared: until then it fits no sentence. */
  readonly preparing?: number;
  /** Why it cannot be opened, or cannot go on. */
  readonly problems: readonly string[];
  /** About the options in its file that no longer exist. */
  readonly notes?: readonly string[];
}

export const NO_LESSON: LessonState = {
  index: 0,
  phase: 'before',
  answers: {},
  visits: [],
  auto: 'beats',
  isBusy: false,
  problems: [],
};

export const lessonStore = perSession((session) => {
  const store = createImmerStore<LessonState>(NO_LESSON);
  const close = (): void => store.setState(NO_LESSON, true);
  store.subscribe((state, before) => {
    keepCausesSecret(session, asksForCause(state));
    // Another lesson ends a detour too.
    if (before.isHeld && !state.isHeld) detourStore(session).setState({ detour: undefined });
    const hasLesson = state.lesson !== undefined || state.problems.length > 0;
    guideStore(session).setState({ hasLesson, guide: state.lesson && asGuide(session, state), close });
  });
  return store;
});

const runner = (): Promise<typeof import('./runner.ts')> => import('./runner.ts');

function asGuide(session: Session, state: LessonState): Guide {
  const { id, text, phase, auto, index, visits, isHeld = false } = state;
  const stop = state.lesson?.stops[index];
  const isPlaying = phase === 'playing' && !isHeld;
  const setPaused: Guide['setPaused'] = (isPaused) =>
    void runner().then(({ setAuto }) => setAuto(session, isPaused ? 'nothing' : 'beats'));
  const turn: Guide['turn'] = (way) => void runner().then((moves) => moves[way](session));
  return {
    title: state.lesson?.title,
    written: state.lesson,
    lessonSoFar: () => ({ id, text, place: { ...placeOf(state), visits: visitsSoFar(state) } }),
    isHeld,
    ownsPause: phase !== 'playing' || auto !== 'nothing',
    movesClock: isPlaying && auto !== 'nothing',
    asksForRepair: stop?.goal !== undefined && phase !== 'reached',
    isUnderWay: !(index in visits),
    isUnsolved: isUnsolved(state),
    setPaused: isPlaying ? setPaused : undefined,
    turn: stop === undefined || stop.goal !== undefined || isHeld ? undefined : turn,
    save: () => ({ lesson: { id, text, place: placeOf(state) }, detour: detourStore(session).getState().detour }),
  };
}

const isUnsolved = ({ moves, phase, attempt, visits }: LessonPlace): boolean =>
  (moves !== undefined && phase !== 'reached') ||
  (attempt !== undefined && attempt.marks === undefined) ||
  visits.some(({ marks }) => marks);

/** An exam does, and a challenge does until its goal is met. */
function asksForCause({ lesson, index, phase }: LessonState): boolean {
  const stop = lesson?.stops[index];
  return stop?.exam !== undefined || (stop?.goal !== undefined && phase !== 'reached');
}

const filledStops = new WeakMap<Names, Map<Stop, Stop>>();

/** A stop, the present one unless another is named, with its names filled in; the same object each time. */
export function stopOf({ lesson, visits, variables, index: present }: LessonState, index = present): Stop | undefined {
  const stop = lesson?.stops[index];
  const { names: first = variables, liveNames: names = first } = visits[index] ?? {};
  if (stop === undefined || names === undefined) return stop;
  const known = filledStops.get(names) ?? new Map();
  if (!known.has(stop))
    filledStops.set(
      names,
      known.set(stop, { ...filled(stop, first ?? names), ...(stop.say && { say: filled(stop.say, names) }) }),
    );
  return known.get(stop);
}

/** What the lesson itself says just now; undefined while the stage tells its beats. */
export function sentenceOf(state: LessonState): string | undefined {
  const stop = stopOf(state);
  if (state.phase === 'playing') return undefined;
  return state.phase === 'before' ? stop?.intro : (stop?.say ?? stop?.intro);
}

/** What shows the answer to the present stop's question, while the picture is the one that it speaks of. */
export function evidenceOf(state: LessonState): Evidence | undefined {
  const { question, control } = stopOf(state) ?? {};
  const isShown = state.phase === 'reached' && (control === undefined || state.value === control.asked);
  return isShown ? question?.evidence : undefined;
}

/** The name by which a link leads to this lesson. A released text has none, and has to travel with the link. */
export const linkedNameOf = ({ id, release }: Pick<LessonState, 'id' | 'release'>): string | undefined =>
  release === undefined ? id : undefined;

export const isAtEnd = ({ lesson, index, phase }: LessonState): boolean =>
  phase === 'reached' && index + 1 === lesson?.stops.length;

/** The visits without what comes after that place. */
export const visitsSoFar = ({ visits, index, phase }: LessonPlace): LessonPlace['visits'] =>
  visits
    .slice(0, index + 1)
    .map((visit, i) => (i === index && phase === 'before' ? { ...visit, stopRun: undefined } : visit));

export const placeOf = ({
  lesson,
  release,
  index,
  phase,
  answers,
  visits,
  value,
  moves,
  par,
  sawSolution,
  attempt,
}: LessonState): LessonPlace => ({
  edition: 2,
  revision: lesson?.revision,
  release,
  index,
  phase,
  answers,
  visits,
  value,
  moves,
  par,
  sawSolution,
  attempt,
});

/** The present stop as the engine needs it. */
export function stopDataNow(session: Session): StopData {
  const state = lessonStore(session).getState();
  return stopDataOf(state, state.index);
}
