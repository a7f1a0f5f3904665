/** QuickJS has no Intl. This formats dates and numbers for en-US in UTC, which is what Node's images default to. */
import { lacks, withLacking } from '../core/output.ts';

const MONTHS = 'January February March April May June July August September October November December'.split(' ');
const DAYS = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');
const DATE_FIELDS = ['weekday', 'year', 'month', 'day'] as const;
const TIME_FIELDS = ['hour', 'minute', 'second'] as const;
const DATE = { year: 'numeric', month: 'numeric', day: 'numeric' } as const;
const TIME = { hour: 'numeric', minute: '2-digit', second: '2-digit' } as const;

function check(name: string, locale: unknown, options: object, known: readonly string[]): void {
  if (locale !== undefined && !/^(en|en-US|default|)$/.test(String(locale))) lacks(`${name}('${locale}')`);
  for (const [key, value] of Object.entries(options))
    if (!known.includes(key) && !known.includes(`${key}=${value}`)) lacks(`${name}({ ${key}: '${value}' })`);
}

const digits = (value: number, style: string | undefined): string =>
  style === '2-digit' ? String(value % 100).padStart(2, '0') : String(value);

function dayOf(date: Date, { weekday, year, month, day }: Intl.DateTimeFormatOptions): string {
  const named = (name = '', style = ''): string => name.slice(0, { narrow: 1, short: 3 }[style]);
  const dayText = day && digits(date.getUTCDate(), day);
  const yearText = year && digits(date.getUTCFullYear(), year);
  const joined = (separator: string, ...parts: (string | undefined)[]): string => parts.filter(Boolean).join(separator);
  const main = /long|short|narrow/.test(month ?? '')
    ? joined(day ? ', ' : ' ', joined(' ', named(MONTHS[date.getUTCMonth()], month), dayText), yearText)
    : joined('/', month && digits(date.getUTCMonth() + 1, month), dayText, yearText);
  return joined(', ', weekday && named(DAYS[date.getUTCDay()], weekday), main);
}

function timeOf(date: Date, { hour, minute, second, hour12 = true }: Intl.DateTimeFormatOptions): string {
  const hours = date.getUTCHours();
  const parts = [
    hour && (hour12 ? digits(hours % 12 || 12, hour) : digits(hours, '2-digit')),
    minute && digits(date.getUTCMinutes(), '2-digit'),
    second && digits(date.getUTCSeconds(), '2-digit'),
  ];
  return parts.filter(Boolean).join(':') + (hour && hour12 ? (hours < 12 ? ' AM' : ' PM') : '');
}

function dateFormat(name: string, defaults: Intl.DateTimeFormatOptions, decisive: readonly string[]) {
  return (date: Date, locale?: unknown, given: Intl.DateTimeFormatOptions = {}): string => {
    check(name, locale, given, [...DATE_FIELDS, ...TIME_FIELDS, 'hour12', 'timeZone=UTC']);
    if (Number.isNaN(date.getTime())) return 'Invalid Date';
    const options = decisive.some((field) => field in given) ? given : { ...defaults, ...given };
    return [dayOf(date, options), timeOf(date, options)].filter(Boolean).join(options.month === 'long' ? ' at ' : ', ');
  };
}

const CURRENCIES: Readonly<Record<string, string>> = { USD: '$', EUR: '€', GBP: '£', INR: '₹' };
const NUMBER_OPTIONS = [
  'minimumFractionDigits',
  'maximumFractionDigits',
  'useGrouping',
  'style=decimal',
  'style=percent',
  'style=currency',
];

/** Intl rounds the digits that are printed for a number, and `toFixed` its exact binary value. */
function rounded(size: number, places: number): string {
  const shifted = Math.round(Number(`${size}e${places}`));
  return (Number.isSafeInteger(shifted) ? shifted / 10 ** places : size).toFixed(places);
}

