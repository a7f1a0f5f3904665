/** How long a sentence stands on the page, in a film and in a video, in real ms. It depends on the reader's language. */
import { wordCount } from './writing.ts';

/** How fast the reader reads. */
export type Pace = 'calm' | 'normal' | 'quick';

/** For a sentence, and for each of its words. Nobody reads with less than a quarter of a second a word. */
const READING: Readonly<Record<Pace, { readonly onceMs: number; readonly wordMs: number }>> = {
  calm: { onceMs: 1_500, wordMs: 420 },
  normal: { onceMs: 800, wordMs: 270 },
  quick: { onceMs: 300, wordMs: 250 },
};

/** What a step's motion has come to is there to be seen, however long its sentence has stood by then. */
export const AFTER_MOTION_MS = 800;

/** An answer grows while it is read, so it gets the time for its greatest length, which is 40 words. */
export const ANSWER_MS = 15_000;

/** A step's "47 seconds later" is read too, and what became of the requests meanwhile. */
export function readingMs(text: string, pace: Pace, step?: { laterMs?: number; meanwhile?: object }): number {
  const { onceMs, wordMs } = READING[pace];
  return onceMs + wordMs * (wordCount(text) + (step?.laterMs ? 3 : 0) + (step?.meanwhile ? 6 : 0));
}
