import type { Lesson } from '../format/lesson.ts';
import { phrase } from '../format/overlay.ts';
import formerNames from './former-stop-names.json';

/**
 * The index of a stop that is counted from 1, or named in English or in the page's language; -1 if there is none.
 * An embed can name a stop in its address, so the names that it was released with, in any language, still lead to it.
 */
export function indexOfStop({ stops }: Lesson, wanted: string | number): number {
  const given = stops.findIndex(({ name }, i) => name === wanted || i + 1 === Number(wanted));
  const renamed = Object.entries(formerNames).flatMap(([name, former]) => (former.includes(`${wanted}`) ? name : []));
  const meant = [`${wanted}`, ...renamed].map(phrase);
  return given >= 0 ? given : stops.findIndex(({ name }) => meant.includes(phrase(name)));
}
