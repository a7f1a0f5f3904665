/** The common time zones, with the rules that they have today. */
import { assume } from '../core/output.ts';

const HOUR_MS = 3_600_000;

/** The hours by which a zone is ahead of UTC in winter, and whose summer time it has. */
type Zones = readonly [hours: number, summer: 'eu' | 'us' | undefined, names: string];

const ZONES: readonly Zones[] = [
  [0, undefined, 'UTC GMT Etc/UTC Etc/GMT'],
  [0, 'eu', 'Europe/London Europe/Dublin Europe/Lisbon'],
  [1, 'eu', 'Europe/Amsterdam Europe/Berlin Europe/Brussels Europe/Copenhagen Europe/Madrid Europe/Oslo'],
  [1, 'eu', 'Europe/Paris Europe/Prague Europe/Rome Europe/Stockholm Europe/Vienna Europe/Warsaw Europe/Zurich'],
  [2, 'eu', 'Europe/Athens Europe/Bucharest Europe/Helsinki'],
  [3, undefined, 'Europe/Istanbul Europe/Moscow'],
  [5.5, undefined, 'Asia/Kolkata Asia/Calcutta'],
  [7, undefined, 'Asia/Bangkok Asia/Ho_Chi_Minh Asia/Jakarta'],
  [8, undefined, 'Asia/Hong_Kong Asia/Shanghai Asia/Singapore Asia/Taipei'],
  [9, undefined, 'Asia/Seoul Asia/Tokyo'],
  [-3, undefined, 'America/Argentina/Buenos_Aires America/Sao_Paulo'],
  [-5, undefined, 'America/Bogota America/Lima'],
  [-5, 'us', 'America/New_York America/Toronto'],
  [-6, undefined, 'America/Mexico_City'],
  [-6, 'us', 'America/Chicago'],
  [-7, 'us', 'America/Denver'],
  [-8, 'us', 'America/Los_Angeles America/Vancouver'],
];

function isSummer(date: Date, [hours, summer]: Zones): boolean {
  /** An hour, by UTC, of the first Sunday on or after a day. */
  const sunday = (month: number, day: number, hour: number): number => {
    const first = new Date(Date.UTC(date.getUTCFullYear(), month - 1, day));
    return first.getTime() + (((7 - first.getUTCDay()) % 7) * 24 + hour) * HOUR_MS;
  };
  const isBetween = (from: number, to: number): boolean => date.getTime() >= from && date.getTime() < to;
  if (summer === 'eu') return isBetween(sunday(3, 25, 1), sunday(10, 25, 1));
  return summer === 'us' && isBetween(sunday(3, 8, 2 - hours), sunday(11, 1, 1 - hours));
}

/** A date whose fields in UTC are what the zone's clocks show. */
export function inZone(date: Date, zone = 'UTC'): Date {
  const found = ZONES.find(([, , names]) => names.toLowerCase().split(' ').includes(zone.toLowerCase()));
  if (found) return new Date(date.getTime() + (found[0] + Number(isSummer(date, found))) * HOUR_MS);
  assume(`the time zone ${zone}`, 'UTC is used instead');
  return date;
}
