/** Which of the reader's work the browser has refused to store. failures/StorageWarning.tsx shows it. */
import { createStore } from 'zustand/vanilla';
import { mayStore } from './stored.ts';

export type Work = 'run' | 'lesson' | 'progress' | 'homework' | 'marks' | 'class';

export const unsavedWork = createStore<readonly Work[]>(() => []);

/** Reports how an attempt to store some work went, and returns `isSaved`. The page warns until an attempt succeeds. */
export function reportSaving(work: Work, isSaved: boolean): boolean {
  const unsaved = unsavedWork.getState();
  const wasSaved = !unsaved.includes(work);
  if (isSaved !== wasSaved)
    unsavedWork.setState(isSaved ? unsaved.filter((other) => other !== work) : [...unsaved, work], true);
  if (!ONLY_WARNED.has(work)) askBeforeClosing(work, !isSaved);
  return isSaved;
}

/** A page reports these as it opens, before the reader has done anything. */
const ONLY_WARNED: ReadonlySet<Work> = new Set(['progress', 'class']);

const atRisk = new Set<Work | 'lab'>();

function ask(event: Event): void {
  if (mayStore()) event.preventDefault();
}

/** While some work exists only in this page, the browser asks before the page is left. */
export function askBeforeClosing(work: Work | 'lab', isAtRisk: boolean): void {
  if (isAtRisk) atRisk.add(work);
  else atRisk.delete(work);
  if (atRisk.size > 0) globalThis.addEventListener?.('beforeunload', ask);
  else globalThis.removeEventListener?.('beforeunload', ask);
}
