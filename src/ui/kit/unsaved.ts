/** Which of the reader's work the browser has refused to store. failures/StorageWarning.tsx shows it. */
import { createStore } from 'zustand/vanilla';

export type Work = 'run' | 'manifest' | 'lesson' | 'progress' | 'homework' | 'marks' | 'class';

export const unsavedWork = createStore<readonly Work[]>(() => []);

/** Reports how an attempt to store some work went, and returns `isSaved`. The page warns until an attempt succeeds. */
export function reportSaving(work: Work, isSaved: boolean): boolean {
  const unsaved = unsavedWork.getState();
  const wasSaved = !unsaved.includes(work);
  if (isSaved !== wasSaved)
    unsavedWork.setState(isSaved ? unsaved.filter((other) => other !== work) : [...unsaved, work], true);
  return isSaved;
}
