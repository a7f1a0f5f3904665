/** The one reader of the text files that people bring: to a command, onto the page, in a chart or by a download. */
import { fromUtf8, utf8 } from './utf8.ts';

/** Why bytes are not taken for a text. `line` counts from 1, and `byte` is the first one that is not UTF-8. */
export type Unreadable = { readonly byte: number; readonly line: number } | 'binary' | 'utf-16' | 'utf-32';

export type Decoded = { readonly text: string } | { readonly unreadable: Unreadable };

export type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be' | 'utf-32';

/** By the byte order mark, or as YAML does without one: by the zeros around a first character that is ASCII. */
export function encodingOf([a, b, c, d]: Uint8Array): Encoding {
  const isLittle = (a === 0xff && b === 0xfe) || (a !== 0 && b === 0);
  if (isLittle) return c === 0 && d === 0 ? 'utf-32' : 'utf-16le';
  if (a === 0 && b === 0) return d ? 'utf-32' : 'utf-8';
  return a === 0 || (a === 0xfe && b === 0xff) ? 'utf-16be' : 'utf-8';
}

/**
 * Reads UTF-8 and UTF-16. Every other encoding would have to be guessed, and wrongly guessed letters are worse than a
 * refusal.
 */
export const decodeText = (bytes: Uint8Array): Decoded => decodeFile(fromUtf8(bytes));

const RAW_BYTE = /[\uf780-\uf7ff]/;
/** `fromUtf8` keeps the private characters from U+F700 on as bytes, although they are valid. */
const PRIVATE = /\uf7ef[\uf79c-\uf7a3][\uf780-\uf7bf]/g;

/** The same for a file as the model's disks hold it (utf8.ts). */
export function decodeFile(file: string): Decoded {
  const encoding = encodingOf(utf8(file.slice(0, 4)));
  if (encoding === 'utf-32') return { unreadable: encoding };
  const text = encoding === 'utf-8' ? file : fromUtf16(utf8(file), encoding === 'utf-16le');
  if (text === undefined) return { unreadable: RAW_BYTE.test(file.charAt(0)) ? 'utf-16' : 'binary' };
  if (text.includes('\0')) return { unreadable: 'binary' };
  const at = encoding === 'utf-8' ? text.replace(PRIVATE, '   ').search(RAW_BYTE) : -1;
  if (at >= 0) return { unreadable: { byte: text.charCodeAt(at) & 0xff, line: text.slice(0, at).split('\n').length } };
  const joined = (three: string): string =>
    String.fromCharCode(0xf000 | ((three.charCodeAt(1) & 63) << 6) | (three.charCodeAt(2) & 63));
  return { text: text.replace(PRIVATE, joined).replace(/^\ufeff/, '') };
}

/** Undefined if half of a character is missing. */
function fromUtf16(bytes: Uint8Array, isLittle: boolean): string | undefined {
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  const units = new Uint16Array(bytes.length >> 1).map((_, i) => view.getUint16(2 * i, isLittle));
  let text = '';
  for (let at = 0; at < units.length; at += 8192) text += String.fromCharCode(...units.subarray(at, at + 8192));
  return bytes.length % 2 === 1 || /\p{Cs}/u.test(text) ? undefined : text;
}
