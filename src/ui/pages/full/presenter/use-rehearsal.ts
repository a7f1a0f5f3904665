import { useEffect } from 'react';
import { isPlayed } from '../../../../lessons/format/stop-kinds.ts';
import { stopDataOf } from '../../../../lessons/walk/visits.ts';
import { isViewAddress } from '../../../../model/view-addresses.ts';
import { loadView } from '../../../../scene/views.ts';
import { lessonStore, stopOf } from '../../../lessons/player/store.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { call } from '../../../session/calls.ts';
import { useSession } from '../../../session/context.ts';

/** By then the engine has answered what the stop's first picture asks of it. */
const AFTER_MS = 1_200;

/** While the room reads or votes, the stop is played in a copy and the next picture is loaded, so no press waits for them. */
export function useRehearsal(): void {
  const session = useSession();
  const waiting = useLesson(({ visits, index, phase, isBusy, isHeld }) =>
    phase === 'before' && !isBusy && !isHeld ? visits[index] : undefined,
  );
  const nextView = useLesson(({ lesson, index }) => lesson?.stops[index + 1]?.view);
  useEffect(() => {
    // The stage reports a failed download when it needs the picture.
    if (nextView && isViewAddress(nextView)) void Promise.resolve(loadView(nextView)).catch(() => undefined);
  }, [nextView]);
  useEffect(() => {
    const state = lessonStore(session).getState();
    const stop = stopOf(state);
    if (waiting === undefined || waiting.stopRun || stop?.tasks || !isPlayed(stop)) return;
    // A stop that fails is reported when it is begun.
    const rehearse = (): void =>
      void call(session, 'lessons', 'rehearse', stopDataOf(state, state.index)).catch(() => undefined);
    const timer = setTimeout(rehearse, AFTER_MS);
    return () => clearTimeout(timer);
  }, [session, waiting]);
}
