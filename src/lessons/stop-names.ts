import type { Lesson } from '../model/lessons/lesson.ts';
import { phrase } from './overlay.ts';

/** An embed can name a stop in its address, so the names that released lessons had still lead to their stops. */
const RENAMED: ReadonlyMap<string, string> = new Map([
  ['Three checks at the door', 'Three checks for every request'],
  ['The wish is kept', 'The desired state is stored'],
  ['Walls are a wish too', 'Isolation has to be declared'],
  ['You, and one door', 'You and the API server'],
  ['A wish, not an order', 'Desired state, not a command'],
  ['Wish for anything', 'Ask for anything'],
  ['Taking a wish back', 'Deleting a pod'],
  ['In by any door', 'In through any node'],
  ['From three copies to six', 'From three replicas to six'],
]);

/** The index of a stop that is counted from 1, or named in English or in the page's language; -1 if there is none. */
export function indexOfStop({ stops }: Lesson, wanted: string | number): number {
  const given = stops.findIndex(({ name }, i) => name === wanted || i + 1 === Number(wanted));
  const current = phrase(RENAMED.get(`${wanted}`) ?? `${wanted}`);
  return given >= 0 ? given : stops.findIndex(({ name }) => name === current);
}
