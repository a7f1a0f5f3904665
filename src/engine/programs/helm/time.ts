import { EPOCH_SECONDS, fromRFC3339, toRFC3339, toRFC3339Micro } from '../../api/time.ts';
import { zoneOffsetMs } from '../../api/time-zones.ts';
import { formatDate } from '../../os/shell/date.ts';
import { quoteMeta } from './paths.ts';

/** Go's layouts of times. Source: time/format.go of Go */
export const ANSIC = 'Mon Jan _2 15:04:05 2006';
export const TIME_STRING = '2006-01-02 15:04:05.999999999 -0700 MST';
export const RFC3339_NANO = '2006-01-02T15:04:05.999999999Z07:00';

const MONTHS = 'January February March April May June July August September October November December'.split(' ');
const DAYS = 'Monday Tuesday Wednesday Thursday Friday Saturday Sunday'.split(' ');
const PARTS = /January|Jan|Monday|Mon|MST|_?2006|[-Z]07(?::?00)?|\.(?:0+|9+)(?!\d)|0[1-6]|_2|15|[1-5]|PM|pm/g;

export const unixSeconds = (ms: number): number => EPOCH_SECONDS + Math.floor(ms / 1000);

export function formatTime(ms: number, layout: string, zone?: string): string {
  const offsetMs = zone === undefined ? 0 : zoneOffsetMs(zone, ms);
  const offset = toRFC3339(Math.abs(offsetMs)).slice(11, 16);
  const [year = '', month = '', day = '', hour = '', minute = '', second = '', micros = ''] = toRFC3339Micro(
    ms + offsetMs,
  ).split(/\D/);
  const monthName = MONTHS[Number(month) - 1] ?? '';
  const dayName = DAYS[Number(formatDate(ms + offsetMs, '%u')) - 1] ?? '';
  const hour12 = String(Number(hour) % 12 || 12);
  const half = Number(hour) < 12 ? 'AM' : 'PM';
  const sign = offsetMs < 0 ? '-' : '+';
  const padded: Readonly<Record<string, string>> = {
    January: monthName,
    Jan: monthName.slice(0, 3),
    Monday: dayName,
    Mon: dayName.slice(0, 3),
    2006: year,
    _2006: `_${year}`,
    '06': year.slice(2),
    '01': month,
    '02': day,
    _2: day.replace(/^0/, ' '),
    15: hour,
    '03': hour12.padStart(2, '0'),
    '04': minute,
    '05': second,
    PM: half,
    pm: half.toLowerCase(),
    MST: offsetMs === 0 ? 'UTC' : sign + offset.replace(':', ''),
  };
  return layout.replace(PARTS, (part) => {
    if (part.startsWith('.')) {
      const digits = `.${micros}000`.slice(0, part.length);
      return part[1] === '9' ? digits.replace(/\.?0*$/, '') : digits;
    }
    if (part.startsWith('Z') && offsetMs === 0) return 'Z';
    if (/^[-Z]/.test(part))
      return sign + (part.includes(':') ? offset : offset.replace(':', '').slice(0, part.length - 1));
    return padded[part] ?? String(Number(padded[`0${part}`]));
  });
}

/** Reads the numeric layouts; NaN if the text does not fit. */
export function parseTime(layout: string, text: string): number {
  const parts = layout.match(PARTS) ?? [];
  const patternOf = (part = ''): string =>
    part === ''
      ? ''
      : /^[-Z]/.test(part)
        ? '(Z|[-+]\\d\\d:?\\d\\d)'
        : part.startsWith('.')
          ? '(\\.\\d+|)'
          : `(\\d{${part.length}})`;
  const pattern = layout.split(PARTS).map((between, i) => quoteMeta(between) + patternOf(parts[i]));
  const [all, ...found] = new RegExp(`^${pattern.join('')}$`).exec(text) ?? [];
  const field = (part: string, fallback: string): string => found[parts.indexOf(part as never)] ?? fallback;
  const zone = found.find((value) => /^[-+]/.test(value))?.replace(/:?(\d\d)$/, ':$1') ?? 'Z';
  const date = `${field('2006', '0000')}-${field('01', '01')}-${field('02', '01')}`;
  const time = `${field('15', '00')}:${field('04', '00')}:${field('05', '00')}`;
  return all === undefined ? Number.NaN : fromRFC3339(`${date}T${time}${zone}`);
}

/** `1h0m30s`. */
export function formatDuration(seconds: number): string {
  const size = Math.abs(seconds);
  const hours = size < 3600 ? '' : `${Math.floor(size / 3600)}h`;
  return `${seconds < 0 ? '-' : ''}${hours}${size < 60 ? '' : `${Math.floor(size / 60) % 60}m`}${size % 60}s`;
}
