/** How long a sentence stands, in real ms. It depends on the reader's language, which the worker does not have. */
import type { BeatFact, Counted } from './beat-facts.ts';
import { beatText } from './first-words.ts';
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

export function readingMs(text: string, pace: Pace, extraWords = 0): number {
  const { onceMs, wordMs } = READING[pace];
  return onceMs + wordMs * (wordCount(text) + extraWords);
}

interface StepText {
  readonly fact: BeatFact;
  readonly laterMs?: number;
  readonly meanwhile?: Counted;
}

export function standsMs({ fact, laterMs, meanwhile }: StepText, pace: Pace): number {
  const { lead, rest } = beatText(fact);
  // "47 seconds later" is read too, and what became of the requests meanwhile.
  return readingMs(`${lead} ${rest}`, pace, (laterMs === undefined ? 0 : 3) + (meanwhile === undefined ? 0 : 6));
}
