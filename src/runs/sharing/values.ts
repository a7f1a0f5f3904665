/** Which pieces of a private value get stand-ins, and where a piece stands in a text. */
import { type Site, stringsIn, type Text, textAt, whole } from './texts.ts';

export const STAND_IN = 'standin';

const URL_PARTS = /^([a-z][\w+.:-]*):\/\/(?:([^:/@\s]*)(?::(\S*))?@)?([^/:?\s]*)(?::\d+)?([^?\s]*)(?:\?(\S*))?$/i;
export const IN_CLUSTER = /^[a-z\d-]*$|\.svc(\.cluster\.local)?$/;
const SETTING = /^(?:- |export )?["']?[\w.-]+["']?(?:\s*[=:]\s*|\s+)([^=\s].*?)[,;]?$/;
/** Lines that only give a file its shape. */
const SHAPE = /^-----(BEGIN|END) .*-----$|^\[[\w. -]*\]$|^(- )?[\w.-]+\s*[:={]\s*[|>[{]?-?$/;

/**
 * A value is replaced as a whole, unless programs read its structure: JSON keeps its keys, a file the names of its
 * settings, and a URL the Service that it leads to.
 */
export function piecesOf(value: string): string[] {
  return [...new Set(split(value.trim()))].filter(
    (piece) => /[^\s\p{P}]|\S{4}/u.test(piece) && !/^(true|false|null)$/i.test(piece) && !isStandIn(piece),
  );
}

export const isStandIn = (piece: string): boolean => /^(MII|stand0\.)?standin\d+$|^stand0$/.test(piece);

function split(value: string): string[] {
  const json = /^[[{]/.test(value) ? parsed(value) : undefined;
  if (json !== undefined) return stringsIn(json).flatMap(([, text]) => split(text.trim()));
  if (value.includes('\n')) return value.split('\n').flatMap((line) => piecesOfLine(line.trim()));
  const [isUrl, scheme = '', user = '', password = '', host = '', path = '', query = ''] = URL_PARTS.exec(value) ?? [];
  if (isUrl === undefined || (password === '' && !IN_CLUSTER.test(host))) return [value];
  const names = [user, ...path.split('/'), ...query.split('&').map((pair) => pair.replace(/^.*?=/, ''))];
  const secret = /^https?$/i.test(scheme) && !IN_CLUSTER.test(host) ? names : names.filter(isDistinctive);
  return [unescaped(password), ...secret, ...(IN_CLUSTER.test(host) ? [] : [host])];
}

function piecesOfLine(line: string): string[] {
  if (SHAPE.test(line)) return [];
  const value = SETTING.exec(line)?.[1] ?? line.replace(/^- /, '');
  return split(value.replace(/^(["'])(.*)\1$/, '$2'));
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

export const unescaped = (part: string): string =>
  part.replace(/%([2-7][\da-f])/gi, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)));

/** Whether a text is so unlike a word, a number or a path that it means the same wherever it stands. */
export function isDistinctive(piece: string): boolean {
  if (piece.length < 6 || /^\.{0,2}\/[\w./-]*$|^v?[\d.:/]{1,18}(m|[KMG]i)?$/.test(piece)) return false;
  return piece.length >= 20 || /[a-z].*\d|\d.*[a-z]|[^\w\s./:-]/i.test(piece) || /[a-z].*[A-Z].*[A-Z]/.test(piece);
}

/** It says nothing about the value, not even its length, and is accepted where a format is checked. */
export function standInFor(piece: string, number: number, isInPem: boolean): string {
  // A certificate's base64 begins with M, and is read four letters at a time.
  if (isInPem) return `MII${STAND_IN}${String(number).padStart(6, '0')}`;
  if (/^[a-z\d]{6}\.[a-z\d]{16}$/.test(piece)) return `stand0.${STAND_IN}${String(number).padStart(9, '0')}`;
  return `${STAND_IN}${number}`;
}

/** Longer pieces have no escapes in practice, and their patterns would be too large. */
const LONGEST_PATTERN = 1_000;

/** Every place of a piece, however a shell, YAML, JSON or a URL escapes it. */
export function sitesOf(piece: string, places: readonly (Text | Site)[]): Site[] {
  const pattern = piece.length > LONGEST_PATTERN ? undefined : patternOf(piece);
  return places.flatMap((place) => {
    const site = 'of' in place ? place : whole(place);
    const text = textAt(site);
    const found = pattern ? [...text.matchAll(pattern)] : literally(piece, text);
    return found.map(({ 0: { length }, index }) => ({
      of: site.of,
      start: site.start + index,
      end: site.start + index + length,
    }));
  });
}

function literally(piece: string, text: string): { 0: string; index: number }[] {
  const found = [];
  for (let index = text.indexOf(piece); index >= 0; index = text.indexOf(piece, index + piece.length))
    found.push({ 0: piece, index });
  return found;
}

function patternOf(piece: string): RegExp {
  // A shell's quotes may begin and end in the middle of a word.
  const joint = /['"]/.test(piece) ? '' : `['"]{0,2}`;
  const letters = [...piece];
  const isPlain = (letter = 'a'): boolean => /[a-z\d]/i.test(letter);
  const source = letters.map((letter, i) => {
    const before = i > 0 && !(isPlain(letter) && isPlain(letters[i - 1])) ? joint : '';
    return before + (isPlain(letter) ? letter : spellingsOf(letter));
  });
  return new RegExp(source.join(''), 'g');
}

function spellingsOf(letter: string): string {
  if (letter === '\\') return '(?:\\\\{1,4}|%5[cC])';
  const units = letter.split('').map((unit) => unit.charCodeAt(0).toString(16).padStart(4, '0'));
  const anyCase = (hex: string): string =>
    hex.replace(/[a-f]/gi, (one) => `[${one.toLowerCase()}${one.toUpperCase()}]`);
  const percent = [...new TextEncoder().encode(letter)].map(
    (byte) => `%${anyCase(byte.toString(16).padStart(2, '0'))}`,
  );
  const spellings = [
    ...(letter === "'" ? [`'\\\\''`, `'"'"'`, `''`] : []),
    // A form sends a space as a plus sign.
    ...(letter === ' ' ? ['\\+'] : []),
    `\\\\{0,3}${units.map((unit) => `\\u${unit}`).join('')}`,
    units.map((unit) => `\\\\{1,2}u${anyCase(unit)}`).join(''),
    percent.join(''),
  ];
  return `(?:${spellings.join('|')})`;
}

/** The stand-in, with the quotes that begin or end inside the site, so that they stay balanced. */
export const replacing = (site: Site, piece: string, standIn: string): string =>
  /['"]/.test(piece) ? standIn : standIn + textAt(site).replace(/[^'"]/g, '');

/** Whether it is a word of its own, and no part of a longer one. */
export const isWholeWord = ({ of: { text }, start, end }: Site): boolean =>
  /(^|[^a-z\d]|\\[nt])$/i.test(text.slice(Math.max(0, start - 2), start)) && !/[a-z\d]/i.test(text[end] ?? '');
