/** The build renders this into the pages of Learn, and can load no CSS module there. */

import { type ReactNode, useLayoutEffect } from 'react';
import { createStore, useStore } from 'zustand';
import { paragraphOf } from '../../../words/writing.ts';
import { unsavedWork, type Work } from '../unsaved.ts';
import { TEXT } from './text.ts';

/** One entry for each `StorageWarning` that is on the page. */
export const warnedInPlace = createStore<readonly { readonly work: Work }[]>(() => []);

export const useIsSaved = (work: Work): boolean => useStore(unsavedWork, (unsaved) => !unsaved.includes(work));

export const warningAbout = (works: readonly Work[]): string =>
  paragraphOf([TEXT.noStorage, ...works.map((work) => TEXT.unsaved[work])]);

interface StorageWarningProps {
  readonly work: Work;
  /** The promise that the work is kept, which is shown while it holds. */
  readonly children?: ReactNode;
}

/** Warns in this place if the work is not being saved. A modal dialog needs one, because it covers the page's notice. */
export function StorageWarning({ work, children }: StorageWarningProps): ReactNode {
  useLayoutEffect(() => {
    const entry = { work };
    warnedInPlace.setState((all) => [...all, entry], true);
    return () => warnedInPlace.setState((all) => all.filter((other) => other !== entry), true);
  }, [work]);
  if (useIsSaved(work)) return children;
  return (
    <span role="alert" className="storage-warning">
      {warningAbout([work])}
    </span>
  );
}
