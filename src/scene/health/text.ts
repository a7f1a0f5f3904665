import english from '../../languages/en/health.json';
import { catalogue } from '../../words/catalogue.ts';

export const TEXT = catalogue('health', english);

/** Names stay as they are written; only what begins with a word of ours gets a capital. */
export const sentence = (text: string): string =>
  text.replace(/^(nobody|old) /, (word) => word.charAt(0).toUpperCase() + word.slice(1));
