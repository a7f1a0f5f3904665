/** Plays a lesson on the stage. It needs a line to the engine and nothing of any page's shell. */

import { Queue } from '../../../client/queue.ts';
import type { Entry } from '../../../lessons/format/calls.ts';
import { type Lesson, type Stop, shownAt } from '../../../lessons/format/lesson.ts';
import { isPlayed } from '../../../lessons/format/stop-kinds.ts';
import { isHandsOn } from '../../../lessons/format/tasks.ts';
import { variablesOf } from '../../../lessons/format/variation.ts';
import { DROPPED, Walk } from '../../../lessons/walk/walk.ts';
import { HIDDEN_TERMINAL } from '../../../model/laptop.ts';
import type { Beat } from '../../../model/protocol/story.ts';
import { SetbackError } from '../../../model/steps/setback.ts';
import type { KubernetesVersion } from '../../../model/versions/releases.ts';
import '../../../words/index.ts';
import type { Speed } from '../../../model/protocol/playback.ts';
import { readingMs } from '../../../words/reading-time.ts';
import { markForeign } from '../../session/authorship.ts';
import { call, stepperOf } from '../../session/calls.ts';
import { createCluster } from '../../session/cluster.ts';
import { perSession } from '../../session/per-session.ts';
import { preferences } from '../../session/preferences.ts';
import { noteReaderPause } from '../../session/reader-pause.ts';
import type { Session } from '../../session/session.ts';
import { tellSince } from '../../session/story.ts';
import { takeOptions, takePrepared } from './first-stop.ts';
import { followLesson } from './stop-view.ts';
import {
  isAtEnd,
  type LessonPlace,
  type LessonState,
  lessonStore,
  NO_LESSON,
  sentenceOf,
  stopOf,
  visitsSoFar,
} from './store.ts';
import { areAllDone, keepMarks, marksOf, noteInVisit, taskQuestionOf } from './task-stops.ts';
import { Telling, type TellingPlace } from './telling.ts';
import { TEXT } from './text.ts';

export interface Opening {
  readonly id?: string;
  /** The release whose text of that lesson is opened, unless it is the present one. */
  readonly release?: string;
  /** In the place of the lesson's own. */
  readonly seed?: number;
  /** Replaces the lesson's own version of Kubernetes. */
  readonly version?: KubernetesVersion;
  readonly speed?: Speed;
  readonly auto?: LessonState['auto'];
  /** False: whoever shows the lesson says its sentences, not the diagram. */
  readonly saysOnStage?: boolean;
  readonly isHomework?: boolean;
  /** Go on from there, in the run that the engine has already. */
  readonly place?: LessonPlace;
}

const state = (session: Session): LessonState => lessonStore(session).getState();
const set = (session: Session, changes: Partial<LessonState>): void => lessonStore(session).setState(changes);

interface Runner {
  readonly presses: Queue;
  telling?: Telling;
  timer?: ReturnType<typeof setTimeout>;
}

const runnerOf = perSession(
  (): Runner => ({ presses: new Queue() }),
  (session) => {
    followLesson(session, (place) => void goToStep(session, place));
    lessonStore(session).subscribe(({ lesson }, before) => {
      if (lesson === undefined && before.lesson !== undefined) drop(session);
    });
  },
);

export const walkOf = perSession(
  (session) => new Walk(stepperOf(session), lessonStore(session), () => session.playback.getState().newest),
);

