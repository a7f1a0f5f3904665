/** For tests: reads the rows of inside/intl/table.json from the real Node's Intl. */

type Options = Intl.DateTimeFormatOptions;

/** Each field has one digit, and the month's short name differs from its long one. */
const SAMPLE = Date.UTC(2033, 1, 4, 5, 6, 7);
const CURRENCIES = 'USD EUR GBP JPY CNY INR BRL MXN CHF CAD SEK TWD'.split(' ');
const STYLES = ['full', 'long', 'medium', 'short'] as const;

const FIELDS: Readonly<Record<string, Options>> = {
  E: { weekday: 'long' },
  e: { weekday: 'short' },
  y: { year: 'numeric' },
  M: { month: 'numeric' },
  b: { month: 'short' },
  B: { month: 'long' },
  d: { day: 'numeric' },
  h: { hour: 'numeric', hourCycle: 'h12' },
  H: { hour: 'numeric', hourCycle: 'h23' },
  m: { minute: 'numeric' },
  n: { minute: '2-digit' },
  s: { second: 'numeric' },
  t: { second: '2-digit' },
};
const SKELETONS = `y M b B d E e yM Md yMd EyMd eyMd yb bd ybd Ebd ebd Eybd eybd yB Bd yBd EBd eBd EyBd eyBd
  h hm hn hms hnt H Hm Hn Hms Hnt nt`.split(/\s+/);

export function rowOf(locale: string): string {
  const formatOf = (options: Options) => new Intl.DateTimeFormat(locale, { ...options, timeZone: 'UTC' });
  const namesOf = (type: string, options: Options, dates: number[]): string[] =>
    dates.map(
      (date) =>
        formatOf(options)
          .formatToParts(date)
          .find((one) => one.type === type)?.value ?? '',
    );
  const months = Array.from({ length: 12 }, (_, month) => Date.UTC(2033, month));
  const days = Array.from({ length: 7 }, (_, day) => Date.UTC(2033, 0, 2 + day));
  const names: Record<string, string> = { p: namesOf('dayPeriod', FIELDS.h ?? {}, [0, 13 * 3_600_000]).join('|') };

  /** Patterns with the same names share a list of them. */
  function letterFor(letters: string, list: readonly string[]): string {
    const text = list.join('|');
    const letter = [...letters].find((one) => (names[one] ?? text) === text) as string;
    names[letter] = text;
    return letter;
  }

  function patternOf(options: Options): string {
    const parts = formatOf(options).formatToParts(SAMPLE);
    const texts = parts.map(({ type, value }) => {
      if (type === 'literal' || type === 'timeZoneName') return value.replace('\u202f', ' ');
      if (type === 'dayPeriod') return '%p';
      if (type === 'weekday') return `%${letterFor('EFG', namesOf(type, options, days))}`;
      if (!/^\d+$/.test(value)) return `%${letterFor('BCD', namesOf(type, options, months))}`;
      const hour = parts.some((one) => one.type === 'dayPeriod') ? 'h' : 'H';
      const letter = type === 'hour' ? hour : type === 'month' ? 'M' : type[0];
      return `%${value.length === 2 ? '0' : ''}${letter}`;
    });
    return texts.join('');
  }

  const glueOf = (dateStyle: Options['dateStyle']): string =>
    patternOf({ dateStyle, timeStyle: 'short' })
      .replace(patternOf({ dateStyle }), '')
      .replace(patternOf({ timeStyle: 'short' }), '');
  const partsOf = (value: number, options: Intl.NumberFormatOptions = {}) =>
    new Intl.NumberFormat(locale, options).formatToParts(value);
  const signOf = (type: string, options?: Intl.NumberFormatOptions): string | undefined =>
    partsOf(-1_234_567.5, options).find((one) => one.type === type)?.value;
  const numberPatternOf = (value: number, options: Intl.NumberFormatOptions): string =>
    partsOf(value, { ...options, maximumFractionDigits: 0 })
      .map((one) => (one.type === 'integer' ? '#' : one.type === 'currency' ? '¤' : one.value))
      .join('');
  const signed = (options: Intl.NumberFormatOptions): string[] => [1, -1].map((one) => numberPatternOf(one, options));
  const symbols = CURRENCIES.map((currency) => [currency, signOf('currency', { style: 'currency', currency })]);

  return JSON.stringify({
    patterns: Object.fromEntries([
      ...SKELETONS.map((key) => [key, patternOf(Object.assign({}, ...[...key].map((letter) => FIELDS[letter])))]),
      ...STYLES.map((dateStyle) => [dateStyle, patternOf({ dateStyle })]),
    ]),
    times: Object.fromEntries(STYLES.slice(2).map((timeStyle) => [timeStyle, patternOf({ timeStyle })])),
    glue: Object.fromEntries(STYLES.map((style) => [style, glueOf(style)])),
    names,
    hour12: formatOf({ hour: 'numeric' }).resolvedOptions().hour12,
    point: signOf('decimal'),
    group: signOf('group'),
    groupsFrom: partsOf(1000).length > 1 ? 4 : 5,
    groupSize: partsOf(1_000_000_000)[2]?.value.length,
    decimal: signed({}),
    percent: signed({ style: 'percent' }),
    currency: signed({ style: 'currency', currency: 'GBP' }),
    code: signed({ style: 'currency', currency: 'GBP', currencyDisplay: 'code' }),
    symbols: Object.fromEntries(symbols.filter(([code, symbol]) => code !== symbol)),
  });
}
