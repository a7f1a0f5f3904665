/** Formats dates with the patterns of a locale. In those, `%d` is the day, and `%0d` the day with two digits. */
import { assume } from '../core/output.ts';
import { knownOptions, type Locale, localeFor } from './locales.ts';
import { inZone } from './zones.ts';

type Options = Intl.DateTimeFormatOptions;
/** Which fields a call shows if it names none. */
type Shown = 'date' | 'time' | 'both' | 'any';

const KNOWN =
  /^((year|month|day|hour|minute|second)=(numeric|2-digit)|(month|weekday)=(long|short)|(hour12|timeZone|dateStyle)=.*|timeStyle=(medium|short)|hourCycle=h(12|23))$/;
const DATE = { year: 'numeric', month: 'numeric', day: 'numeric' } as const;
const TIME = { hour: 'numeric', minute: 'numeric', second: 'numeric' } as const;

/** Without its option a field would be missing, so the nearest form that is known takes its place. */
const NEAREST = [
  ['month', 'narrow', 'short'],
  ['weekday', 'narrow', 'short'],
  ['timeStyle', 'full', 'medium'],
  ['timeStyle', 'long', 'medium'],
] as const;

function optionsOf(given: Options | undefined, shown: Shown, tool: string): Options {
  const nearest = { ...given };
  for (const [name, asked, other] of NEAREST) {
    if (nearest[name] !== asked) continue;
    const value = `${name}=${asked}`;
    assume(`the option ${value} of ${tool}`, `${other} takes its place`);
    Object.assign(nearest, { [name]: other });
  }
  const options = knownOptions(nearest, KNOWN, tool);
  const { weekday, year, month, day, hour, minute, second, dateStyle, timeStyle } = options;
  const hasDate = shown !== 'time' && (weekday ?? year ?? month ?? day);
  const hasTime = shown !== 'date' && (hour ?? minute ?? second);
  if (hasDate || hasTime || dateStyle || timeStyle) return options;
  return { ...(shown !== 'time' && DATE), ...((shown === 'time' || shown === 'both') && TIME), ...options };
}

/** `key` has a letter for each field. Fields that have no pattern together are put side by side. */
function patternFor({ patterns }: Locale, key: string, tool: string): string {
  if (key === '' || patterns[key]) return patterns[key] ?? '';
  assume(`this choice of fields for ${tool}`, 'they are put side by side');
  return [...key].map((letter) => patterns[letter] ?? ('mn'.includes(letter) ? '%m' : '%s')).join(' ');
}

const padded = (pattern: string, letters: string, style: string | undefined): string =>
  style === '2-digit' ? pattern.replace(new RegExp(`%([${letters}])`), '%0$1') : pattern;

function datePattern(locale: Locale, { weekday, year, month, day, dateStyle }: Options, tool: string): string {
  if (dateStyle) return locale.patterns[dateStyle] ?? '';
  const monthLetter = month === 'long' ? 'B' : month === 'short' ? 'b' : 'M';
  const key = [weekday && (weekday === 'long' ? 'E' : 'e'), year && 'y', month && monthLetter, day && 'd'].join('');
  return padded(padded(padded(patternFor(locale, key, tool), 'y', year), 'M', month), 'd', day);
}

function timePattern(locale: Locale, options: Options, tool: string): string {
  const { hour, minute, second, timeStyle, hourCycle } = options;
  const hour12 = Boolean(options.hour12 ?? (hourCycle ? hourCycle === 'h12' : locale.hour12));
  const hourLetter = hour12 ? 'h' : 'H';
  if (timeStyle && hour12 === locale.hour12) return locale.times[timeStyle] ?? '';
  if (timeStyle) return patternFor(locale, hourLetter + (timeStyle === 'short' ? 'm' : 'ms'), tool);
  const [minuteLetter, secondLetter] = minute === '2-digit' || !hour ? 'nt' : 'ms';
  const key = [hour && hourLetter, minute && minuteLetter, second && secondLetter].join('');
  return padded(patternFor(locale, key, tool), 'hH', hour);
}

function styleOf({ dateStyle, weekday, month }: Options): string {
  if (dateStyle) return dateStyle;
  if (month === 'long') return weekday === 'long' ? 'full' : 'long';
  return month === 'short' ? 'medium' : 'short';
}

/** The letters from B to G stand for names, and so does p. */
function fieldOf(letter: string, date: Date): [type: string, value: number] {
  if ('BCD'.includes(letter)) return ['month', date.getUTCMonth()];
  if ('EFG'.includes(letter)) return ['weekday', date.getUTCDay()];
  if (letter === 'p') return ['dayPeriod', Number(date.getUTCHours() >= 12)];
  if (letter === 'y') return ['year', date.getUTCFullYear()];
  if (letter === 'M') return ['month', date.getUTCMonth() + 1];
  if (letter === 'd') return ['day', date.getUTCDate()];
  if (letter === 'h') return ['hour', date.getUTCHours() % 12 || 12];
  if (letter === 'H') return ['hour', date.getUTCHours()];
  return letter === 'm' ? ['minute', date.getUTCMinutes()] : ['second', date.getUTCSeconds()];
}

interface Part {
  readonly type: string;
  readonly value: string;
}

export const joined = (parts: readonly Part[]): string => parts.map(({ value }) => value).join('');

export function dateFormat(locales: unknown, given: Options | undefined, shown: Shown, tool: string) {
  const locale = localeFor(locales);
  const options = optionsOf(given, shown, tool);
  const pattern = [datePattern(locale, options, tool), timePattern(locale, options, tool)]
    .filter(Boolean)
    .join(locale.glue[styleOf(options)]);
  const pieces = pattern.split(/(%0?\w)/).filter(Boolean);

  function partsOf(date: Date): Part[] {
    if (Number.isNaN(date.getTime())) throw new RangeError('Invalid time value');
    const local = inZone(date, options.timeZone);
    return pieces.map((piece) => {
      if (!piece.startsWith('%')) return { type: 'literal', value: piece };
      const letter = piece.slice(-1);
      const [type, value] = fieldOf(letter, local);
      const digits = piece[1] === '0' ? String(value % 100).padStart(2, '0') : String(value);
      return { type, value: locale.names[letter]?.split('|')[value] ?? digits };
    });
  }

  return {
    partsOf,
    resolved: { locale: locale.tag, calendar: 'gregory', numberingSystem: 'latn', timeZone: 'UTC', ...options },
  };
}