/** Opens a lesson, or its text, in a new cluster; false, with `problems` in the store and all else as it was, when it has mistakes. */
export async function openLesson(
  session: Session,
  source: Lesson | string,
  {
    id,
    release,
    seed,
    version,
    speed = 'story',
    auto = 'beats',
    saysOnStage = !session.view.getState().presenting,
    place,
    isHomework,
  }: Opening = {},
): Promise<boolean> {
  const read = typeof source === 'string' ? (await import('./reading.ts')).read(source) : { lesson: source };
  if ('mistakes' in read) {
    set(session, { problems: read.mistakes.map(({ message }) => message) });
    return false;
  }
  const lesson = version ? { ...read.lesson, cluster: { ...read.lesson.cluster, version } } : read.lesson;
  const options = takeOptions(lesson, seed);
  const variables = lesson.vary && variablesOf(lesson, place ? undefined : options.seed);
  // A run that was saved before its lesson varied has the first value of each variable.
  const visits = place?.visits.map((visit) => ({ ...visit, names: { ...variables, ...visit.names } })) ?? [];
  const entry = takePrepared(session, lesson, options.seed);
  drop(session);
  lessonStore(session).setState(
    {
      ...NO_LESSON,
      lesson,
      variables: variables && (visits[0]?.names ?? variables),
      id,
      auto,
      saysOnStage,
      isHomework,
      ...('notes' in read && { notes: read.notes.map(({ message }) => message) }),
      text: typeof source === 'string' ? source : undefined,
      ...place,
      visits,
      release,
    },
    true,
  );
  if (place !== undefined) {
    walkOf(session).branch = session.mirror.branch;
    if (place.phase === 'playing') tell(session);
    return true;
  }
  if (entry === undefined) createCluster(session, options, { playing: false, speed });
  else if (speed !== 'story') session.source.speed(speed);
  if (typeof source === 'string') markForeign(session);
  await inTurn(session, async () => {
    await enter(session, 0, entry);
    tellSince(session, state(session).visits[0]?.at ?? 0);
  });
  return true;
}

function drop(session: Session): void {
  walkOf(session).opened++;
  interrupt(session);
  tellSince(session, 0);
}

/** Stops whatever goes on by itself, and returns how far the present stop had been told. */
export function interrupt(session: Session): TellingPlace | undefined {
  const runner = runnerOf(session);
  const place = runner.telling?.position;
  clearTimeout(runner.timer);
  runner.telling?.hurry('leave');
  runner.telling = undefined;
  return place;
}

/** One press on: begins the stop (which reveals its question), tells the next beat, or comes to the next stop. */
export function next(session: Session): Promise<void> {
  return inTurn(session, async () => {
    const { phase, index } = state(session);
    if (phase === 'playing') return runnerOf(session).telling?.hurry('next');
    const hasTasks = stopOf(state(session))?.tasks !== undefined;
    if (phase === 'before') await begin(session);
    // Who skips tasks wants the next stop.
    if (phase === 'before' && !hasTasks) return;
    if (isAtEnd(state(session))) return;
    if (stopOf(state(session), index + 1)?.prepare) set(session, { preparing: index + 1 });
    await enter(session, index + 1);
    if (state(session).phase === 'before' && !waits(stopOf(state(session)))) await begin(session);
  });
}

/** Comes from that stop to the next one, and leaves undone what is not done. */
export const leaveStop = (session: Session, index: number): Promise<void> =>
  inTurn(session, async () => {
    if (state(session).index !== index) return;
    interrupt(session);
    set(session, { preparing: index + 1 });
    await enter(session, index + 1);
  });

/** The step that the next press tells, while a stop is playing. */
export const comingBeat = (session: Session): Beat | undefined => runnerOf(session).telling?.comingBeat;

/** Leaves out the beats that are left of this stop. */
export const skip = (session: Session): Promise<void> =>
  inTurn(session, async () => runnerOf(session).telling?.hurry('all'));

/** Back to the end of the stop before; from the first stop, to its beginning. */
export const previous = (session: Session): Promise<void> =>
  inTurn(session, () =>
    state(session).index === 0 ? jump(session, 0, 'before') : jump(session, state(session).index - 1, 'reached'),
  );

/** Back by one step of the present stop; from its first step, to its beginning. */
export const previousStep = (session: Session): Promise<void> =>
  inTurn(session, async () => {
    const { index, phase } = state(session);
    const { telling } = runnerOf(session);
    const { opened } = walkOf(session);
    const place = phase === 'playing' && telling ? telling.earlierPlace : await newTelling(session).findLastPlace();
    if (opened !== walkOf(session).opened) return;
    if (place < 0) return jump(session, index, 'before');
    tell(session, { step: place });
  });

/** To any step of the present stop's story, counted from 0. */
export const goToStep = (session: Session, step: number): Promise<void> =>
  inTurn(session, async () => {
    if (state(session).phase === 'playing') tell(session, { step });
    else if (isPlayed(stopOf(state(session)))) await begin(session, true, { step });
  });

