/** Finds the sections of the manual that answer a query, the best first. */

import MiniSearch, { type SearchOptions } from 'minisearch';
import { sum } from '../../../model/lists.ts';
import { synonymsOf, termsOf } from './terms.ts';

export interface SearchSection {
  /** From the manual's folder. */
  readonly address: string;
  /** The part of the manual and the page that it is in. */
  readonly part: string;
  readonly title: string;
  readonly heading: string;
  readonly text: string;
}

export interface Found {
  readonly section: SearchSection;
  /** The terms of the section that have matched. */
  readonly terms: readonly string[];
  readonly hasEveryWord: boolean;
}

interface Match {
  readonly score: number;
  readonly terms: readonly string[];
}

/** Most who search want to use Orrery and not to change it, and a guide helps them more than a generated table. */
const PART_WEIGHTS: Readonly<Record<string, number>> = { Reference: 0.5, Contributors: 0.7 };
const FIELD_WEIGHTS = { heading: 2.5, title: 1, part: 1, text: 1 };
/** What a match is worth when it is not the word that was typed. */
const SYNONYM = 0.7;
const BEGINNING = 0.4;
const MISSPELT = 0.5;
/** What is added to a factor of one: for a heading that equals the query, and for each pair of words in a row. */
const WHOLE_HEADING = 1;
const PHRASE = 0.5;
/** The top of a page introduces its subject. */
const TOP_OF_PAGE = 1.2;

export function searchIn(sections: readonly SearchSection[]): (query: string) => Found[] {
  const index = new MiniSearch({
    fields: Object.keys(FIELD_WEIGHTS),
    tokenize: termsOf,
    // The terms of a query are stems already.
    searchOptions: { boost: FIELD_WEIGHTS, tokenize: (term) => [term], bm25: { k: 1.2, b: 0.5, d: 0.5 } },
  });
  index.addAll(sections.map((section, id) => ({ ...section, id })));
  const indexed = sections.map((section) => ({
    section,
    heading: termsOf(section.heading),
    phrases: ` ${termsOf(section.heading).join(' ')} . ${termsOf(section.text).join(' ')} `,
  }));
  return (query) => {
    const words = [...new Set(termsOf(query))];
    const matchesByWord = words.map((word, i) => matchesOf(index, word, i === words.length - 1));
    const pairs = words.slice(1).map((word, i) => ` ${words[i]} ${word} `);
    // To lack a rare word of the query is worse than to lack a common one.
    const rarities = matchesByWord.map(({ size }) => (size === 0 ? 0 : Math.log(1 + sections.length / size)));
    const scored = indexed.flatMap(({ section, heading, phrases }, id) => {
      const matches = matchesByWord.flatMap((byId) => byId.get(id) ?? []);
      if (matches.length === 0) return [];
      const terms = matches.flatMap((match) => match.terms);
      const coverage = sum(rarities.filter((_, i) => matchesByWord[i]?.has(id))) / sum(rarities);
      const inHeading = heading.filter((term) => terms.includes(term)).length;
      const likeness = inHeading / Math.max(heading.length, words.length);
      const score =
        sum(matches.map((match) => match.score)) *
        coverage ** 2 *
        (1 + WHOLE_HEADING * likeness ** 2) *
        (1 + PHRASE * pairs.filter((pair) => phrases.includes(pair)).length) *
        (section.address.includes('#') ? 1 : TOP_OF_PAGE) *
        (PART_WEIGHTS[section.part] ?? 1);
      return { section, terms, hasEveryWord: matches.length === words.length, score };
    });
    return scored.sort((one, other) => other.score - one.score);
  };
}

/** The best match of one word in each section. The last word of a query may be unfinished. */
function matchesOf(index: MiniSearch, word: string, isLast: boolean): Map<number, Match> {
  const best = new Map<number, Match>();
  const add = (term: string, weight: number, options?: SearchOptions): void => {
    for (const { id, score, terms } of index.search(term, options))
      if (score * weight > (best.get(id)?.score ?? 0)) best.set(id, { score: score * weight, terms });
  };
  add(word, 1);
  for (const synonym of synonymsOf(word)) add(synonym, SYNONYM);
  if (isLast || best.size === 0) add(word, BEGINNING, { prefix: true });
  if (best.size === 0 && word.length > 3) add(word, MISSPELT, { fuzzy: word.length > 8 ? 2 : 1 });
  return best;
}
