import { createStore } from 'zustand/vanilla';
import { stored } from '../../../kit/stored.ts';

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
const DAY_MS = 86_400_000;
const REVIEW_AFTER_DAYS = [1, 3, 7, 21];

export const progress = createStore<{ readonly lessons: Progress; readonly isKept: boolean }>(() => ({
  lessons: {},
  isKept: true,
}));

export const progressText = (): string =>
  JSON.stringify({ format: FORMAT, version: 1, lessons: progress.getState().lessons });

/** Takes in saved progress, of whatever version; nothing that was done is undone. False when the text is none. */
export function takeIn(text: string): boolean {
  const lessons = lessonsIn(text);
  if (lessons === undefined) return false;
  const own = progress.getState().lessons;
  const merged = Object.entries(lessons).flatMap(([id, other]) => {
    if (!isLearnt(other)) return [];
    const [older, newer] = (own[id]?.at ?? -1) >= other.at ? [other, own[id]] : [own[id], other];
    return [[id, older?.isDone && !newer?.isDone ? { ...older, ...newer, isDone: true } : newer]];
  });
  progress.setState({ lessons: { ...own, ...Object.fromEntries(merged) } });
  return true;
}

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

/** For a page that only shows progress, and saves none. */
export const readProgress = (): void => void takeIn(stored('localStorage', KEY) ?? '');

/** Brings the store and what the browser keeps together: another tab may have learnt something meanwhile. */
export function keepProgress(): void {
  try {
    takeIn(localStorage.getItem(KEY) ?? '');
    localStorage.setItem(KEY, progressText());
  } catch {
    progress.setState({ isKept: false });
  }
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
  progress.setState(({ lessons }) => ({ lessons: { ...lessons, [id]: { ...lessons[id], ...change, at } } }));
  keepProgress();
}

/** When its questions come back after so many good reviews; after the last they do not. */
export function schedule(reviews: number, now = Date.now()): Pick<Learnt, 'reviews' | 'dueAt'> {
  const days = REVIEW_AFTER_DAYS[reviews];
  return { reviews, dueAt: days && now + days * DAY_MS };
}
