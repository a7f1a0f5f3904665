/**
 * Lessons stand on top of free play, which imports nothing of them. This is all that it knows: how the open lesson leads
 * the session, and where to hand what turns out to be a lesson's.
 */
import { createImmerStore } from '../kit/immer-store.ts';
import { perSession } from './per-session.ts';
import type { Session } from './session.ts';

/** The lesson that is open, as free play sees it. */
export interface Guide {
  readonly title?: string | undefined;
  /** The lesson as its author wrote it. */
  readonly written?: unknown;
  /** The saved lesson without what comes after its shown stop, for a run that ends there. */
  readonly lessonSoFar?: () => unknown;
  /** It keeps its place while the cluster is used for something else. */
  readonly isHeld: boolean;
  /** It has stopped the clock to wait for the reader. */
  readonly ownsPause: boolean;
  /** It moves the clock, although the engine itself is paused. */
  readonly movesClock: boolean;
  /** It has broken something that the reader has yet to repair. */
  readonly asksForRepair: boolean;
  /** It has not come to its stop yet, so there is no place to save. */
  readonly isUnderWay: boolean;
  /** Leaving it would lose work on an exercise. */
  readonly isUnsolved: boolean;
  /** Present while Play and Pause are its own. */
  readonly setPaused?: (isPaused: boolean) => void;
  /** Present while the keys that go on and back are its own. */
  readonly turn?: (way: 'next' | 'previous') => void;
  save(): SavedGuide;
}

/** What a saved run says of its lesson, as plain JSON. Only lessons read it. */
export interface SavedGuide {
  readonly lesson?: unknown;
  readonly detour?: unknown;
}

interface Guiding {
  readonly guide?: Guide;
  /** Also true for a lesson that could not be read, whose problems are shown in its place. */
  readonly hasLesson: boolean;
  readonly close?: () => void;
}

export const guideStore = perSession(() => createImmerStore<Guiding>({ hasLesson: false }));

export const guideOf = (session: Session): Guide | undefined => guideStore(session).getState().guide;

export const hasLesson = (session: Session): boolean => guideStore(session).getState().hasLesson;

/** Leaves the lesson, if there is one. Its cluster stays. */
export const closeLesson = (session: Session): void => guideStore(session).getState().close?.();

/** What a page that can open lessons does with them. Each function downloads its own code. */
export interface LessonSupport {
  play(session: Session, text: string): Promise<void>;
  /** Begins a lesson from what was done so far. */
  draft(session: Session): Promise<void>;
  markHomework(session: Session, files: readonly { readonly path: string; readonly file: File }[]): Promise<void>;
  mistakesIn(text: string): Promise<readonly { readonly line: number; readonly message: string }[]>;
  /** What can be written after this beginning of a lesson. */
  offersAfter(text: string): Promise<readonly { readonly label: string }[]>;
  /** Fetches the lesson of a saved run. Once the run is loaded, the returned function opens it at its place. */
  fetchSaved(session: Session, saved: SavedGuide): Promise<(loaded: SavedGuide) => Promise<void>>;
}

let support: LessonSupport | undefined;

export const lessonSupport = (): LessonSupport | undefined => support;

export function supportLessons(given: LessonSupport): void {
  support = given;
}
