/** Turns a JSON file of ICU messages in src/languages into strings and functions: see docs/contributors/translations.md. */
import compile from 'icu-minify/compile';
import format from 'icu-minify/format';
import type { OutputTranslator } from './output-translator.ts';

/** A JSON file of messages. The key of a message names its values: `took(time)`, or `scaled({name, replicas})`. */
export interface Catalogue {
  readonly [key: string]: string | Catalogue;
}

/** All of a language's folder. */
export interface Translation {
  readonly code: string;
  /** By the path of their file in the folder, without `.json`. */
  readonly catalogues: Readonly<Record<string, Catalogue>>;
  /** Its messages are compiled already, as they are in a language's built script. */
  readonly isCompiled?: boolean;
  /** The sentences of lessons, by their English. In a page these are the lessons that have been loaded. */
  readonly phrases: Readonly<Record<string, string>>;
  /** For the sentences of ours that a cluster prints. */
  readonly output?: OutputTranslator;
  /** In a page: the address from which it was loaded. */
  readonly script?: string;
  /** Between the items of a list, if that is not a comma and a space. */
  readonly comma?: string;
  /** Formats a compiled message with `format`, in a language that has its own rules for the spaces around values. */
  readonly spacing?: (message: unknown, format: (message: unknown) => string) => string;
}

/** A translation's script has run before any other of the page, and has left it here. */
export interface TranslationScope {
  translation?: Translation;
}

export const NO_TRANSLATION: Translation = { code: 'en', catalogues: {}, phrases: {} };

/** A figure runs in somebody else's page, where this name may mean anything, such as an element with that id. */
const found = (globalThis as TranslationScope).translation;

/** The page speaks one language from its loading to its end. */
export const PAGE_TRANSLATION: Translation = found?.catalogues === undefined ? NO_TRANSLATION : found;

export type Value = string | number | boolean;

type Split<List> = List extends `${infer First}, ${infer Rest}` ? [First, ...Split<Rest>] : [List];
type InOrder<Names extends unknown[]> = {
  [Index in keyof Names]: Names[Index] extends `${string}?` ? Value | null | undefined : Value;
};
type ByName<Name> = { readonly [Key in Exclude<Name, `${string}?`> & string]: Value } & {
  readonly [Key in Name & string as Key extends `${infer Optional}?` ? Optional : never]?: Value | null;
};

/** What the code gets of a catalogue: a string for a plain key, and a function for a key that names values. */
export type Messages<English> = {
  readonly [Key in keyof English as Key extends `${infer Name}(${string}` ? Name : Key]: Key extends `${string}()`
    ? () => string
    : Key extends `${string}({${infer Names}})`
      ? (values: ByName<Split<Names>[number]>) => string
      : Key extends `${string}(${infer Names})`
        ? (...values: InOrder<Split<Names>>) => string
        : English[Key] extends string
          ? string
          : Messages<English[Key]>;
};

/** The messages of src/languages/en/`name`.json in the page's language, and in English where that has none. */
export function catalogue<English extends Catalogue>(
  name: string,
  english: English,
  translation: Translation = PAGE_TRANSLATION,
): Messages<English> {
  const group = (source: Catalogue, translated: Catalogue | undefined): object => {
    const messages: Record<string, unknown> = {};
    for (const key in source) {
      const own = source[key] as string | Catalogue;
      const other = translated?.[key];
      const end = key.indexOf('(');
      // Translation tools write an empty string for what is not translated yet.
      const message = (other || own) as string;
      const language = other ? translation : NO_TRANSLATION;
      if (isGroup(own)) messages[key] = group(own, other as Catalogue | undefined);
      else if (end < 0) messages[key] = compiledOf(message, language);
      else messages[key.slice(0, end)] = formatter(key, message, language);
    }
    return messages;
  };
  return group(english, translation.catalogues[name]) as Messages<English>;
}

/** The commands compile their English as they run, but take a translation from its built script. */
const compiledOf = (message: string, { isCompiled }: Translation): ReturnType<typeof compile> =>
  isCompiled ? message : compile(message);

/** In the built page a message is compiled already, and can be an array. */
export const isGroup = (value: string | Catalogue): value is Catalogue =>
  typeof value === 'object' && !Array.isArray(value);

/** What a key says: the name of its message, and the names of its values if it is a function. */
export function signatureOf(key: string): { name: string; values?: string[]; isByName: boolean } {
  const [name = '', list] = key.split('(');
  return { name, values: list === undefined ? undefined : (list.match(/\w+/g) ?? []), isByName: list?.[0] === '{' };
}

/** A page has thousands of messages and uses few, so each is prepared on first use. */
function formatter(
  key: string,
  message: string,
  language: Translation,
): (...given: Record<string, Value>[]) => unknown {
  const { code, spacing } = language;
  let prepared: (ReturnType<typeof signatureOf> & { readonly compiled: ReturnType<typeof compile> }) | undefined;
  return (...given) => {
    prepared ??= { ...signatureOf(key), compiled: compiledOf(message, language) };
    const { values = [], isByName, compiled } = prepared;
    const named = Object.fromEntries(
      values.map((value, index) => [value, (isByName ? given[0]?.[value] : given[index]) ?? undefined]),
    );
    const fill = (parts: unknown): string =>
      format(parts as typeof compiled, code, named as Record<string, Value>, { formatters: FORMATTERS }) as string;
    return spacing ? spacing(compiled, fill) : fill(compiled);
  };
}

/** Making one of Intl's objects takes far longer than using it. */
function cached<Options, Made>(Maker: new (code: string, options?: Options) => Made) {
  const made: Record<string, Made> = {};
  return (code?: unknown, options?: Options): Made =>
    (made[`${code}${JSON.stringify(options)}`] ??= new Maker(code as string, options));
}

const numberFormat = cached(Intl.NumberFormat);
const pluralRules = cached(Intl.PluralRules);

/** Small counts in English need no Intl, whose first use blocks a slow computer for a tenth of a second. */
const isPlain = (code: unknown, value: number): boolean =>
  code === 'en' && Number.isInteger(value) && value < 1000 && (value > 0 || Object.is(value, 0));

const FORMATTERS = {
  getNumberFormat: (code?: unknown, options?: Intl.NumberFormatOptions) =>
    ({
      format: (value: number) =>
        options === undefined && isPlain(code, value) ? String(value) : numberFormat(code, options).format(value),
    }) as Intl.NumberFormat,
  getPluralRules: (code?: unknown, options?: Intl.PluralRulesOptions) =>
    ({
      select(value: number) {
        if (options?.type === 'ordinal' || !isPlain(code, value)) return pluralRules(code, options).select(value);
        return value === 1 ? 'one' : 'other';
      },
    }) as Intl.PluralRules,
  getDateTimeFormat: cached(Intl.DateTimeFormat),
};
