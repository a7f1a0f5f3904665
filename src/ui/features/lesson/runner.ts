/** Plays a lesson on the stage. It needs a line to the engine and nothing of any page's shell. */

import { type Entry, LessonError } from '../../../model/lessons/calls.ts';
import { type Lesson, type Stop, shownAt } from '../../../model/lessons/lesson.ts';
import { firstNeededFor, isPlayed } from '../../../model/lessons/stop-kinds.ts';
import { isHandsOn } from '../../../model/lessons/tasks.ts';
import { variablesOf } from '../../../model/lessons/variation.ts';
import type { Beat } from '../../../model/protocol/story.ts';
import '../../../words/index.ts';
import type { Speed } from '../../../worker/protocol.ts';
import { markForeign } from '../../session/authorship.ts';
import { createCluster } from '../../session/cluster.ts';
import { perSession } from '../../session/per-session.ts';
import { isPast } from '../../session/playback.ts';
import { noteReaderPause } from '../../session/reader-pause.ts';
import type { Session } from '../../session/session.ts';
import { readingMs, tellSince } from '../../session/story.ts';
import { openView, type View } from '../../session/view.ts';
import { takeOptions, takePrepared } from './first-stop.ts';
import { followLesson } from './stop-view.ts';
import {
  call,
  isAtEnd,
  type LessonPlace,
  type LessonState,
  lessonStore,
  NO_LESSON,
  sentenceOf,
  stepperOf,
  stopDataOf,
  stopOf,
  type Visit,
} from './store.ts';
import { areAllDone, keepMarks, marksOf, taskQuestionOf } from './task-steps.ts';
import { Telling, type TellingPlace } from './telling.ts';
import { TEXT } from './text.ts';

export interface Opening {
  readonly id?: string;
  /** The release whose text of that lesson is opened, unless it is the present one. */
  readonly release?: string;
  /** In the place of the lesson's own. */
  readonly seed?: number;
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
  /** Grows when a lesson is opened or closed: what was under way for another one is dropped. */
  opened: number;
  telling?: Telling;
  timer?: ReturnType<typeof setTimeout>;
  /** The branch of the run that the visits are of. */
  branch: number;
}

const runnerOf = perSession((): Runner => ({ opened: 0, branch: 1 }), followLesson);

