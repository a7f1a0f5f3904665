import englishHealth from '../languages/en/cluster/health.json';
import type { BeatFact } from './beat-facts.ts';
import { catalogue, type Translation } from './catalogue.ts';
import type {
  ComesBack,
  Fact,
  Facts,
  FaultName,
  FaultValues,
  HealthName,
  MessageFact,
  MilestoneFacts,
} from './facts.ts';
import { faultsIn } from './faults.ts';
import { labelsIn } from './labels.ts';
import { namesIn } from './names.ts';
import { sentencesIn } from './sentences.ts';
import { stepsIn } from './steps.ts';
import { sayWith } from './values.ts';

/** What a beat says: `title` in the list of what was told; `lead`, the half that stands out, and `rest` beside the action. */
export interface BeatText {
  readonly title: string;
  readonly lead: string;
  readonly rest: string;
}

export interface FaultWords {
  /** What it does, as on a button. */
  readonly title: string;
  /** What it is expected to show, in one or two plain sentences. */
  readonly expect: string;
  /** What is broken, in the present tense. */
  readonly begun: (fault: FaultValues) => string;
  /** What has come back; for a kind that heals. */
  readonly healed?: (fault: FaultValues, comesBack: ComesBack | undefined) => string;
}

/** A word of the trade, by the way it is written in the middle of a sentence. */
export interface GlossaryEntry {
  /** One or two sentences. */
  readonly text: string;
  /** Other spellings of it. */
  readonly also?: readonly string[];
  /** An everyday word as well: it is explained where somebody says that the term is meant, not wherever it stands. */
  readonly isCommon?: true;
}

export type Glossary = Readonly<Record<string, GlossaryEntry>>;

/** What one language says about a cluster. */
export interface Language {
  /** The sentence of a fact, or two. */
  readonly sentence: (fact: Fact) => string;
  /** What a message says, in a few words. */
  readonly label: (fact: MessageFact) => string;
  readonly step: (fact: BeatFact) => BeatText;
  readonly faults: Readonly<Record<FaultName, FaultWords>>;
  /** What each line of a cluster's health is about, and what may be wrong with it. */
  readonly health: Readonly<Record<HealthName, Readonly<Record<'title' | 'degraded' | 'stopped', string>>>>;
  /** Loaded when somebody first asks. */
  readonly glossary: () => Promise<Glossary>;
}

/** Joins a translation's messages, in src/languages/…/cluster, with the code that prepares their values. */
export function languageOf(translation: Translation): Language {
  const names = namesIn(translation);
  const faults = faultsIn(translation, names);
  const sentences = sentencesIn(translation, names, faults);
  const sentence = (fact: Fact): string => {
    if (fact.say in sentences)
      return sayWith<Omit<Facts, keyof MilestoneFacts>, string>(sentences, fact as never, names);
    // A milestone is a step of a story as well, and has the same words there.
    const { lead, rest } = step({ ...fact, more: 0 } as BeatFact);
    return `${lead} ${rest}`.trim();
  };
  const step = stepsIn(translation, names, { faults, sentence });
  return {
    sentence,
    label: labelsIn(translation, names),
    step,
    faults,
    health: catalogue('cluster/health', englishHealth, translation),
    glossary: async () => (await import('./glossary.ts')).glossaryIn(translation),
  };
}
