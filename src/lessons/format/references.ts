/** Finds the names that the parts of a lesson refer to. */
import { stringsIn } from '../../model/api/unvalidated.ts';
import type { Stop } from './lesson.ts';
import { translated } from './overlay.ts';

/** Whether commands, manifests or conditions have a name, and not only as a part of a longer word. */
export function refersTo(code: unknown, name: string): boolean {
  const whole = new RegExp(`(?<![a-z\\d])${name.replace(/\W/g, '\\$&')}(?![a-z\\d])`, 'i');
  return stringsIn(code).some((text) => whole.test(text));
}

/** Whether a stop's picture, conditions, commands or assumptions name an object. Its preparation does not count. */
export function isAbout({ prepare: _, ...stop }: Stop, name: string): boolean {
  const withoutSentences = translated(stop, () => '');
  return refersTo(withoutSentences, name);
}
