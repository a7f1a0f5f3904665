/** Formats numbers with the patterns of a locale. */
import { assume } from '../core/output.ts';
import { knownOptions, type Locale, localeFor } from './locales.ts';

const KNOWN =
  /^((m(in|ax)imumFractionDigits|minimumIntegerDigits|currency)=.*|useGrouping=(true|false)|style=(decimal|percent|currency)|currencyDisplay=(symbol|code))$/;
/** The table has the symbols of these. */
const CURRENCIES = 'USD EUR GBP JPY CNY INR BRL MXN CHF CAD SEK TWD'.split(' ');
const WITHOUT_CENTS = ['JPY', 'KRW', 'CLP', 'VND'];

/** Intl rounds the digits that are printed for a number, and `toFixed` its exact binary value. */
function rounded(size: number, places: number): string {
  const shifted = Math.round(Number(`${size}e${places}`));
  return (Number.isSafeInteger(shifted) ? shifted / 10 ** places : size).toFixed(places);
}

const grouped = (digits: string, { group, groupSize }: Locale): string =>
  digits.replace(new RegExp(`\\B(?=(\\d{${groupSize}})*\\d{3}$)`, 'g'), group);

function symbolOf(locale: Locale, { currency, currencyDisplay }: Intl.NumberFormatOptions): string {
  if (currency === undefined) throw new TypeError('Currency code is required with currency style.');
  const tag = currency.toUpperCase();
  if (currencyDisplay === 'code') return tag;
  if (!CURRENCIES.includes(tag)) assume(`the symbol of the currency ${tag}`, `${tag} is used instead`);
  return locale.symbols[tag] ?? tag;
}

export function numberFormat(locales: unknown, given: Intl.NumberFormatOptions | undefined, tool: string) {
  const locale = localeFor(locales);
  const options = knownOptions(given, KNOWN, tool);
  const { currency = '', useGrouping, minimumIntegerDigits = 1 } = options;
  const style = (options.style ?? 'decimal') as 'decimal' | 'percent' | 'currency';
  const cents = style === 'currency' && !WITHOUT_CENTS.includes(currency.toUpperCase()) ? 2 : 0;
  const least = options.minimumFractionDigits ?? Math.min(cents, options.maximumFractionDigits ?? cents);
  const most = options.maximumFractionDigits ?? Math.max(least, style === 'decimal' ? 3 : cents);
  const symbol = style === 'currency' ? symbolOf(locale, options) : '';
  const patterns = /[A-Z]$/.test(symbol) ? locale.code : locale[style];

  function format(value: number | bigint): string {
    const size = Math.abs(Number(value)) * (style === 'percent' ? 100 : 1);
    const plain =
      typeof value === 'bigint' ? String(value).replace('-', '') : rounded(size, most).replace('Infinity', '∞');
    const [digits = '', fraction = ''] = plain.split('.');
    const whole = digits.padStart(minimumIntegerDigits, '0');
    const decimals = fraction.replace(/0+$/, '').padEnd(least, '0');
    const isGrouped = useGrouping ?? whole.length >= locale.groupsFrom;
    const text = (isGrouped ? grouped(whole, locale) : whole) + (decimals && locale.point + decimals);
    return (patterns[Number(value < 0)] as string).replace('#', text).replace('¤', () => symbol);
  }

  return { format, resolvedOptions: () => ({ locale: locale.tag, numberingSystem: 'latn', style, ...options }) };
}
