import { progressOf, type Said, whatIsSaid } from '../../../scene/health/what-is-said.ts';
import { useMirror } from '../../session/selectors.ts';
import { playsWithoutBeats } from './standing.ts';
import { useLesson } from './use-lesson.ts';

/** What a lesson says while a stop plays. Its voice is `none` if the stop is played without the steps of its story. */
export function useStepSaid(): Said {
  const beat = useLesson((state) => (state.phase !== 'playing' || playsWithoutBeats(state) ? undefined : state.beat));
  const progress = useMirror('frame', (mirror) => beat && progressOf(beat, mirror));
  return whatIsSaid({ step: beat && progress && { beat, progress } });
}
