/** How format 1 looked for names and numbers in a lesson. */
import { stringsIn } from '../../../model/api/unvalidated.ts';

/** The numbers from 0 to 10 in the page's languages. */
const NUMBER_WORDS = [
  'zero one two three four five six seven eight nine ten',
  'null eins zwei drei vier fünf sechs sieben acht neun zehn',
  'cero uno dos tres cuatro cinco seis siete ocho nueve diez',
].map((words) => words.split(' '));

/** The words of a text in lower case. A number that is spelled out comes as digits. */
export const wordsOf = (text: string): string[] =>
  (text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).map((word) => {
    const number = Math.max(...NUMBER_WORDS.map((words) => words.indexOf(word)));
    return number < 0 ? word : String(number);
  });

/** The first group of each match in the commands and manifests, once. */
export const foundIn = (code: unknown, pattern: RegExp): string[] => [
  ...new Set(stringsIn(code).flatMap((text) => [...text.matchAll(pattern)].map(([, found = '']) => found))),
];

/** A name that a manifest or a command gives to an object. */
export const OBJECT_NAME =
  /(?:\bname(?:"?: *["']?|=)|\b(?:run|(?:create|expose|autoscale) (?:(?:secret|service) )?\w+)[ /])([a-z$][\w$.-]*)/g;
