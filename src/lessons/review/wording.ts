/**
 * The only place that reads the sentences of a lesson in today's format. The review uses it to choose which wrong work
 * to try, and which fields and conditions to suggest to the author. No mark may depend on it.
 */
import { scalarsIn } from '../../model/api/unvalidated.ts';
import { namesFile } from '../../model/steps/names-file.ts';
import type { Files } from '../../model/steps/steps.ts';
import type { Task } from '../format/lesson.ts';

export const AT_LEAST = /at least|or more|mindestens|al menos/i;
/** A bound or an example leaves the value to the student. */
export const LEAVES_CHOICE = /at most|up to|such as|for example|höchstens|zum Beispiel|como máximo|por ejemplo/i;
export const SAYS_DRAIN = /drain|drena/i;
export const NAMES_STEP =
  /\b(step|schritt|paso) \d|(previous|earlier|last) step|vorigen Schritt|paso anterior|步骤 ?\d|第 ?[\d一二三四五六七八九十]+ ?步|[上前]一个?步/i;
/** As in "without deleting it" or "do not recreate", also in German and Spanish. */
export const FORBIDS_DELETING =
  /(\b(without|not|never|ohne|nicht|sin|no)|n['’]t) ([^\s.,;]+ ){0,4}(delet|re-?creat|(ge)?lösch|borr[ae]|elimin|recre)|\blösche ([^\s.,;]+ ){1,3}nicht/i;
export const FORBIDS_MORE = /nothing (else|more)|no others|nichts (anderes|weiter)|sonst nichts|nada más/i;

/** The numbers from 0 to 10 in the page's languages. */
const NUMBER_WORDS = [
  'zero one two three four five six seven eight nine ten',
  'null eins zwei drei vier fünf sechs sieben acht neun zehn',
  'cero uno dos tres cuatro cinco seis siete ocho nueve diez',
].map((words) => words.split(' '));

/** The words of a text in lower case. A number that is spelled out comes as digits. */
const wordsOf = (text: string): string[] =>
  (text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).map((word) => {
    const number = Math.max(...NUMBER_WORDS.map((words) => words.indexOf(word)));
    return number < 0 ? word : String(number);
  });

/** Whether a text has the words of a value, one after the other. */
export const mentions = (text: string, value: string): boolean =>
  ` ${wordsOf(text).join(' ')} `.includes(` ${wordsOf(value).join(' ')} `);

export const asWord = (value: string): RegExp =>
  new RegExp(`(?<![\\w./-])${value.replace(/[^\w]/g, '\\$&')}(?![\\w/-]|[.:]\\w)`, 'g');

/** An ordinary word may be in a sentence by chance, so it counts only as code. */
export const isSpelledOut = (text: string, value: string): boolean =>
  asWord(value).test(/^[a-z]+$/.test(value) ? (text.match(/`[^`]+`|=\S+/g)?.join(' ') ?? '') : text);

/** The first of the files that a task or its introduction names. A name without an ending may be an ordinary word. */
export const fileNamedIn = (files: Files, { text }: Task, intro = ''): string | undefined =>
  Object.keys(files).find((name) => name.includes('.') && namesFile(`${intro} ${text}`, name));

/** Numbers, and names such as `nginx:1.27` or `kind-worker2`. */
const valuesIn = (text: string): string[] => text.match(/\w([\w.:-]*\w)?/g) ?? [];
const isNumber = (value: string): boolean => /^\d+$/.test(value);

/** Two numbers, or two names that differ only in their digits. */
const areAlike = (one: string, other: string): boolean => one.replace(/[\d.]/g, '') === other.replace(/[\d.]/g, '');

/**
 * Finds a task whose sentence was changed without its conditions, or the other way round. It returns a value that only
 * the text has, and the one that the solution and the conditions use in its place without saying so.
 * `intro` is what the student reads besides.
 */
export function misnamedIn(
  { text, until, solution }: Task,
  intro = '',
): readonly [said: string, checked: string] | undefined {
  const solved = valuesIn(scalarsIn(solution).join(' '));
  const checked = valuesIn(scalarsIn(until).join(' '));
  const told = valuesIn(`${intro} ${text}`);
  const untold = checked.filter((one) => solved.includes(one) && !told.includes(one));
  // A time limit is seldom a value in the cluster.
  const unused = valuesIn(text.replace(/\d+ (se[ckg]|min)/gi, '')).filter(
    (one) => !solved.includes(one) && !checked.includes(one),
  );
  // A name that the solution makes up cannot be found out by looking at the cluster.
  const created = /^kubectl (?:create deploy\w*|run) (\S+)/.exec(String(solution[0]))?.[1];
  for (const said of unused) {
    const isCode = text.includes(`\`${said}\``) && !isNumber(said);
    const other = untold.find((one) => (areAlike(said, one) && one !== '0') || (isCode && one === created));
    if (other !== undefined) return [said, other];
  }
  return undefined;
}
