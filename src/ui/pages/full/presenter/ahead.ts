import type { ClusterState } from '../../../../model/protocol/cluster-state.ts';
import type { Beat } from '../../../../model/protocol/story.ts';
import { mainUsers } from '../../../../model/traffic/requests.ts';

/** So shortly before a step, the stopwatch already shows its time. */
const NEAR_MS = 1_000;

/** Whether the wait before a step is still being skipped, so that its sentence is not true yet. */
export const isStillAhead = (beat: Pick<Beat, 'from' | 'laterMs'> | undefined, now: number): boolean =>
  beat !== undefined && beat.from + (beat.laterMs ?? 0) - now > NEAR_MS;

/** Whether a step is about failing requests, of which the picture has shown none yet. */
export function isAheadOfUsers(
  beat: Pick<Beat, 'fact' | 'to'> | undefined,
  { now, users }: Pick<ClusterState, 'now' | 'users'>,
): boolean {
  return beat?.fact.say === 'requests-fail' && now < beat.to && mainUsers(users)?.served?.percent === 100;
}

const RESULT = /-(ready|unready|run|done|gone|silent|joined|healed)$/;

/** Whether a step's sentence is true only at the step's end. */
export const statesResult = ({ say }: Pick<Beat['fact'], 'say'>): boolean => RESULT.test(say);
