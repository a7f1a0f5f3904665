/** Plays a lesson on the stage. It needs a line to the engine and nothing of any page's shell. */
import { type Lesson, type Stop, shownAt } from '../../../lessons/lesson.ts';
import { LessonError } from '../../../lessons/results.ts';
import type { Speed } from '../../../worker/protocol.ts';
import { cluster, isConnected } from '../../session/cluster.ts';
import { connectEngine } from '../../session/connect.ts';
import { direct } from '../../session/direction.ts';
import { mirror } from '../../session/mirror.ts';
import { isPast, playback } from '../../session/playback.ts';
import { readingMs, tellSince } from '../../session/story.ts';
import {
  call,
  cueOf,
  isAtEnd,
  type LessonPlace,
  type LessonState,
  lessonStore,
  NO_LESSON,
  sentenceOf,
  stopOf,
  type Visit,
} from './store.ts';
import { Telling } from './telling.ts';
import { TEXT } from './text.ts';

export interface Opening {
  readonly id?: string;
  /** In the place of the lesson's own. */
  readonly seed?: number;
  readonly speed?: Speed;
  readonly auto?: LessonState['auto'];
  /** False: whoever shows the lesson says its sentences, not the diagram. */
  readonly saysOnStage?: boolean;
  /** Go on from there, in the run that the engine has already. */
  readonly place?: LessonPlace;
}

const { getState: state, setState: set } = lessonStore;

/** Grows when a lesson is opened or closed: what was under way for another one is dropped. */
let opened = 0;
let work: Promise<void> = Promise.resolve();
let telling: Telling | undefined;
let timer: ReturnType<typeof setTimeout> | undefined;
/** The branch of the run that the visits are of. */
let branch = 1;

lessonStore.subscribe((now, before) => {
  const { lesson, index, phase, saysOnStage } = now;
  const stop = stopOf(now);
  if (stop === stopOf(before) && phase === before.phase && saysOnStage === before.saysOnStage) return;
  const lead = saysOnStage ? sentenceOf(now)?.replaceAll('`', '') : undefined;
  const points = phase === 'playing' ? undefined : stop?.look;
  direct({ only: lesson && shownAt(lesson, index), points, says: lead === undefined ? undefined : { lead } });
});

/** Opens a lesson, or its text, in a new cluster; false, with `problems` in the store and all else as it was, when it has mistakes. */
export async function openLesson(
  source: Lesson | string,
  { id, seed, speed = 'story', auto = 'beats', saysOnStage = true, place }: Opening = {},
): Promise<boolean> {
  const read = typeof source === 'string' ? (await import('./reading.ts')).read(source) : { lesson: source };
  if ('mistakes' in read) {
    set({ problems: read.mistakes.map(({ message }) => message) });
    return false;
  }
  const { lesson } = read;
  drop();
  set(
    { ...NO_LESSON, lesson, id, auto, saysOnStage, text: typeof source === 'string' ? source : undefined, ...place },
    true,
  );
  if (place !== undefined) {
    branch = mirror.branch;
    if (place.phase === 'playing') tell();
    return true;
  }
  const options = { ...lesson.cluster, seed: seed ?? lesson.cluster?.seed ?? 1 };
  if (isConnected()) cluster().create(options, { playing: false, speed });
  else connectEngine({ options, playing: false, speed });
  await inTurn(async () => {
    await enter(0);
    tellSince(state().visits[0]?.at ?? 0);
  });
  return true;
}

/** Leaves the lesson; its cluster stays. */
export function closeLesson(): void {
  drop();
  set(NO_LESSON, true);
}

function drop(): void {
  opened++;
  leave();
  tellSince(0);
}

function leave(): void {
  clearTimeout(timer);
  telling?.hurry('leave');
  telling = undefined;
}

/** One press on: begins the stop (which reveals its question), tells the next beat, or comes to the next stop. */
export function next(): Promise<void> {
  return inTurn(async () => {
    const { phase, index } = state();
    if (phase === 'playing') return telling?.hurry('next');
    if (phase === 'before') return begin();
    if (isAtEnd(state())) return;
    if (stopOf(state(), index + 1)?.prepare) set({ preparing: index + 1 });
    await enter(index + 1);
    if (state().phase === 'before' && !waits(stopOf(state()))) await begin();
  });
}

/** Leaves out the beats that are left of this stop. */
export const skip = (): Promise<void> => inTurn(async () => telling?.hurry('all'));

/** Back to the end of the stop before; from the first stop, to its beginning. */
export const previous = (): Promise<void> =>
  inTurn(() => (state().index === 0 ? jump(0, 'before') : jump(state().index - 1, 'reached')));

/** To the beginning or the end of any stop; those on the way are played at once. */
export const goTo = (index: number, phase: 'before' | 'reached' = 'before'): Promise<void> =>
  inTurn(() => jump(index, phase));

/** Commits a prediction, and shows what happens. */
export function answer(choice: number): Promise<void> {
  const { index } = state();
  return inTurn(async () => {
    if (state().phase !== 'before' || state().index !== index) return;
    set({ answers: { ...state().answers, [index]: choice } });
    await begin();
  });
}