/** To the beginning or the end of any stop; those on the way are played at once. */
export const goTo = (session: Session, index: number, phase: 'before' | 'reached' = 'before'): Promise<void> =>
  inTurn(session, () => jump(session, index, phase));

/** Commits a prediction, and shows what happens; with `isHeld` the reader starts the actions afterwards. */
export function answer(session: Session, choice: number, isHeld = false): Promise<void> {
  const { index } = state(session);
  return inTurn(session, async () => {
    if (state(session).phase !== 'before' || state(session).index !== index) return;
    set(session, { answers: { ...state(session).answers, [index]: choice }, isAnswered: true });
    if (!isHeld) await begin(session);
  });
}

/** Says what goes on by itself from now on. */
export function setAuto(session: Session, auto: LessonState['auto']): void {
  if (state(session).isHeld) return;
  set(session, { auto });
  if (state(session).phase === 'playing') noteReaderPause(session, auto === 'nothing');
  if (session.playback.getState().speed !== 'story' && state(session).phase === 'playing')
    session.source[auto === 'nothing' ? 'pause' : 'play']();
  goOnInTime(session);
}

/** Says in the store why the lesson cannot go on at a stop. */
export async function report(session: Session, error: unknown, index = state(session).index): Promise<void> {
  if (!(error instanceof SetbackError)) throw error;
  const { text, lesson } = state(session);
  const line =
    text === undefined
      ? undefined
      : (await import('./reading.ts')).lineIn(text, `stops[${index}].${error.setback.path}`);
  set(session, { problems: [TEXT.setback(lesson?.stops[index]?.name ?? '', line, error.setback)] });
}

/** Whether a stop has something to read or to do before it begins. */
const waits = (stop: Stop | undefined): boolean =>
  Boolean(stop?.intro ?? stop?.bullets ?? stop?.question ?? stop?.button ?? stop?.goal ?? stop?.control ?? stop?.tasks);

/** Takes a press in its turn, unless its lesson has been closed or held by then. */
function inTurn(session: Session, task: () => Promise<void>): Promise<void> {
  const runner = runnerOf(session);
  const mine = walkOf(session).opened;
  return runner.presses.add(async () => {
    if (mine !== walkOf(session).opened || state(session).lesson === undefined || state(session).isHeld) return;
    clearTimeout(runner.timer);
    set(session, { isBusy: true, problems: NO_LESSON.problems });
    try {
      await task();
    } catch (error) {
      if (mine === walkOf(session).opened) await report(session, error);
    } finally {
      set(session, { isBusy: false, preparing: undefined });
    }
    goOnInTime(session);
  });
}

/** What was done in the past has begun another future, of which nothing is known. */
function forgetOtherFuture(session: Session): void {
  if (walkOf(session).branch === session.mirror.branch) return;
  walkOf(session).branch = session.mirror.branch;
  set(session, { visits: visitsSoFar(state(session)) });
}

async function enter(session: Session, index: number, prepared?: Promise<Entry>): Promise<void> {
  forgetOtherFuture(session);
  // Not every stop has a button that would end a pause from an earlier one.
  noteReaderPause(session, false);
  session.source.pause();
  const known = state(session).visits[index];
  try {
    await walkOf(session).enter(index, prepared);
  } catch (error) {
    if (error !== DROPPED) set(session, { index, phase: 'before' });
    throw error;
  }
  const { lesson, visits } = state(session);
  // Beside tasks no story is listed, and the last step of what was prepared would be taken for this stop's.
  if (lesson && isHandsOn(lesson)) tellSince(session, visits[index]?.at ?? 0);
  const { do: acts, until, question, goal, control, tasks, exam } = lesson?.stops[index] ?? {};
  const isOpen = tasks ? !areAllDone(known?.marks) : (acts ?? until ?? question ?? goal ?? control ?? exam);
  set(session, {
    index,
    phase: isOpen ? 'before' : 'reached',
    value: undefined,
    sawSolution: undefined,
    isAnswered: false,
  });
}

