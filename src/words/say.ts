import type { Fact } from './facts.ts';
import type { BeatText, Language, Words } from './language.ts';

/** The words of one fact. */
export function wordsOf<Facts, Said>(words: Words<Facts, Said>, fact: { readonly say: keyof Facts }): Said {
  return words[fact.say](fact as unknown as Facts[keyof Facts]);
}

/** The sentence of a fact, or two. */
export const sentenceIn = (language: Language, fact: Fact): string => wordsOf(language.facts, fact);

/** The same words for every key, put another way; `more` is how many other such things a fact stands for. */
export function reworded<Facts, Text>(
  beats: Words<Facts, BeatText>,
  put: (text: BeatText, more: number) => Text,
): Words<Facts, Text> {
  const entries = Object.entries<(values: never) => BeatText>(beats).map(([say, words]) => [
    say,
    (values: { more?: number }) => put(words(values as never), values.more ?? 0),
  ]);
  return Object.fromEntries(entries);
}