/** Says what goes on by itself from now on. */
export function setAuto(auto: LessonState['auto']): void {
  set({ auto });
  if (playback.getState().speed !== 'story' && state().phase === 'playing')
    cluster()[auto === 'nothing' ? 'pause' : 'play']();
  goOnInTime();
}

/** Says in the store why the lesson cannot go on at a stop. */
export async function report(error: unknown, index = state().index): Promise<void> {
  if (!(error instanceof LessonError)) throw error;
  const { text, lesson } = state();
  const line =
    text === undefined
      ? undefined
      : (await import('./reading.ts')).lineIn(text, `stops[${index}].${error.setback.path}`);
  set({ problems: [TEXT.setback(lesson?.stops[index]?.name ?? '', line, error.setback)] });
}

/** Whether a stop has something to read or to do before it begins. */
const waits = (stop: Stop | undefined): boolean =>
  Boolean(stop?.intro ?? stop?.question ?? stop?.button ?? stop?.goal ?? stop?.control);

const DROPPED = Symbol('another lesson was opened');

/** Presses are taken one after the other, however quickly they come. */
function inTurn(task: () => Promise<void>): Promise<void> {
  const mine = opened;
  const turn = async (): Promise<void> => {
    if (mine !== opened || state().lesson === undefined) return;
    clearTimeout(timer);
    set({ isBusy: true, problems: NO_LESSON.problems });
    try {
      await task();
    } catch (error) {
      if (mine === opened) await report(error);
    } finally {
      set({ isBusy: false, preparing: undefined });
    }
    goOnInTime();
  };
  work = work.then(turn, turn);
  return work;
}

/** Asks the engine about a stop at the newest moment of the run, and keeps what it says. */
async function learn(index: number, ask: () => Promise<Visit>): Promise<void> {
  const mine = opened;
  if (state().visits.length > 0 && isPast(playback.getState())) cluster().seek(Number.MAX_VALUE);
  const visit = await ask();
  if (mine !== opened) throw DROPPED;
  branch = mirror.branch;
  set({ visits: [...state().visits.slice(0, index), visit] });
}

/** What was done in the past has begun another future, of which nothing is known. */
function forgetOtherFuture(): void {
  if (branch === mirror.branch) return;
  const { visits, index, phase } = state();
  branch = mirror.branch;
  set({
    visits: visits
      .slice(0, index + 1)
      .map((visit, i) => (i === index && phase === 'before' ? { ...visit, leg: undefined } : visit)),
  });
}

async function enter(index: number): Promise<void> {
  forgetOtherFuture();
  cluster().pause();
  const known = state().visits[index];
  const cue = cueOf(state(), index);
  try {
    if (known === undefined) await learn(index, () => call('enter', cue));
    else await showMoment(known.at);
  } catch (error) {
    if (error !== DROPPED) set({ index, phase: 'before' });
    throw error;
  }
  const { do: acts, until, question, goal, control } = cue.stop;
  set({ index, phase: (acts ?? until ?? question ?? goal ?? control) ? 'before' : 'reached', value: undefined });
}

async function begin(isTold = true): Promise<void> {
  forgetOtherFuture();
  const { index, visits } = state();
  const visit = visits[index];
  if (visit === undefined) return enter(index);
  const cue = cueOf(state(), index);
  if (cue.stop.do === undefined && cue.stop.until === undefined)
    return set({ phase: 'reached', value: cue.stop.control?.asked });
  cluster().pause();
  if (visit.leg === undefined) await learn(index, async () => ({ ...visit, leg: await call('begin', cue) }));
  else if (isTold) await showMoment(visit.leg.since);
  if (isTold) return tell();
  await showMoment(state().visits[index]?.leg?.end ?? visit.at);
  set({ phase: 'reached' });
}

function tell(): void {
  const { lesson, index, visits } = state();
  const mine = new Telling(visits[index]?.leg?.end ?? 0, shownAt(lesson as Lesson, index));
  telling = mine;
  set({ phase: 'playing', beat: undefined });
  mine.run().then(() => {
    if (telling !== mine) return;
    set({ phase: 'reached' });
    goOnInTime();
  }, report);
}

async function jump(wanted: number, phase: 'before' | 'reached'): Promise<void> {
  leave();
  forgetOtherFuture();
  const target = Math.max(0, Math.min(wanted, (state().lesson?.stops.length ?? 0) - 1));
  if (state().visits[target] === undefined) set({ preparing: target });
  for (let index = Math.max(0, Math.min(target, state().visits.length - 1)); index <= target; index++) {
    await enter(index);
    if (index < target || phase === 'reached') await begin(false);
  }
}

async function showMoment(at: number): Promise<void> {
  if (playback.getState().frameNow !== at) cluster().seek(at);
  await call('pass', at);
}

function goOnInTime(): void {
  clearTimeout(timer);
  const now = state();
  const stop = stopOf(now);
  if (now.auto !== 'stops' || now.phase === 'playing' || now.isBusy || now.problems.length > 0 || isAtEnd(now)) return;
  if (stop?.control ?? (now.phase === 'before' && (stop?.question ?? stop?.goal))) return;
  const sentence = sentenceOf(now);
  timer = setTimeout(next, sentence === undefined ? 0 : readingMs(sentence));
}
