/** The page speaks one language from its loading to its end; what that language lacks is said in English. */

/** A table of words in another language: any part of it, with the same values going in. */
export type Translated<Words> = Words extends string
  ? string
  : Words extends (...values: infer Values) => infer Said
    ? (...values: Values) => Said extends string ? string : Said
    : { readonly [Key in keyof Words]?: Translated<Words[Key]> };

/** All of a folder in src/languages. */
export interface Translation {
  /** By the name that `spoken` is given. */
  readonly tables: object;
  /** By the English sentence. */
  readonly phrases: Readonly<Record<string, string>>;
}

/** A translation's script has run before any other of the page, and has left it here. */
export interface TranslationScope {
  translation?: Translation;
}

const { tables = {} } = (globalThis as TranslationScope).translation ?? {};

/** A table of words in the page's language; src/languages/tables.ts lists their names. */
export const spoken = <Words>(name: string, english: Words): Words =>
  merged(english, Reflect.get(tables, name)) as Words;

function merged(english: unknown, other: unknown): unknown {
  if (other === undefined || typeof english !== 'object' || english === null || Array.isArray(english))
    return other ?? english;
  return Object.fromEntries(Object.entries(english).map(([key, words]) => [key, merged(words, Object(other)[key])]));
}
