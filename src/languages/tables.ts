import type { Language } from '../words/language.ts';
import type { Translated } from '../words/spoken.ts';

/** Every English table of words, by the name that it gives to `spoken`. */
interface English {
  readonly words: Language;
}

/** The same in another language. */
export type Tables = Translated<English>;
