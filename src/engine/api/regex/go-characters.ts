import { POSIX_CLASSES } from './matcher.ts';

/** A pattern that Go refuses; the message is Go's. */
export class PatternError extends Error {
  constructor(problem: string, part: string) {
    super(`error parsing regexp: ${problem}: \`${part}\``);
  }
}

/** A pattern, and how far it has been read. */
export class Cursor {
  at = 0;

  constructor(readonly source: string) {}

  get isAtEnd(): boolean {
    return this.at >= this.source.length;
  }

  /** Reads what a sticky expression matches here, if it does. */
  take(token: RegExp): RegExpExecArray | undefined {
    token.lastIndex = this.at;
    const found = token.exec(this.source) ?? undefined;
    if (found) this.at = token.lastIndex;
    return found;
  }

  since(start: number): string {
    return this.source.slice(start, this.at);
  }
}

const BAD_RANGE = 'invalid character class range';
const PERL_CLASSES: Readonly<Record<string, string>> = { d: '0-9', s: '\t\n\f\r ', w: '0-9A-Za-z_' };
const CLASSES = new Map(Object.entries({ ...POSIX_CLASSES, ascii: '\0-\x7f', word: PERL_CLASSES.w }));
const CONTROLS: Readonly<Record<string, number>> = { a: 7, f: 12, n: 10, r: 13, t: 9, v: 11 };

export const escaped = (code: number): string => `\\u{${code.toString(16)}}`;
const setOf = (members: string, isNegated: boolean): string => `[${isNegated ? '^' : ''}${members}]`;

/** Reads one character, which may be escaped. Source: regexp/syntax/parse.go of Go (parseEscape) */
export function readCharacter(cursor: Cursor): number {
  const start = cursor.at;
  const plain = cursor.take(/[^\\]/uy)?.[0];
  if (plain) return plain.codePointAt(0) as number;
  const [, octal] = cursor.take(/\\(0[0-7]{0,2}|[1-7][0-7]{1,2})/y) ?? [];
  if (octal) return Number.parseInt(octal, 8);
  const hex = cursor.take(/\\x(?:([\da-fA-F]{2})|\{([\da-fA-F]+)\})/y);
  if (hex) {
    const code = Number.parseInt(hex[1] ?? hex[2] ?? '', 16);
    if (code <= 0x10ffff) return code;
    throw new PatternError('invalid escape sequence', hex[0].slice(0, -1));
  }
  const [, sign] = cursor.take(/\\(x\{[\da-fA-F]*.?|x.{0,2}|.)/suy) ?? [];
  if (sign === undefined) throw new PatternError('trailing backslash at end of expression', '');
  const code = CONTROLS[sign] ?? (/^[^\dA-Za-z\x80-\u{10ffff}]$/u.test(sign) ? sign.charCodeAt(0) : undefined);
  if (code === undefined) throw new PatternError('invalid escape sequence', cursor.since(start));
  return code;
}

/** Reads `\d`, `\pL` or `\P{Greek}`, if it stands here, as a class of JavaScript. */
export function readNamedClass(cursor: Cursor): string | undefined {
  const [, letter] = cursor.take(/\\([dswDSW])/y) ?? [];
  if (letter) return setOf(PERL_CLASSES[letter.toLowerCase()] as string, letter < 'a');
  const [whole, sign, braced, single = ''] = cursor.take(/\\([pP])(?:\{([^}]*)\}|(\{.*|.?))/suy) ?? [];
  if (whole === undefined) return undefined;
  const name = braced ?? single;
  const property = propertyOf(name.replace(/^\^/, ''));
  if (property === undefined) throw new PatternError(BAD_RANGE, whole);
  return setOf(property, (sign === 'P') !== name.startsWith('^'));
}

/** Go knows general categories and scripts, in any case. */
function propertyOf(name: string): string | undefined {
  if (!/^[\w -]+$/.test(name)) return undefined;
  const words = name.toLowerCase().split(/[ _-]+/);
  const spelled = words.map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join('_');
  const special = /^(Any|Assigned|Ascii|Lc)$/.test(spelled) ? [spelled, spelled.toUpperCase()] : [];
  return [...special, `gc=${spelled}`, `sc=${spelled}`].map((one) => `\\p{${one}}`).find(isKnown);
}

function isKnown(property: string): boolean {
  try {
    return Boolean(new RegExp(property, 'u'));
  } catch {
    return false;
  }
}

/** Reads `[…]`, if it stands here, as an expression of JavaScript that matches one character. */
export function readSet(cursor: Cursor): string | undefined {
  const start = cursor.at;
  const opening = cursor.take(/\[\^?/y)?.[0];
  if (opening === undefined) return undefined;
  const classes: string[] = [];
  let ranges = '';
  do {
    if (cursor.isAtEnd) throw new PatternError('missing closing ]', cursor.source.slice(start));
    const named = readPosixClass(cursor) ?? readNamedClass(cursor);
    if (named) classes.push(named);
    else ranges += readRange(cursor);
  } while (!cursor.take(/\]/y));
  const any = [`[${ranges}]`, ...classes].join('|');
  return opening === '[' ? any : `(?!${any})[^]`;
}

function readPosixClass(cursor: Cursor): string | undefined {
  const [whole, negation, name = ''] = cursor.take(/\[:(\^?)(.*?):\]/sy) ?? [];
  if (whole === undefined) return undefined;
  const members = CLASSES.get(name);
  if (members === undefined) throw new PatternError(BAD_RANGE, whole);
  return setOf(members, negation === '^');
}

function readRange(cursor: Cursor): string {
  const start = cursor.at;
  const first = readCharacter(cursor);
  if (!cursor.take(/-(?=[^\]])/y)) return escaped(first);
  const last = readCharacter(cursor);
  if (last < first) throw new PatternError(BAD_RANGE, cursor.since(start));
  return `${escaped(first)}-${escaped(last)}`;
}
