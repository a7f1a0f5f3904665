import english from '../languages/en/cluster/glossary.json';
import { catalogue, type Translation } from './catalogue.ts';
import type { Glossary } from './language.ts';

interface Entry {
  /** The term first, then its other spellings and inflected forms, separated by a comma and a space. */
  readonly spellings: string;
  readonly text: string;
  /** `yes` where the term is also an everyday word of the language. */
  readonly isEverydayWord?: string;
}

export function glossaryIn(translation: Translation): Glossary {
  const entries = Object.values<Entry>(catalogue('cluster/glossary', english, translation));
  return Object.fromEntries(
    entries.map(({ spellings, text, isEverydayWord }) => {
      const [term = '', ...also] = spellings.split(', ');
      return [term, { text, also, ...(isEverydayWord === 'yes' && { isCommon: true as const }) }];
    }),
  );
}