async function begin(session: Session, isTold = true, from?: TellingPlace): Promise<void> {
  forgetOtherFuture(session);
  const { lesson, index, visits } = state(session);
  const stop = lesson?.stops[index];
  if (visits[index] === undefined) return enter(session, index);
  if (stop?.tasks !== undefined) return solve(session);
  if (!isPlayed(stop)) return set(session, { phase: 'reached', value: stop?.control?.asked });
  session.source.pause();
  const { since, end } = await walkOf(session).begin(index);
  const isRepeated = visits[index].stopRun !== undefined;
  if (isTold && isRepeated) await stepperOf(session).goTo(since);
  if (isTold) return tell(session, from);
  await stepperOf(session).goTo(end);
  set(session, { phase: 'reached' });
}

/** Does the open ones of the first `count` tasks. If the reader has made their solutions fail, they are played from the start of the stop. */
async function solve(session: Session, count = Number.POSITIVE_INFINITY, show?: () => Promise<unknown>): Promise<void> {
  if (areAllDone(marksOf(state(session)))) return;
  session.source.pause();
  const play = () => call(session, 'lessons', 'solve', { ...taskQuestionOf(state(session), count), terminal: '1' });
  await play().catch(() => rewind(session).then(play));
  await show?.();
  noteInVisit(session, { isSkipped: count === Number.POSITIVE_INFINITY });
  keepMarks(session, stopOf(state(session))?.tasks?.map((_, i) => ({ isDone: i < count })) ?? []);
}

/** Does one task for the reader, who stays at the stop. It is ticked once `show` has resolved. */
export const solveTask = (session: Session, index: number, show?: () => Promise<unknown>): Promise<void> =>
  inTurn(session, () => solve(session, index + 1, show));

/** Undoes all that the reader has done in the present stop. */
export const restartStop = (session: Session): Promise<void> => inTurn(session, () => rewind(session));

async function rewind(session: Session): Promise<void> {
  const { visits, index } = state(session);
  const visit = visits[index];
  if (visit === undefined) return;
  session.source.pause();
  await stepperOf(session).goTo(visit.at);
  // An act in the past begins a new branch, in which the reader's acts are not replayed.
  await session.source.input({ act: 'type', terminal: HIDDEN_TERMINAL, text: '' });
  await stepperOf(session).passTo(visit.at);
  walkOf(session).branch = session.mirror.branch;
  set(session, {
    visits: [...visits.slice(0, index), { ...visit, marks: undefined, isSkipped: false }],
    phase: 'before',
  });
}

function newTelling(session: Session): Telling {
  const { lesson, index, visits } = state(session);
  return new Telling(session, visits[index]?.stopRun, shownAt(lesson as Lesson, index));
}

/** Tells the present stop's steps, from the first or from a place. */
export function tell(session: Session, from?: TellingPlace, beat?: Beat): void {
  const runner = runnerOf(session);
  const mine = newTelling(session);
  interrupt(session);
  runner.telling = mine;
  set(session, { phase: 'playing', beat });
  if (state(session).isHeld) return;
  mine.run(from).then(
    () => {
      if (runner.telling !== mine) return;
      set(session, { phase: 'reached' });
      goOnInTime(session);
    },
    (error) => report(session, error),
  );
}

async function jump(session: Session, wanted: number, phase: 'before' | 'reached'): Promise<void> {
  interrupt(session);
  forgetOtherFuture(session);
  const target = Math.max(0, Math.min(wanted, (state(session).lesson?.stops.length ?? 0) - 1));
  const isKnown = state(session).visits.some((visit, i) => i === target && !visit.isPassedOver);
  if (!isKnown) set(session, { preparing: target });
  for (let index = isKnown ? target : await walkOf(session).approach(target); index <= target; index++) {
    await enter(session, index);
    if (index < target || phase === 'reached') await begin(session, false);
  }
}

/** Where the lesson goes on by itself, presses on once the present sentence has been read. */
export function goOnInTime(session: Session): void {
  const runner = runnerOf(session);
  clearTimeout(runner.timer);
  const now = state(session);
  const stop = stopOf(now);
  if (now.isHeld) return;
  if (now.auto !== 'stops' || now.phase === 'playing' || now.isBusy || now.problems.length > 0 || isAtEnd(now)) return;
  if (stop?.control ?? (now.phase === 'before' && (stop?.question ?? stop?.goal ?? stop?.tasks))) return;
  const sentence = sentenceOf(now);
  runner.timer = setTimeout(
    () => next(session),
    sentence === undefined ? 0 : readingMs(sentence, preferences.getState().pace),
  );
}
