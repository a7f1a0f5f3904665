/**
 * What the page speaks. Only the modules of the full page's first load import this file. All others import index.ts,
 * which adds the words that only a running engine needs.
 */
import type { BeatFact } from './beat-facts.ts';
import { PAGE_TRANSLATION } from './catalogue.ts';
import type { Fact, FaultName, FaultValues, HealthName, MessageFact } from './facts.ts';
import type { BeatText, FaultWords, Glossary } from './language.ts';
import { type FactWords, languageWith } from './step-language.ts';

let factWords: FactWords | undefined;

export function addFactWords(words: FactWords): void {
  factWords = words;
}

/** Whether `say` and `messageLabel` can be used. They can as soon as an engine has reported anything. */
export const hasFactWords = (): boolean => factWords !== undefined;

const language = languageWith(PAGE_TRANSLATION, () => {
  if (factWords === undefined) throw new Error('src/words/index.ts has not been loaded.');
  return factWords;
});

/** The sentence of a fact, or two. */
export const say = (fact: Fact): string => language.sentence(fact);

/** What a message says, in a few words. The brief one travels with it, and has one or two. */
export const messageLabel = (fact: MessageFact, length?: 'brief'): string => language.label(fact, length);

/** The sentence of a beat. */
export const beatText = (fact: BeatFact): BeatText => language.step(fact);

/** Who acts in a beat, as a heading. */
export const actorTitle = (actor: string): string => language.actorTitle(actor);

/** What a kind of fault is called, and what is said of it. */
export const faultWords = (kind: string): FaultWords => language.faults[kind as FaultName];

/** What a line of a cluster's health is about. */
export const healthTitle = (line: HealthName): string => language.health[line].title;

/** What is wrong with it, in a few words. */
export const healthTrouble = (line: HealthName, state: 'degraded' | 'stopped'): string => language.health[line][state];

/** What is broken, by a fault that goes on or is planned. */
export const brokenText = ({ fault }: { readonly fault: FaultValues }): string => faultWords(fault.kind).begun(fault);

/** What the words of the trade mean. */
export const glossary = (): Promise<Glossary> => language.glossary();
