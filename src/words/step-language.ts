import englishHealth from '../languages/en/cluster/health.json';
import type { BeatFact } from './beat-facts.ts';
import { catalogue, type Translation } from './catalogue.ts';
import type { Fact, Facts, MilestoneFacts } from './facts.ts';
import { faultsIn } from './faults.ts';
import type { labelsIn } from './labels.ts';
import type { Language } from './language.ts';
import { namesIn } from './names.ts';
import type { sentencesIn } from './sentences.ts';
import { stepsIn } from './steps.ts';
import { sayWith } from './values.ts';
import { paragraphOf } from './writing.ts';

/** The sentences and labels of single messages, which are half of a language. */
export interface FactWords {
  readonly sentencesIn: typeof sentencesIn;
  readonly labelsIn: typeof labelsIn;
}

/** A language that asks for its `FactWords` only when it first needs them. */
export function languageWith(translation: Translation, factWords: () => FactWords): Language {
  const names = namesIn(translation);
  const faults = faultsIn(translation, names);
  let sentences: ReturnType<typeof sentencesIn> | undefined;
  let label: Language['label'] | undefined;
  const sentence = (fact: Fact): string => {
    sentences ??= factWords().sentencesIn(translation, names, faults);
    if (fact.say in sentences)
      return sayWith<Omit<Facts, keyof MilestoneFacts>, string>(sentences, fact as never, names);
    // A milestone is a step of a story as well, and has the same words there.
    const { lead, rest } = step({ ...fact, more: 0 } as BeatFact);
    return paragraphOf([lead, rest]);
  };
  const step = stepsIn(translation, names, { faults, sentence });
  return {
    sentence,
    label(fact, length) {
      label ??= factWords().labelsIn(translation, names);
      return label(fact, length);
    },
    step,
    actorTitle: names.title,
    faults,
    health: catalogue('cluster/health', englishHealth, translation),
    glossary: async () => (await import('./glossary.ts')).glossaryIn(translation),
  };
}
