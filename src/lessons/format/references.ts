/** Finds the names and variables that the parts of a lesson refer to. */
import type { Stop } from './lesson.ts';
import { translated } from './overlay.ts';

/** All strings in a value, at any depth. */
export function textsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [];
}

/** The names of the variables that `filled` would look up in a value, in their order. */
export function variablesIn(value: unknown): string[] {
  if (typeof value === 'string') return value.match(/(?<=\$)\w+/g) ?? [];
  return typeof value === 'object' && value !== null ? Object.entries(value).flat().flatMap(variablesIn) : [];
}

/** Whether commands, manifests or conditions have a name, and not only as a part of a longer word. */
export function refersTo(code: unknown, name: string): boolean {
  const whole = new RegExp(`(?<![a-z\\d])${name.replace(/\W/g, '\\$&')}(?![a-z\\d])`, 'i');
  return textsIn(code).some((text) => whole.test(text));
}

/** Whether a stop's picture, conditions, commands or assumptions name an object. Its preparation does not count. */
export const isAbout = ({ prepare: _, ...stop }: Stop, name: string): boolean =>
  refersTo(
    translated(stop, () => ''),
    name,
  );
