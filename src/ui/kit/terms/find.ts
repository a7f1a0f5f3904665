import type { Glossary } from '../../../words/language.ts';
import { asWord } from '../../../words/writing.ts';

/** A piece of a text; `term` is its entry in the glossary. */
export interface Piece {
  readonly text: string;
  readonly term?: string;
}

/** Finds terms in texts. */
export interface Finder {
  /** The text in pieces: each term is marked where it first stands. Everyday words are none here. */
  split(text: string): readonly Piece[];
  /** The term that a heading or label is, everyday words included. */
  named(label: string): string | undefined;
}

export function finderFor(glossary: Glossary): Finder {
  const bySpelling = new Map<string, string>();
  const marked: string[] = [];
  for (const [term, { also = [], isCommon }] of Object.entries(glossary)) {
    for (const spelling of [term, ...also]) {
      bySpelling.set(spelling.toLowerCase(), term);
      if (!isCommon) marked.push(spelling);
    }
  }
  const pattern = marked
    .toSorted((a, b) => b.length - a.length)
    .map(patternOf)
    .join('|');
  const terms = new RegExp(asWord(pattern), 'g');
  const entryOf = (text: string): string | undefined => {
    const name = text.toLowerCase();
    return bySpelling.get(name) ?? bySpelling.get(singular(name));
  };
  return {
    named: entryOf,
    split(text) {
      const pieces: Piece[] = [];
      const seen = new Set<string>();
      let end = 0;
      for (const { 0: found, index } of text.matchAll(terms)) {
        const term = entryOf(found);
        if (term === undefined || seen.has(term)) continue;
        seen.add(term);
        if (index > end) pieces.push({ text: text.slice(end, index) });
        pieces.push({ text: found, term });
        end = index + found.length;
      }
      if (end < text.length) pieces.push({ text: text.slice(end) });
      return pieces;
    },
  };
}

const singular = (word: string): string => word.replace(/ies$/, 'y').replace(/xes$/, 'x').replace(/s$/, '');

/** As it is written; what begins with a small letter may begin a sentence, and most have a plural. */
function patternOf(spelling: string): string {
  const [first = ''] = spelling;
  const rest = spelling.slice(1).replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&');
  const start = first === first.toUpperCase() ? first : `[${first}${first.toUpperCase()}]`;
  return `${start}${rest}${/x$/.test(rest) ? '(?:es)?' : /[a-z]$/.test(rest) ? 's?' : ''}`;
}
