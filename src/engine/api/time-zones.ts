import { EPOCH_SECONDS } from './time.ts';

/** Names of three letters in the IANA database; browsers know others, such as PST, that Go refuses. */
const SHORT_NAMES = /^(CET|EET|EST|GMT|HST|MET|MST|PRC|ROC|ROK|UCT|UTC|WET)$/;
const formats = new Map<string, Intl.DateTimeFormat>();

/** Whether a name is one of the IANA database, spelled as it is there. */
export function isTimeZone(name: string): boolean {
  if (!/^[A-Z][\w+-]*(\/[A-Z][\w+-]*)*$/.test(name) || (name.length === 3 && !SHORT_NAMES.test(name))) return false;
  try {
    const known = formatOf(name).resolvedOptions().timeZone;
    return known === name || known.toLowerCase() !== name.toLowerCase();
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}

/** How far the clocks of a zone are ahead of UTC at a virtual time, by the tables of the JavaScript engine. */
export function zoneOffsetMs(zone: string | undefined, at: number): number {
  if (zone === undefined) return 0;
  const text = formatOf(zone).format(at + EPOCH_SECONDS * 1000);
  const [, sign, hours = 0, minutes = 0] = /GMT(.)(\d\d):(\d\d)/.exec(text) ?? [];
  return (sign === '+' ? 1 : -1) * (Number(hours) * 60 + Number(minutes)) * 60_000;
}

function formatOf(timeZone: string): Intl.DateTimeFormat {
  const format = formats.get(timeZone) ?? new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' });
  formats.set(timeZone, format);
  return format;
}
