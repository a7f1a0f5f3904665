import type { HandIn, LessonSignature } from '../../../lessons/format/homework.ts';
import { readHandIn } from '../../../lessons/homework/hand-in.ts';
import { store, stored } from '../../kit/stored.ts';

export interface Standing {
  readonly earned: number;
  readonly possible: number;
  /** The labels of the items that are done. */
  readonly done: readonly string[];
  /** The student has come to the end, or has said that they are finished. */
  readonly isFinished: boolean;
}

/** Where a student's work is kept: in the browser, or in a learning platform. */
export interface Keeper {
  readonly place: 'browser' | 'lms';
  /** `done` has the labels of items that were done in a part of the work that could not be kept. */
  load(): Promise<(HandIn & { readonly done?: readonly string[] }) | undefined>;
  /** Resolves to whether it was kept. */
  save(work: HandIn, standing: Standing): Promise<boolean>;
  /** The key in the browser's storage, which another tab would write too. */
  readonly key: string;
}

/** Tells the other tabs of this homework to stop saving. `onLoss` is called when a later tab does the same. */
export function takeOver({ key }: Keeper, onLoss: () => void, signal: AbortSignal): void {
  const claim = `${key} (tab)`;
  // The other tabs hear of this even if a full storage refuses the new claim.
  store('localStorage', claim);
  store('localStorage', claim, String(Math.random()));
  const own = stored('localStorage', claim);
  addEventListener('storage', (event) => event.key === claim && onLoss(), { signal });
  // A page that the Back button brings back has heard nothing in the meantime.
  addEventListener('pageshow', () => stored('localStorage', claim) !== own && onLoss(), { signal });
}

export function workIn(text: string | undefined): HandIn | undefined {
  const read = readHandIn(text ?? '');
  return 'problem' in read ? undefined : read;
}

/** It outlives the tab, because homework takes more than one sitting. `owner` tells apart the students of one browser. */
export function browserKeeper({ title, setup }: LessonSignature, owner = ''): Keeper {
  const key = `orrery.homework ${setup} ${title} ${owner}`.trim();
  return {
    place: 'browser',
    key,
    load: async () => workIn(stored('localStorage', key)),
    save: async (work) => store('localStorage', key, JSON.stringify(work)),
  };
}
