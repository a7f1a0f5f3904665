import { useEffect, useRef, useState } from 'react';
import type { Caption } from '../../../../model/cluster.ts';
import { includes } from '../../../../scene/kit/staging.ts';
import { say } from '../../../../words/first-words.ts';
import { readingMs } from '../../../../words/reading-time.ts';
import { useSession } from '../../../session/context.ts';
import { useCaptions, useMirror } from '../../../session/selectors.ts';
import { newestOf, stillHolds } from './current.ts';

/** Real time from a caption that is overtaken to the next one, so that a burst does not flicker. */
const LEAST_MS = 700;

/** The newest caption. None goes before it could be read, unless it stops being true: of a burst only the last is seen. */
export function useEvent(): Caption | undefined {
  const { mirror, view } = useSession();
  const captions = useCaptions();
  const epoch = useMirror('frame', () => mirror.epoch);
  const newest = useMirror('frame', () => {
    const { address, staging } = view.getState();
    return newestOf(mirror.captions, mirror.now, address, includes({ staging }, 'creation'));
  });
  const [held, setHeld] = useState({ caption: newest, epoch });
  // After a jump in time, what was still being read belongs to another moment.
  const shown = held.epoch === epoch ? held.caption : newest;
  const shownAt = useRef(Number.NEGATIVE_INFINITY);
  const holds = shown !== undefined && stillHolds(shown, captions);
  useEffect(() => {
    if (held.epoch !== epoch) return setHeld({ caption: newest, epoch });
    if (newest === shown) return;
    const show = (): void => {
      setHeld({ caption: newest, epoch });
      shownAt.current = newest === undefined ? Number.NEGATIVE_INFINITY : performance.now();
    };
    const standsMs = shown !== undefined && holds ? readingMs(say(shown.fact), 'quick') : LEAST_MS;
    const timer = setTimeout(show, Math.max(0, shownAt.current + standsMs - performance.now()));
    return () => clearTimeout(timer);
  }, [newest, shown, holds, epoch, held.epoch]);
  return holds ? shown : undefined;
}
