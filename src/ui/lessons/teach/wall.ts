import { createImmerStore } from '../../kit/immer-store.ts';
import { perSession } from '../../session/per-session.ts';

/** What a teacher does to the picture, besides the cluster. */
export interface Wall {
  readonly isBlank: boolean;
  readonly tool?: 'spotlight' | 'pen';
  /** The part in the spotlight. */
  readonly spot?: string;
  /** How many pages of a stop have been turned. It counts only while that stop is shown. */
  readonly turned?: { readonly shown: string; readonly pages: number };
  /** The rest of the stop is being skipped. */
  readonly isSkipping?: boolean;
  /** By question: hands that were counted for each answer. */
  readonly hands: Readonly<Record<string, readonly number[]>>;
  /** The same from the students' own screens. */
  readonly votes: Readonly<Record<string, readonly number[]>>;
}

export const wallStore = perSession(() => createImmerStore<Wall>({ isBlank: false, hands: {}, votes: {} }));
