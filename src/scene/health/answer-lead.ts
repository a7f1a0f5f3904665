/** Divides an answer into a headline and the rest. */
import { paragraphOf, sentencesIn, wordCount } from '../../words/writing.ts';
import type { AnswerLine } from './what-is-said.ts';

/** So many words fill two lines of the headline on the wall. */
export const MOST_LEAD_WORDS = 22;
/** A shorter headline, such as "All requests keep failing", takes the next clause along even if that is not decisive. */
const FEW_WORDS = 6;

export interface DividedAnswer {
  readonly lead: readonly AnswerLine[];
  readonly rest: readonly AnswerLine[];
}

const lengthOf = (lines: readonly AnswerLine[]): number => lines.reduce((sum, { text }) => sum + wordCount(text), 0);

/** The weightiest clause leads, together with the next decisive ones if they fit. Both parts keep the order of time. */
export function divided(lines: readonly AnswerLine[], mostWords = MOST_LEAD_WORDS): DividedAnswer {
  const chosen: AnswerLine[] = [];
  const byWeight = lines.toSorted(
    (a, b) => Number(b.isDecisive) - Number(a.isDecisive) || (a.rank ?? 0) - (b.rank ?? 0),
  );
  for (const line of byWeight) {
    const isWanted = line.isDecisive || lengthOf(chosen) < FEW_WORDS;
    if (chosen.length > 0 && !(isWanted && lengthOf([...chosen, line]) <= mostWords)) break;
    chosen.push(line);
  }
  const lead = lines.filter((line) => chosen.includes(line));
  const rest = lines.filter((line) => !chosen.includes(line));
  const [weightiest] = chosen;
  if (weightiest === undefined || lengthOf(lead) <= mostWords) return { lead, rest };
  // A clause that is too long by itself leads with its first sentence.
  const [first = '', ...others] = sentencesIn(weightiest.text);
  const remainder = others.length > 0 ? [{ ...weightiest, text: paragraphOf(others) }] : [];
  return { lead: [{ ...weightiest, text: first }], rest: [...remainder, ...rest] };
}
