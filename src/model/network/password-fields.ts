/** Only a page knows which fields of its form are passwords. The Browser says so in a comment on the form's request. */

const BEGINNING = ' # password fields: ';

export const passwordComment = (names: readonly string[]): string =>
  names.length === 0 ? '' : BEGINNING + names.map(encodeURIComponent).join(' ');

/** The names in all such comments of a text, still encoded as in a URL. */
export const passwordFieldsIn = (text: string): string[] =>
  [...text.matchAll(new RegExp(`${BEGINNING}(.+)`, 'g'))].flatMap(([, names = '']) => names.split(' '));
