import type { BeatFact } from './beat-facts.ts';
import { ENGLISH } from './en/index.ts';
import type { Fact, FaultName, FaultValues, HealthName, MessageFact } from './facts.ts';
import type { BeatText, FaultWords, Glossary, Language } from './language.ts';
import { sentenceIn, wordsOf } from './say.ts';
import { spoken } from './spoken.ts';

/** What the page speaks. */
const language: Language = spoken('words', ENGLISH);

/** The sentence of a fact, or two. */
export const say = (fact: Fact): string => sentenceIn(language, fact);

/** What a message says, in a few words. */
export const messageLabel = (fact: MessageFact): string => wordsOf(language.labels, fact);

/** The sentence of a beat. */
export const beatText = (fact: BeatFact): BeatText => wordsOf(language.beats, fact);

/** What a kind of fault is called, and what is said of it. */
export const faultWords = (kind: string): FaultWords => language.faults[kind as FaultName];

/** What a line of a cluster's health is about. */
export const healthTitle = (line: HealthName): string => language.health[line];

/** What is wrong with it, in a few words. */
export const healthTrouble = (line: HealthName, state: 'degraded' | 'stopped'): string =>
  language.troubles[line][state];

/** What is broken, by a fault that goes on or is planned. */
export const brokenText = ({ fault }: { readonly fault: FaultValues }): string => faultWords(fault.kind).begun(fault);

/** What the words of the trade mean. */
export const glossary = (): Promise<Glossary> => language.glossary();
