import { parseQuantity } from '../../model/api/quantity.ts';
import { fromRFC3339, toRFC3339, toRFC3339Micro } from './time.ts';

/** Thrown where Go's decoder gives up at once instead of reading on. */
export class DecodeError extends Error {}

export function readQuantity(value: unknown): string {
  const text = typeof value === 'string' ? value.trim() : JSON.stringify(value);
  const quantity = parseQuantity(text);
  if (typeof quantity === 'string') throw new DecodeError(quantity);
  return quantity.stored;
}

/** A time in its stored form, on a day that every month has. */
const USUAL_TIME = /^\d{4}-(?:0[1-9]|1[0-2])-(?:0[1-9]|1\d|2[0-8])T(?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d(?:\.\d{6})?Z$/;

export function readTime(value: string, micro: boolean): string | null {
  const hasStoredLength = value.length === (micro ? 27 : 20);
  if (hasStoredLength && USUAL_TIME.test(value)) return value;
  const ms = fromRFC3339(value);
  if (hasStoredLength && value.endsWith('Z') && !Number.isNaN(ms)) return value;
  if (!Number.isNaN(ms)) return micro ? toRFC3339Micro(ms) : toRFC3339(ms);
  const layout = micro ? '2006-01-02T15:04:05.000000Z07:00' : '2006-01-02T15:04:05Z07:00';
  throw new DecodeError(`parsing time "${value}" as "${layout}": cannot parse "${value}" as "2006"`);
}

/** A number that an int32 holds, or a text. */
export const isIntOrString = (value: unknown): boolean =>
  typeof value === 'string' ||
  (typeof value === 'number' && Number.isInteger(value) && value >= -2_147_483_648 && value <= 2_147_483_647);

/** A pattern with groups of four would overflow the stack on a few megabytes. */
const isBase64 = (text: string): boolean => text.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(text);

export function readBase64(value: string): string {
  const text = value.includes('\n') ? value.replace(/[\r\n]/g, '') : value;
  if (isBase64(text)) return text;
  throw new DecodeError(`illegal base64 data at input byte ${corruptAt(text)}`);
}

/** Where Go's decoder gives up. Source: encoding/base64 of Go (decodeQuantum) */
function corruptAt(text: string): number {
  const end = text.search(/[^A-Za-z0-9+/]/);
  const held = (end < 0 ? text.length : end) % 4;
  if (end < 0) return text.length - held;
  if (text[end] !== '=' || held < 2) return end;
  if (held === 3) return end + 1;
  return end + 1 === text.length ? text.length : text[end + 1] === '=' ? end + 2 : end;
}

/** Go's word for a JSON value. */
export function describe(value: unknown): string {
  if (Array.isArray(value)) return 'array';
  return { boolean: 'bool', object: 'object' }[typeof value as string] ?? typeof value;
}
