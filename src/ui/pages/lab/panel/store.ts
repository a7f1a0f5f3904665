import type { Job } from '../../../../labs/saved-lab.ts';
import { type LabSettings, NO_SETTINGS } from '../../../../labs/settings.ts';
import { createImmerStore } from '../../../kit/immer-store.ts';
import { perSession } from '../../../session/per-session.ts';
import type { Session } from '../../../session/session.ts';
import type { JobState } from '../api.ts';
import type { Question } from './questions.ts';

export interface LabState {
  readonly settings: LabSettings;
  readonly page: string;
  /** Of blocks and tasks, by their ids. */
  readonly states: Readonly<Record<string, JobState>>;
  /** The first is under way, and has only the steps that are still to come. */
  readonly queue: readonly Job[];
  /** Why the lab is not being saved. */
  readonly unsaved?: 'full' | 'blocked';
  /** The reader has added to a lab that would take them a while to do again. */
  readonly isWorthKeeping?: boolean;
  /** What the reader has given for placeholders, by their names. */
  readonly placeholders: Readonly<Record<string, string>>;
  /** The absolute paths of the files that blocks have saved. */
  readonly savedFiles: readonly string[];
  /** What the first job waits for the reader to answer. */
  readonly question?: Question;
  /** The block that the editor shows beside the file to be changed. */
  readonly excerpt?: { readonly id: string; readonly text: string };
  /** What has gone wrong, until the reader closes it. */
  readonly notices: readonly string[];
  /** What the last press has done out of sight. */
  readonly remark?: string;
  /** Why there is no cluster to show. */
  readonly stopped?: { readonly why: 'taken' | 'newer' | 'unreadable' | 'settings'; readonly text: string };
  /** The text of a block, for which the reader is asked for a file name. */
  readonly naming?: { readonly id: string; readonly text: string };
}

export const labStore = perSession(() =>
  createImmerStore<LabState>({
    settings: NO_SETTINGS,
    page: '',
    states: {},
    queue: [],
    notices: [],
    placeholders: {},
    savedFiles: [],
  }),
);

export function setState(session: Session, id: string, state: JobState | undefined): void {
  labStore(session).setState((lab) => {
    if (state === undefined) delete lab.states[id];
    else lab.states[id] = state;
  });
}

export const notify = (session: Session, notice: string): void =>
  labStore(session).setState(({ notices }) => ({ notices: [...notices, notice] }));

const LOOK_EVERY_MS = 50;

/** The time between two looks at a terminal. */
export const moment = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, LOOK_EVERY_MS));
