/** A controller replaces a pod within milliseconds. While the clock runs, a picture shows the gap first, and says so. */
import type { Pod } from '../../../model/api/generated/types.ts';
import type { PodLife } from '../../../model/pictures/past.ts';
import type { Sheet } from './sheet.ts';

/** In real time. */
const MOMENT_MS = 1_800;

/** Whether the reader is still being shown what happened at that time. A paused or still picture shows the present. */
export const isJustNow = ({ focus, state }: Sheet, at: number | undefined, moments = 1): boolean =>
  at !== undefined && focus.speed !== undefined && state.now - at < moments * MOMENT_MS * focus.speed;

/** A pod that is newer than the engine's answer has no life in it yet. */
export function isJustCreated(sheet: Sheet, pod: Pod, lives: readonly PodLife[], moments = 1): boolean {
  const life = lives.find(({ uid }) => uid === pod.metadata.uid);
  if (life !== undefined) return isJustNow(sheet, life.createdAt, moments);
  return lives.length > 0 && pod.status?.phase === 'Pending' && isJustNow(sheet, sheet.state.now);
}
