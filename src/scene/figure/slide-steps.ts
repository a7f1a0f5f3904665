/** How a presenter steps through a film: each key press plays it up to the next sentence. */
import type { Film, FilmFrame } from './film.ts';

export interface SlideStep {
  readonly fromMs: number;
  /** The picture stands still here until the next key press. */
  readonly toMs: number;
}

/** A sentence in which only a number changes is not new. */
export const wordingOf = ({ caption }: FilmFrame): string => caption.replace(/\d+/g, '');

/** The first frame needs no step, and the last step ends with the film. */
export function slideSteps({ frames, durationMs }: Film): SlideStep[] {
  if (durationMs === 0) return [];
  const isSeen = (frame: FilmFrame, i: number): boolean => frames[i + 1]?.startMs !== frame.startMs;
  const told = frames.filter((frame, i) => i === 0 || (!frame.isFiller && isSeen(frame, i)));
  const wordings = told.map(wordingOf);
  const sentences = told.filter((_, i) => i > 0 && wordings[i] !== wordings[i - 1]);
  // A sentence halts on the picture that it has appeared with, because later ones may already show what follows.
  const halts = sentences.slice(0, -1).map(({ startMs }) => (changeAfter(frames, startMs) ?? durationMs) - 1);
  // The film's time for reading is left out, because the presenter has had their own.
  return [...halts, durationMs].map((toMs, i) => {
    const haltedMs = halts[i - 1] ?? 0;
    return { fromMs: Math.min(changeAfter(frames, haltedMs) ?? haltedMs, toMs), toMs };
  });
}

/** When the sentence or the picture next changes by more than a number. */
function changeAfter(frames: readonly FilmFrame[], ms: number): number | undefined {
  const wording = wordingOf(frames.findLast(({ startMs }) => startMs <= ms) as FilmFrame);
  return frames.find((frame) => frame.startMs > ms && (frame.isStep || wordingOf(frame) !== wording))?.startMs;
}
