import { withoutStop } from './writing.ts';

/** What Kubernetes says is cut after so many words, so that a step fits the two lines of a headline or a figure. */
const MOST_WORDS = 12;
const CUT = ' …';

const wordsOf = (message: string): string[] => withoutStop(message).split(/\s+/);

export function clipped(message: string): string {
  const words = wordsOf(message);
  return words.slice(0, MOST_WORDS).join(' ') + (words.length > MOST_WORDS ? CUT : '.');
}

/** The fields in which the fact of a step quotes Kubernetes. */
interface Quoting {
  readonly say: string;
  readonly why?: unknown;
  readonly message?: unknown;
  readonly obstacle?: { readonly message?: string };
}

/** A line of a step with the words that were cut from it, for a place that has room for them. */
export function unclipped(line: string, { why, message, obstacle }: Quoting): string {
  const rest = wordsOf(String(obstacle?.message ?? message ?? why)).slice(MOST_WORDS);
  return rest.length === 0 ? line : line.replace(CUT, () => ` ${rest.join(' ')}.`);
}
