import type { BeatFact } from './beat-facts.ts';
import type { Translation } from './catalogue.ts';
import type { ComesBack, Fact, FaultName, FaultValues, HealthName, MessageFact } from './facts.ts';
import { labelsIn } from './labels.ts';
import { sentencesIn } from './sentences.ts';
import { languageWith } from './step-language.ts';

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
  readonly label: (fact: MessageFact, length?: 'brief') => string;
  readonly step: (fact: BeatFact) => BeatText;
  readonly actorTitle: (actor: string) => string;
  readonly faults: Readonly<Record<FaultName, FaultWords>>;
  /** What each line of a cluster's health is about, and what may be wrong with it. */
  readonly health: Readonly<Record<HealthName, Readonly<Record<'title' | 'degraded' | 'stopped', string>>>>;
  /** Loaded when somebody first asks. */
  readonly glossary: () => Promise<Glossary>;
}

/** Joins a translation's messages, in src/languages/…/cluster, with the code that prepares their values. */
export const languageOf = (translation: Translation): Language =>
  languageWith(translation, () => ({ sentencesIn, labelsIn }));
