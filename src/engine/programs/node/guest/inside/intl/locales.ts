/** Chooses the locale for a call. The host's Intl cannot be used, because it differs between browsers. */
import { assume } from '../core/output.ts';
import TABLE from './table.json';

type Texts = Readonly<Record<string, string>>;
/** For a positive and a negative number. `#` stands for the digits, and `¤` for the currency. */
type Signed = readonly string[];

export interface Locale {
  readonly tag: string;
  /** By the fields that are asked for, or by `dateStyle`. dates.ts reads them. */
  readonly patterns: Texts;
  /** By `timeStyle`. */
  readonly times: Texts;
  /** What stands between a date of each style and a time. */
  readonly glue: Texts;
  /** The lists of months, weekdays and halves of the day, by their letters in the patterns. */
  readonly names: Texts;
  readonly hour12: boolean;
  readonly point: string;
  readonly group: string;
  /** A number with fewer digits is not grouped. */
  readonly groupsFrom: number;
  /** Of all groups but the last one. */
  readonly groupSize: number;
  readonly decimal: Signed;
  readonly percent: Signed;
  readonly currency: Signed;
  /** For a currency that is written with letters. */
  readonly code: Signed;
  readonly symbols: Texts;
}

/** The first region of a language is the one that the language alone stands for. */
const ROWS: Texts = TABLE;
const DEFAULT_LOCALE = 'en-US';

const parsed = new Map<string, Locale>();

function tagsIn(locales: unknown): string[] {
  const tags = [locales === undefined ? [] : locales].flat().map(String);
  if (!tags.every((tag) => /^[a-z]{2,8}(-[a-z\d]{1,8})*$/i.test(tag)))
    throw new RangeError('Incorrect locale information provided');
  // People write this word, which names no language, to get the default.
  return tags.filter((tag) => tag !== 'default');
}

const rowFor = (tag: string): string | undefined =>
  Object.keys(ROWS).find((one) => `${one}-`.toLowerCase().startsWith(`${tag}-`.toLowerCase()));

const languageOf = (tag: string): string => tag.replace(/-.*/, '').toLowerCase();

/** Without data for a language, a Node.js that was built with small-icu uses its default too (nodejs/node#43591). */
export function localeFor(locales: unknown): Locale {
  const tags = tagsIn(locales);
  const [first] = tags;
  const tag = tags.map((one) => rowFor(one) ?? rowFor(languageOf(one))).find(Boolean) ?? DEFAULT_LOCALE;
  if (first !== undefined && rowFor(first) === undefined) assume(`the locale ${first}`, `${tag} is used instead`);
  if (!parsed.has(tag)) parsed.set(tag, { tag, ...JSON.parse(ROWS[tag] as string) });
  return parsed.get(tag) as Locale;
}

/** For what exists only in English. */
export function assumeEnglish(locales: unknown, tool: string): void {
  const [first = DEFAULT_LOCALE] = tagsIn(locales);
  if (languageOf(first) !== 'en') assume(`the locale ${first} of ${tool}`, 'English is used instead');
}

/** Leaves out the options that are not known, and says so. `known` matches each as `name=value`. */
export function knownOptions<Options extends object>(given: Options | undefined, known: RegExp, tool: string): Options {
  const entries = Object.entries(given ?? {}).filter(([name, setting]) => {
    if (setting === undefined) return false;
    const value = `${name}=${setting}`;
    if (known.test(value)) return true;
    assume(`the option ${value} of ${tool}`, 'it has no effect');
    return false;
  });
  return Object.fromEntries(entries) as Options;
}
