import english from '../languages/en/units.json';
import { catalogue } from './catalogue.ts';

const UNITS = catalogue('units', english);

/** A number with a unit of time in the page's language. */
export const inUnit = (value: number | string, unit: keyof typeof UNITS): string => `${value} ${UNITS[unit]}`;

/** `42 s`, `6 min 12 s`, `180 ms`: a length of time in at most two units. */
export function durationText(ms: number): string {
  if (ms > 0 && ms < 1000) return inUnit(Math.round(ms), 'ms');
  const seconds = Math.round(ms / 1000);
  if (seconds < 60) return inUnit(ms < 10_000 && ms % 1000 !== 0 ? (ms / 1000).toFixed(1) : seconds, 's');
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return inUnit(minutes, 'min') + (seconds % 60 === 0 ? '' : ` ${inUnit(seconds % 60, 's')}`);
  return inUnit(Math.floor(minutes / 60), 'h') + (minutes % 60 === 0 ? '' : ` ${inUnit(minutes % 60, 'min')}`);
}

/** `1.5 min`: a length of time in one unit. */
export function spanText(ms: number): string {
  if (ms < 1000) return inUnit(ms, 'ms');
  if (ms < 120_000) return inUnit(Math.round(ms / 100) / 10, 's');
  return ms < 7_200_000 ? inUnit(Math.round(ms / 6_000) / 10, 'min') : inUnit(Math.round(ms / 360_000) / 10, 'h');
}
