import type { CronJob } from '../../../model/api/generated/types.ts';
import { WORDS } from '../text.ts';

/** The common schedules in words, and the others as they are written. */
export function scheduleText({ schedule, suspend }: Pick<CronJob['spec'], 'schedule' | 'suspend'>): string {
  if (suspend) return WORDS.schedule.suspended;
  const [, minute = '', hour = ''] = /^(\S+) (\S+) \* \* \*$/.exec(schedule) ?? [];
  const minutes = stepOf(minute, 60);
  const hours = stepOf(hour, 24);
  if (minutes && hours === 1) return WORDS.schedule.minutes(minutes);
  if (!/^\d+$/.test(minute)) return schedule;
  if (hours) return WORDS.schedule.hours(hours);
  return /^\d+$/.test(hour) ? WORDS.schedule.daily(`${hour.padStart(2, '0')}:${minute.padStart(2, '0')}`) : schedule;
}

/** A step that does not divide the hour or the day leaves uneven gaps. */
function stepOf(field: string, whole: number): number | undefined {
  const step = field === '*' ? 1 : Number(/^\*\/(\d+)$/.exec(field)?.[1]);
  return whole % step === 0 ? step : undefined;
}
