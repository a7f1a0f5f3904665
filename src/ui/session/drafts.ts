/** The editor's tabs, as plain JSON. They are private: they are stored with the user's work, and never shared. */
import { createImmerStore } from '../kit/immer-store.ts';
import { perSession } from './per-session.ts';

/** A file that is open in the editor. */
export interface FileTab {
  /** On the laptop. It begins in the home directory, unless it is absolute. */
  readonly path: string;
  /** What the editor shows, saved or not. It is a draft whenever the laptop's file differs from it. */
  readonly text: string;
  /** The text as it was last read from the laptop or saved there. A file that was never saved has none. */
  readonly base?: string;
  /** What the editor has last saved there. If that save is undone, this is the tab's text again. */
  readonly saved?: string;
  /** The user has neither changed nor saved the text. */
  readonly isUntouched?: boolean;
}

export interface Drafts {
  readonly tabs: readonly FileTab[];
  /** The path of the tab that is shown. */
  readonly active?: string;
  /** Texts that the laptop does not have, and whose tabs were closed or overwritten, the newest first. */
  readonly closed: readonly FileTab[];
}

export const NO_DRAFTS: Drafts = { tabs: [], active: undefined, closed: [] };

/** To restore stored drafts, call `setState(readDrafts(stored))`. */
export const draftsStore = perSession(() => createImmerStore<Drafts>(NO_DRAFTS));

/** Whether there is anything that the user has written or opened, and would miss. */
export const hasDrafts = ({ tabs, closed }: Drafts): boolean =>
  closed.length > 0 || tabs.some(({ isUntouched }) => isUntouched !== true);

/** Reads stored drafts. It keeps every tab that is intact, and gives no drafts for anything else. */
export function readDrafts(stored: unknown): Drafts {
  const fields = fieldsOf(stored);
  const read = tabsIn(fields.tabs);
  const tabs = read.filter(({ path }, i) => read.findIndex((tab) => tab.path === path) === i);
  const active = tabs.find(({ path }) => path === fields.active) ?? tabs[0];
  return {
    tabs,
    active: active?.path,
    closed: [...read.filter((tab) => !tabs.includes(tab)), ...tabsIn(fields.closed)],
  };
}

const fieldsOf = (value: unknown): Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null ? { ...value } : {};

function tabsIn(list: unknown): FileTab[] {
  if (!Array.isArray(list)) return [];
  return list.map(fieldsOf).flatMap(({ path, text, base, saved, isUntouched }): FileTab[] => {
    if (typeof path !== 'string' || path === '' || typeof text !== 'string') return [];
    return [
      {
        path,
        text,
        ...(typeof base === 'string' && { base }),
        ...(typeof saved === 'string' && { saved }),
        ...(isUntouched === true && { isUntouched }),
      },
    ];
  });
}
