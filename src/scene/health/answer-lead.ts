/** Divides an answer into its headline and the labelled notes below it. */
import { groupBy } from '../../model/lists.ts';
import { paragraphOf } from '../../words/writing.ts';
import type { Situation } from '../kit/scene.ts';
import type { AnswerLine } from './what-is-said.ts';

export interface Passage extends Pick<AnswerLine, 'text' | 'objects'> {
  /** The headline's is empty. */
  readonly label: string;
}

export function divided(lines: readonly AnswerLine[]): { headline: Passage; notes: Passage[] } {
  const [headline = { label: '', text: '', objects: [] }, ...notes] = [
    ...groupBy(lines, ({ label = '' }) => label),
  ].map(
    ([label, same]): Passage => ({
      label,
      text: paragraphOf(same.map(({ text }) => text)),
      objects: same.flatMap(({ objects }) => objects),
    }),
  );
  return { headline, notes };
}

/** For a place that shows plain text. */
export function wordsOfAnswer(lines: readonly AnswerLine[]): Situation {
  const { headline, notes } = divided(lines);
  return { lead: headline.text, rest: paragraphOf(notes.flatMap(({ label, text }) => [label, text])) };
}
