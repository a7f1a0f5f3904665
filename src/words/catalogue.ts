/** Turns a JSON file of ICU messages in src/languages into strings and functions: see CONTRIBUTING.md. */
import compile from 'icu-minify/compile';
import format from 'icu-minify/format';

/** A JSON file of messages. The key of a message names its values: `took(time)`, or `scaled({name, replicas})`. */
export interface Catalogue {
  readonly [key: string]: string | Catalogue;
}

/** All of a language's folder. */
export interface Translation {
  readonly code: string;
  /** By the path of their file in the folder, without `.json`. */
  readonly catalogues: Readonly<Record<string, Catalogue>>;
  /** The sentences of lessons, by their English. */
  readonly phrases: Readonly<Record<string, string>>;
}

/** A translation's script has run before any other of the page, and has left it here. */
export interface TranslationScope {
  translation?: Translation;
}

export const NO_TRANSLATION: Translation = { code: 'en', catalogues: {}, phrases: {} };

/** The page speaks one language from its loading to its end. */
export const PAGE_TRANSLATION: Translation = (globalThis as TranslationScope).translation ?? NO_TRANSLATION;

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
  { code, catalogues }: Translation = PAGE_TRANSLATION,
): Messages<English> {
  const group = (source: Catalogue, translated: Catalogue | undefined): object =>
    Object.fromEntries(
      Object.entries(source).map(([key, own]) => {
        const other = translated?.[key];
        if (isGroup(own)) return [key, group(own, other as Catalogue | undefined)];
        // Translation tools write an empty string for what is not translated yet.
        return other ? entry(key, other as string, code) : entry(key, own, 'en');
      }),
    );
  return group(english, catalogues[name]) as Messages<English>;
}

/** In the built page a message is compiled already, and can be an array. */
export const isGroup = (value: string | Catalogue): value is Catalogue =>
  typeof value === 'object' && !Array.isArray(value);

/** What a key says: the name of its message, and the names of its values if it is a function. */
export function signatureOf(key: string): { name: string; values?: string[]; isByName: boolean } {
  const [name = '', list] = key.split('(');
  return { name, values: list === undefined ? undefined : (list.match(/\w+/g) ?? []), isByName: list?.[0] === '{' };
}

function entry(key: string, message: string, code: string): [string, unknown] {
  const { name, values, isByName } = signatureOf(key);
  if (values === undefined) return [name, compile(message)];
  let compiled: ReturnType<typeof compile> | undefined;
  const say = (...given: Record<string, Value>[]): unknown => {
    compiled ??= compile(message);
    const named = Object.fromEntries(
      values.map((value, index) => [value, (isByName ? given[0]?.[value] : given[index]) ?? undefined]),
    );
    return format(compiled, code, named as Record<string, Value>, { formatters: FORMATTERS });
  };
  return [name, say];
}

/** Making one of Intl's objects takes far longer than using it. */
function cached<Options, Made>(Maker: new (code: string, options?: Options) => Made) {
  const made: Record<string, Made> = {};
  return (code?: unknown, options?: Options): Made =>
    (made[`${code}${JSON.stringify(options)}`] ??= new Maker(code as string, options));
}

const FORMATTERS = {
  getNumberFormat: cached(Intl.NumberFormat),
  getPluralRules: cached(Intl.PluralRules),
  getDateTimeFormat: cached(Intl.DateTimeFormat),
};
