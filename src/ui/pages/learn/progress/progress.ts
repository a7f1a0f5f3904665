import { createStore } from 'zustand/vanilla';
import { store, stored } from '../../../kit/stored.ts';
import { reportSaving } from '../../../kit/unsaved.ts';

/** What is kept of one lesson. Fields may be added, and none may change its meaning; unknown ones are kept as they are. */
export interface Learnt {
  /** When it was last changed, in ms since 1970. */
  readonly at: number;
  readonly isDone?: boolean;
  /** The revision of the lesson whose stops `stop` and `solved` count. Older progress has none. */
  readonly revision?: number;
  /** The stop at which it was left. */
  readonly stop?: number;
  /** The stops whose tasks the reader has done. Older progress has none, and there those before `stop` count. */
  readonly solved?: readonly number[];
  /** By stop: whether its question was answered rightly the last time. */
  readonly predicted?: Readonly<Record<number, boolean>>;
  /** The stars that the reader has earned in it. */
  readonly earned?: readonly string[];
  /** The reader has come to its end, perhaps by skipping. */
  readonly sawEnd?: boolean;
  /** The fewest that have fixed it. */
  readonly moves?: number;
  /** The best result of an exam, in percent. */
  readonly score?: number;
  /** Reviews in a row without a mistake, when the next is due, and the stops whose questions were missed. */
  readonly reviews?: number;
  readonly dueAt?: number;
  readonly missed?: readonly number[];
}

export type Progress = Readonly<Record<string, Learnt>>;

const KEY = 'orrery.progress';
const FORMAT = 'orrery-progress';
/** Enough for the progress of a few more lessons. */
const SPARE_ROOM = ' '.repeat(1_000);
const DAY_MS = 86_400_000;
const REVIEW_AFTER_DAYS = [1, 3, 7, 21];

export const progress = createStore<{ readonly lessons: Progress }>(() => ({ lessons: {} }));

export const progressText = (): string =>
  JSON.stringify({ format: FORMAT, version: 1, lessons: progress.getState().lessons });

/** Takes in saved progress, of whatever version; nothing that was done is undone. False when the text is none. */
export function takeIn(text: string): boolean {
  const lessons = lessonsIn(text);
  if (lessons === undefined) return false;
  const own = progress.getState().lessons;
  const merged = Object.entries(lessons).flatMap(([id, other]) => {
    if (!isLearnt(other)) return [];
    const mine = own[id];
    if (mine === undefined) return [[id, other]];
    return [[id, mine.at >= other.at ? combined(other, mine) : combined(mine, other)]];
  });
  progress.setState({ lessons: { ...own, ...Object.fromEntries(merged) } });
  return true;
}

/** The newer record of a lesson, with all that was achieved in the older one. */
function combined(older: Learnt, newer: Learnt): Learnt {
  const both = <Value>(a: Value | undefined, b: Value | undefined, join: (a: Value, b: Value) => Value) =>
    a === undefined || b === undefined ? (a ?? b) : join(a, b);
  const union = <Item>(a: readonly Item[], b: readonly Item[]): readonly Item[] => [...new Set([...a, ...b])];
  // The stops of another revision are other stops.
  const solvedBefore = older.revision === newer.revision ? older.solved : undefined;
  const achieved = {
    isDone: older.isDone || newer.isDone,
    sawEnd: older.sawEnd || newer.sawEnd,
    solved: both(solvedBefore, newer.solved, union)?.toSorted((a, b) => a - b),
    earned: both(older.earned, newer.earned, union),
    moves: both(older.moves, newer.moves, Math.min),
    score: both(older.score, newer.score, Math.max),
  };
  return {
    // Only the record of a finished lesson has its reviews.
    ...(older.isDone && !newer.isDone && older),
    ...newer,
    ...Object.fromEntries(Object.entries(achieved).filter(([, value]) => value !== undefined)),
  };
}

export const isProgress = (text: string): boolean => lessonsIn(text) !== undefined;

function lessonsIn(text: string): object | undefined {
  try {
    const { format, lessons } = JSON.parse(text);
    return format === FORMAT && lessons instanceof Object ? lessons : undefined;
  } catch {
    return undefined;
  }
}

function isLearnt(value: unknown): value is Learnt {
  const {
    at,
    stop = 0,
    moves = 0,
    score = 0,
    reviews = 0,
    dueAt = 0,
    missed = [],
    solved = [],
    earned = [],
  } = (value ?? {}) as Learnt;
  return (
    [missed, solved, earned].every(Array.isArray) && [at, stop, moves, score, reviews, dueAt].every(Number.isFinite)
  );
}

/** Takes in what the browser keeps: another tab may have learnt something meanwhile. */
export const readProgress = (): void => void takeIn(stored('localStorage', KEY) ?? '');

/** Brings the store and what the browser keeps together. */
export function keepProgress(): void {
  readProgress();
  saveProgress();
}

/** A storage that only has room for what it holds already would lose the next star, so that counts as a failure too. */
function saveProgress(): void {
  const text = progressText();
  const hasRoom = store('localStorage', KEY, text + SPARE_ROOM);
  reportSaving('progress', store('localStorage', KEY, text) && hasRoom);
}

/** A teacher's lesson is known by its title, which stays when the teacher corrects something. */
export const progressIdOf = ({
  id,
  lesson,
}: {
  readonly id?: string;
  readonly lesson?: { readonly title: string };
}): string => id ?? `title:${lesson?.title}`;

/** Changes what is kept of a lesson. */
export function note(id: string, change: Partial<Learnt>, at = Date.now()): void {
  readProgress();
  const { lessons } = progress.getState();
  const before = lessons[id] ?? { at };
  progress.setState({ lessons: { ...lessons, [id]: combined(before, { ...before, ...change, at }) } });
  saveProgress();
}

/** When its questions come back after so many good reviews; after the last they do not. */
export function schedule(reviews: number, now = Date.now()): Pick<Learnt, 'reviews' | 'dueAt'> {
  const days = REVIEW_AFTER_DAYS[reviews];
  return { reviews, dueAt: days && now + days * DAY_MS };
}
