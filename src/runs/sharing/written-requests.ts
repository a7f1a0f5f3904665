/** The passwords that the Browser has sent from forms, and the cookies of requests. */
import { passwordFieldsIn } from '../../model/network/password-fields.ts';
import { outermost, type Site, type Text, textAt, whole } from './texts.ts';
import { isDistinctive } from './values.ts';
import { groupAt, groupsIn, WORD, type Written } from './written.ts';

const IN_QUERY = /(?<=[?&]|--data-binary '?)([\w%*+.-]+)=([\w%*+.-]+)/dg;
const IN_MULTIPART = /; name="([^"]*)"\r\n\r\n(.+)/dg;
const IN_PLAIN_TEXT = /^([^=\r\n]+)=(.+)/dgm;
const COOKIES = [
  new RegExp(String.raw`(?<=\s)(?:-[a-zA-Z]*b|--cookie)[= ] *(${WORD})(?<=\bcurl\b.*)`, 'dg'),
  /(?<![\w-])Cookie: *([^'"\n]+)/dgi,
];

function decoded(text: string): string {
  try {
    return decodeURIComponent(text.replaceAll('+', ' '));
  } catch {
    return text;
  }
}

export function writtenRequests(texts: readonly Text[]): Written[] {
  const passwords = texts.flatMap((text) => passwordsIn(text, texts));
  // A cookie such as `theme=dark` proves nothing, and may decide where a request goes.
  const cookies = texts
    .flatMap(cookiesIn)
    .filter((site) => isDistinctive(textAt(site)) || passwords.some(({ value }) => value === textAt(site)))
    .map((within): Written => ({ of: { is: 'login', name: 'Cookie' }, value: textAt(within), within }));
  return [...passwords, ...cookies];
}

/** A field counts in all requests of its terminal, because a reload or a redirect sends it again without a comment. */
function passwordsIn(terminal: Text, texts: readonly Text[]): Written[] {
  const names = passwordFieldsIn(terminal.text).map(decoded);
  if (names.length === 0) return [];
  const fields = (text: Text, pattern: RegExp, read: (raw: string) => string): Written[] =>
    [...text.text.matchAll(pattern)]
      .filter(([, name = '']) => names.includes(name) || names.includes(decoded(name)))
      .map((field) => ({
        of: { is: 'login', name: 'Browser' },
        value: read(field[2] ?? ''),
        within: groupAt(whole(text), field, 2),
      }));
  const bodies = texts.filter((text) => text !== terminal && outermost(whole(text)).of === terminal);
  return [
    ...fields(terminal, IN_QUERY, decoded),
    ...bodies.flatMap((body) => [...fields(body, IN_MULTIPART, String), ...fields(body, IN_PLAIN_TEXT, String)]),
  ];
}

const cookiesIn = (text: Text): Site[] =>
  COOKIES.flatMap((pattern) => (/curl|cookie:/i.test(text.text) ? groupsIn(whole(text), pattern) : []))
    .flatMap((list) => groupsIn(list, /=["']?([^\s;'"]+)/dg))
    .filter((value) => !textAt(value).startsWith('$'));
