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

/** Whether a text has the words of a value, one after the other. */
export const mentions = (text: string, value: string): boolean =>
  ` ${wordsOf(text).join(' ')} `.includes(` ${wordsOf(value).join(' ')} `);
