/** A controller replaces a pod within milliseconds. While the clock runs, a picture shows the gap first, and says so. */
import type { Pod } from '../../../model/api/generated/types.ts';
import type { PodLife } from '../../../model/pictures/past.ts';
import { includes, secretsIn } from '../staging.ts';
import type { Sheet } from './sheet.ts';

/** In real time. */
const MOMENT_MS = 1_800;

/** Whether the reader is still being shown what happened at that time. A paused or still picture shows the present. */
export const isJustNow = (sheet: Sheet, at: number | undefined, moments = 1): boolean =>
  momentsSince(sheet, at) < moments;

/** Whether a picture still tells of what happened then. */
export function isNews({ focus, state }: Sheet, at: number | undefined, ms: number): boolean {
  const { before } = secretsIn(focus);
  if (at === undefined || (before !== undefined && at <= before)) return false;
  return (includes(focus, 'history') && before !== undefined) || state.now - at < ms;
}

/** How many moments the reader has watched since that time. A picture shows one step of a quick event in each. */
export function momentsSince({ focus, state }: Sheet, at: number | undefined): number {
  if (at === undefined) return Number.POSITIVE_INFINITY;
  const { before = 0 } = secretsIn(focus);
  const { speed = focus.staging?.playback === 'stepped' && at > before ? 1 : undefined } = focus;
  return speed === undefined ? Number.POSITIVE_INFINITY : (state.now - at) / (MOMENT_MS * speed);
}

/** The same since the reader's last act in a picture, unless that has been rewound. */
export function momentsSinceAct(sheet: Sheet): number {
  const at = Number(sheet.choice('actedAt'));
  return momentsSince(sheet, at <= sheet.state.now ? at : undefined);
}

/** A pod that is newer than the engine's answer has no life in it yet. */
export function isJustCreated(sheet: Sheet, pod: Pod, lives: readonly PodLife[], moments = 1): boolean {
  const life = lives.find(({ uid }) => uid === pod.metadata.uid);
  if (life !== undefined) return isJustNow(sheet, life.createdAt, moments);
  return lives.length > 0 && pod.status?.phase === 'Pending' && isJustNow(sheet, sheet.state.now);
}
