import { useCallback, useSyncExternalStore } from 'react';

/** Whether a media query holds now. */
export function useMedia(query: string): boolean {
  const subscribe = useCallback(
    (listener: () => void) => {
      const list = matchMedia(query);
      list.addEventListener('change', listener);
      return () => list.removeEventListener('change', listener);
    },
    [query],
  );
  return useSyncExternalStore(subscribe, () => matchMedia(query).matches);
}

/** Panels are sheets below this width. */
export const PHONE = '(max-width: 759px)';
/** The reader points with a finger, and has no keys but those on the screen. */
export const TOUCH = '(pointer: coarse)';
/** The guide has a column from this width on. */
export const MEDIUM = '(min-width: 1000px)';
/** A picture has enough width beside an open panel. */
export const WIDE = '(min-width: 1160px)';
