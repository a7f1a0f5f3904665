/**
 * Files, pipes and downloads are texts. A byte that is not part of valid UTF-8, as in an archive, is kept as a private
 * character from U+F780 on, so that any bytes can become a text and the same bytes again.
 */
const RAW = 0xf700;

export const isRawByte = (code: number): boolean => code >> 7 === (RAW + 0x80) >> 7;

/** A text's bytes. */
export function utf8(text: string): Uint8Array {
  const bytes = new Uint8Array(3 * text.length);
  let length = 0;
  for (let i = 0; i < text.length; i++) {
    const code = text.codePointAt(i) as number;
    const more = code < 0x80 || isRawByte(code) ? 0 : code < 0x800 ? 1 : code < 0x10000 ? 2 : 3;
    bytes[length++] = more === 0 ? code : (0xff80 >> more) | (code >> (6 * more));
    for (let n = more - 1; n >= 0; n--) bytes[length++] = 0x80 | ((code >> (6 * n)) & 63);
    if (more === 3) i++;
  }
  return bytes.slice(0, length);
}

const CHUNK = 8192;

export function fromUtf8(bytes: ArrayLike<number>): string {
  if (bytes.length <= CHUNK || !(bytes instanceof Uint8Array)) return decoded(bytes);
  // Most of a large file is ASCII, which needs no decoding.
  const chunks: string[] = [];
  for (let start = 0; start < bytes.length; ) {
    let end = start + CHUNK;
    while ((bytes[end] ?? 0) >> 6 === 2 && end < start + CHUNK + 3) end++;
    const chunk = bytes.subarray(start, end);
    const text: string = Reflect.apply(String.fromCharCode, null, chunk);
    chunks.push(/[\x80-\xff]/.test(text) ? decoded(chunk) : text);
    start = end;
  }
  return chunks.join('');
}

function decoded(bytes: ArrayLike<number>): string {
  let out = '';
  // A string that grows by single characters takes some thirty bytes for each.
  const codes: number[] = [];
  for (let i = 0; i < bytes.length; i++) {
    const first = bytes[i] as number;
    const more = first < 0xc0 || first > 0xf7 ? 0 : first < 0xe0 ? 1 : first < 0xf0 ? 2 : 3;
    let code = more === 0 ? first : first & (0x3f >> more);
    for (let n = 1; n <= more; n++)
      code = (bytes[i + n] ?? 0) >> 6 === 2 ? (code << 6) | ((bytes[i + n] ?? 0) & 63) : -1;
    const isShortest = more === 0 ? first < 0x80 : code >= (more === 1 ? 0x80 : more === 2 ? 0x800 : 0x10000);
    // Surrogates are no characters, and the private ones from U+F700 on have a meaning in the model.
    const isText = isShortest && code < 0x110000 && code >> 11 !== 27 && !(code >= RAW && code < 0xf900);
    if (codes.push(isText ? code : RAW + first) === 4096) out += String.fromCodePoint(...codes.splice(0));
    if (isText) i += more;
  }
  return out + String.fromCodePoint(...codes);
}