function formatNumber(value: number | bigint, locale?: unknown, options: Intl.NumberFormatOptions = {}): string {
  check('toLocaleString', locale, options, [
    ...NUMBER_OPTIONS,
    ...Object.keys(CURRENCIES).map((code) => `currency=${code}`),
  ]);
  const { style = 'decimal', currency = '', useGrouping = true } = options;
  const least =
    options.minimumFractionDigits ?? (style === 'currency' ? Math.min(2, options.maximumFractionDigits ?? 2) : 0);
  const most = options.maximumFractionDigits ?? Math.max(least, style === 'decimal' ? 3 : 0);
  const size = Math.abs(Number(value)) * (style === 'percent' ? 100 : 1);
  const plain =
    typeof value === 'bigint' ? String(value).replace('-', '') : rounded(size, most).replace('Infinity', '∞');
  const [whole = '', fraction = ''] = plain.split('.');
  const decimals = fraction.replace(/0+$/, '').padEnd(least, '0');
  const text = (useGrouping ? whole.replace(/\B(?=(\d{3})+$)/g, ',') : whole) + (decimals && `.${decimals}`);
  return `${value < 0 ? '-' : ''}${style === 'currency' ? CURRENCIES[currency] : ''}${text}${style === 'percent' ? '%' : ''}`;
}

const FORMATS = {
  toLocaleString: dateFormat('toLocaleString', { ...DATE, ...TIME }, [...DATE_FIELDS, ...TIME_FIELDS]),
  toLocaleDateString: dateFormat('toLocaleDateString', DATE, DATE_FIELDS),
  toLocaleTimeString: dateFormat('toLocaleTimeString', TIME, TIME_FIELDS),
};

function define<Self>(prototype: object, name: string, method: (self: Self, ...args: never[]) => unknown): void {
  Object.defineProperty(prototype, name, {
    value(this: Self, ...args: never[]) {
      return method(this, ...args);
    },
    writable: true,
    configurable: true,
  });
}

for (const [name, format] of Object.entries(FORMATS)) define(Date.prototype, name, format);
define(Number.prototype, 'toLocaleString', (self: number, ...args) => formatNumber(Number(self), ...args));
define(BigInt.prototype, 'toLocaleString', (self: bigint, ...args) => formatNumber(BigInt(self), ...args));

// V8 names the zone, and QuickJS does not.
for (const name of ['toString', 'toTimeString'] as const) {
  const native = Date.prototype[name];
  define(Date.prototype, name, (date: Date) =>
    native.call(date).replace(/GMT\+0000$/, '$& (Coordinated Universal Time)'),
  );
}

// QuickJS compares code points, which puts all capitals first.
define(String.prototype, 'localeCompare', (self: string, other: unknown, locale?: unknown, options: object = {}) => {
  check('localeCompare', locale, options, []);
  const compared = (key: (text: string) => string): number =>
    Number(key(String(self)) > key(String(other))) - Number(key(String(self)) < key(String(other)));
  const letters = (text: string): string =>
    text
      .normalize('NFD')
      .replace(/[\u0300-\u036f]/g, '')
      .toLowerCase();
  return compared(letters) || compared((text) => text.toLowerCase()) || 0 - compared(String);
});

const formatDate = dateFormat('Intl.DateTimeFormat', DATE, [...DATE_FIELDS, ...TIME_FIELDS]);

/** Both may be called with and without `new`. */
function DateTimeFormat(locale?: unknown, options?: Intl.DateTimeFormatOptions): object {
  return {
    format: (date: Date | number = Date.now()) => formatDate(new Date(date), locale, options),
    resolvedOptions: () => ({ locale: 'en-US', calendar: 'gregory', numberingSystem: 'latn', timeZone: 'UTC' }),
  };
}

function NumberFormat(locale?: unknown, options?: Intl.NumberFormatOptions): object {
  return { format: (value: number) => formatNumber(value, locale, options) };
}

export const intl = withLacking(
  { DateTimeFormat, NumberFormat },
  'Intl.',
  'Collator DisplayNames ListFormat Locale PluralRules RelativeTimeFormat Segmenter',
);
