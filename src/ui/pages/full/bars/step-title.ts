import type { BeatFact } from '../../../../words/beat-facts.ts';
import { beatText } from '../../../../words/first-words.ts';

/** A step's entry in the history. That lists several stories, so the entry has to say what the step is about. */
export function stepTitle(fact: BeatFact): string {
  const { title } = beatText(fact);
  const subject = subjectOf(fact);
  return subject === undefined || title.split(/[ ，：（）]/).includes(subject) ? title : `${title} · ${subject}`;
}

/** A step that is about several things has no subject. */
function subjectOf(fact: BeatFact): string | undefined {
  if ('apps' in fact && fact.apps > 1) return undefined;
  if ('app' in fact) return fact.app;
  if ('of' in fact) return fact.of;
  if ('pod' in fact) return fact.pod;
  if ('names' in fact) return onlyOne(fact.names);
  if ('name' in fact) return fact.name;
  if ('job' in fact) return fact.job;
  if ('claim' in fact) return fact.claim;
  if ('image' in fact) return fact.image;
  if ('images' in fact) return onlyOne(fact.images);
  if ('services' in fact && typeof fact.services !== 'number') return onlyOne(fact.services);
  return undefined;
}

const onlyOne = (names: readonly string[]): string | undefined => (names.length === 1 ? names[0] : undefined);