/** Opens a lesson, or its text, in a new cluster; false, with `problems` in the store and all else as it was, when it has mistakes. */
export async function openLesson(
  session: Session,
  source: Lesson | string,
  {
    id,
    release,
    seed,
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
  const { lesson } = read;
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
      text: typeof source === 'string' ? source : undefined,
      ...place,
      visits,
      release,
    },
    true,
  );
  if (place !== undefined) {
    runnerOf(session).branch = session.mirror.branch;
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

/** Leaves the lesson; its cluster stays. */
export function closeLesson(session: Session): void {
  drop(session);
  lessonStore(session).setState(NO_LESSON, true);
}

/** What a lesson that is held needs to go on. Its stop, answers and visits stay in the store. */
export interface HeldPlace {
  readonly at: number;
  readonly telling: TellingPlace | undefined;
  readonly view: Pick<View, 'address' | 'choices' | 'outer' | 'map' | 'selection'>;
  readonly speed: Speed;
  readonly playing: boolean;
}

/** Pauses the cluster and leaves it to free play. Until the lesson is resumed, it directs nothing and ignores presses. */
export function holdLesson(session: Session): HeldPlace {
  const { frameNow, speed, playing } = session.playback.getState();
  const { address, choices, outer, map, selection } = session.view.getState();
  const telling = runnerOf(session).telling?.position;
  leave(session);
  session.source.pause();
  set(session, { isHeld: true });
  return { at: frameNow, telling, view: { address, choices, outer, map, selection }, speed, playing };
}

/** Goes on where the lesson was held. The engine has to be on the lesson's branch again, or on its way there. */
export async function resumeLesson(session: Session, held: HeldPlace): Promise<void> {
  if (!state(session).isHeld) return;
  const runner = runnerOf(session);
  const mine = runner.opened;
  session.source.pause();
  session.source.speed(held.speed);
  session.source.seek(held.at);
  await stepperOf(session).passTo(held.at);
  if (mine !== runner.opened || !state(session).isHeld) return;
  runner.branch = session.mirror.branch;
  openView(session, held.view.address);
  session.view.setState(held.view);
  set(session, { isHeld: false });
  if (state(session).phase === 'playing') tell(session, held.telling, state(session).beat);
  else if (held.playing) session.source.play();
  goOnInTime(session);
}

function drop(session: Session): void {
  runnerOf(session).opened++;
  leave(session);
  tellSince(session, 0);
}

function leave(session: Session): void {
  const runner = runnerOf(session);
  clearTimeout(runner.timer);
  runner.telling?.hurry('leave');
  runner.telling = undefined;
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
    leave(session);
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
    const { telling, opened } = runnerOf(session);
    const place = phase === 'playing' && telling ? telling.earlierPlace : await newTelling(session).findLastPlace();
    if (opened !== runnerOf(session).opened) return;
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
  if (!(error instanceof LessonError)) throw error;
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

const DROPPED = Symbol('another lesson was opened');

/** Takes a press in its turn, unless its lesson has been closed or held by then. */
function inTurn(session: Session, task: () => Promise<void>): Promise<void> {
  const runner = runnerOf(session);
  const mine = runner.opened;
  return stepperOf(session).inTurn(async () => {
    if (mine !== runner.opened || state(session).lesson === undefined || state(session).isHeld) return;
    clearTimeout(runner.timer);
    set(session, { isBusy: true, problems: NO_LESSON.problems });
    try {
      await task();
    } catch (error) {
      if (mine === runner.opened) await report(session, error);
    } finally {
      set(session, { isBusy: false, preparing: undefined });
    }
    goOnInTime(session);
  });
}

/** Asks the engine about a stop at the newest moment of the run, and keeps what it says. */
async function learn(session: Session, index: number, ask: () => Promise<Visit>): Promise<void> {
  const runner = runnerOf(session);
  const mine = runner.opened;
  if (state(session).visits.length > 0 && isPast(session.playback.getState())) session.source.seek(Number.MAX_VALUE);
  const visit = await ask();
  if (mine !== runner.opened) throw DROPPED;
  runner.branch = session.mirror.branch;
  set(session, { visits: [...state(session).visits.slice(0, index), visit] });
}

/** What was done in the past has begun another future, of which nothing is known. */
function forgetOtherFuture(session: Session): void {
  const runner = runnerOf(session);
  if (runner.branch === session.mirror.branch) return;
  const { visits, index, phase } = state(session);
  runner.branch = session.mirror.branch;
  set(session, {
    visits: visits
      .slice(0, index + 1)
      .map((visit, i) => (i === index && phase === 'before' ? { ...visit, stopRun: undefined } : visit)),
  });
}

async function enter(session: Session, index: number, prepared?: Promise<Entry>): Promise<void> {
  forgetOtherFuture(session);
  // Not every stop has a button that would end a pause from an earlier one.
  noteReaderPause(session, false);
  session.source.pause();
  const known = state(session).visits[index];
  const stopData = stopDataOf(state(session), index);
  try {
    if (known === undefined) await learn(session, index, () => prepared ?? call(session, 'enter', stopData));
    else await stepperOf(session).goTo(stopData.stop.tasks ? leftAt(session, index) : known.at);
  } catch (error) {
    if (error !== DROPPED) set(session, { index, phase: 'before' });
    throw error;
  }
  const { lesson, visits } = state(session);
  // Beside tasks no story is listed, and the last step of what was prepared would be taken for this stop's.
  if (lesson && isHandsOn(lesson)) tellSince(session, visits[index]?.at ?? 0);
  const { do: acts, until, question, goal, control, tasks, exam } = stopData.stop;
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
  const { index, visits } = state(session);
  const visit = visits[index];
  if (visit === undefined) return enter(session, index);
  const stopData = stopDataOf(state(session), index);
  if (stopData.stop.tasks !== undefined) return solve(session);
  if (!isPlayed(stopData.stop)) return set(session, { phase: 'reached', value: stopData.stop.control?.asked });
  session.source.pause();
  if (visit.stopRun === undefined)
    await learn(session, index, async () => ({ ...visit, stopRun: await call(session, 'begin', stopData) }));
  else if (isTold) await stepperOf(session).goTo(visit.stopRun.since);
  if (isTold) return tell(session, from);
  await stepperOf(session).goTo(state(session).visits[index]?.stopRun?.end ?? visit.at);
  set(session, { phase: 'reached' });
}

/** A stop with tasks is shown as the reader left it. */
const leftAt = (session: Session, index: number): number =>
  state(session).visits[index + 1]?.from ?? session.playback.getState().newest;

/** Does the open ones of the first `count` tasks. If the reader has made their solutions fail, they are played from the start of the stop. */
async function solve(session: Session, count = Number.POSITIVE_INFINITY, show?: () => Promise<unknown>): Promise<void> {
  if (areAllDone(marksOf(state(session)))) return;
  session.source.pause();
  const play = () => call(session, 'solve', { ...taskQuestionOf(state(session), count), terminal: '1' });
  await play().catch(() => rewind(session).then(play));
  await show?.();
  const { visits, index } = state(session);
  const isSkipped = count === Number.POSITIVE_INFINITY;
  set(session, { visits: visits.map((visit, i) => (i === index ? { ...visit, isSkipped } : visit)) });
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
  await session.source.input({ act: 'type', terminal: 'lesson-files', text: '' });
  await stepperOf(session).passTo(visit.at);
  runnerOf(session).branch = session.mirror.branch;
  set(session, {
    visits: [...visits.slice(0, index), { ...visit, marks: undefined, isSkipped: false }],
    phase: 'before',
  });
}

function newTelling(session: Session): Telling {
  const { lesson, index, visits } = state(session);
  return new Telling(session, visits[index]?.stopRun, shownAt(lesson as Lesson, index));
}

function tell(session: Session, from?: TellingPlace, beat?: Beat): void {
  const runner = runnerOf(session);
  const mine = newTelling(session);
  leave(session);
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
  leave(session);
  forgetOtherFuture(session);
  const target = Math.max(0, Math.min(wanted, (state(session).lesson?.stops.length ?? 0) - 1));
  const isKnown = state(session).visits.some((visit, i) => i === target && !visit.isPassedOver);
  for (let index = isKnown ? target : await approach(session, target); index <= target; index++) {
    await enter(session, index);
    if (index < target || phase === 'reached') await begin(session, false);
  }
}

/** Passes over the stops that the target does not need, and returns the first one to enter. */
async function approach(session: Session, target: number): Promise<number> {
  set(session, { preparing: target });
  const { lesson, visits } = state(session);
  const first = firstNeededFor(lesson as Lesson, target);
  const last = visits.at(-1);
  if (last === undefined || (first < visits.length && target >= visits.length)) return Math.max(0, visits.length - 1);
  // Commands that have begun still occupy the lesson's terminal.
  await stepperOf(session).goTo(Math.max(last.stopRun?.end ?? 0, session.playback.getState().newest));
  const passed: Visit = { at: last.at, names: last.names, isPassedOver: true };
  if (state(session).lesson !== lesson) throw DROPPED;
  set(session, { visits: Array<Visit>(first).fill(passed) });
  return first;
}

function goOnInTime(session: Session): void {
  const runner = runnerOf(session);
  clearTimeout(runner.timer);
  const now = state(session);
  const stop = stopOf(now);
  if (now.isHeld) return;
  if (now.auto !== 'stops' || now.phase === 'playing' || now.isBusy || now.problems.length > 0 || isAtEnd(now)) return;
  if (stop?.control ?? (now.phase === 'before' && (stop?.question ?? stop?.goal ?? stop?.tasks))) return;
  const sentence = sentenceOf(now);
  runner.timer = setTimeout(() => next(session), sentence === undefined ? 0 : readingMs(sentence));
}
