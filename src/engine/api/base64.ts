import { ALPHABET, base64Bytes, decodeBase64 } from '../../model/text/base64.ts';
import { fromUtf8, isRawByte, utf8 } from '../../model/text/utf8.ts';

export { base64Bytes, decodeBase64, fromUtf8, utf8 };

/** The text's UTF-8 bytes in base64, as Secrets hold them. */
export const encodeBase64 = (text: string): string => base64OfBytes(utf8(text));

export function base64OfBytes(bytes: Uint8Array): string {
  const signs = new Uint8Array(Math.ceil((bytes.length * 4) / 3));
  for (let index = 0; index < signs.length; index++) {
    // Each sign stands for six bits, which lie within two bytes.
    const bit = 6 * index;
    const pair = ((bytes[bit >> 3] ?? 0) << 8) | (bytes[(bit >> 3) + 1] ?? 0);
    signs[index] = ALPHABET.charCodeAt((pair >> (10 - (bit & 7))) & 63);
  }
  return fromUtf8(signs).padEnd(4 * Math.ceil(bytes.length / 3), '=');
}

/** How many bytes base64 text stands for. */
export function base64Length(text: string): number {
  const padding = text.endsWith('==') ? 2 : text.endsWith('=') ? 1 : 0;
  return Math.floor((text.length * 3) / 4) - padding;
}

/** How many bytes a text has in UTF-8. */
export function utf8Length(text: string): number {
  let length = 0;
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index);
    if (code < 0x80 || isRawByte(code)) length += 1;
    else if (code < 0x800) length += 2;
    else if (code >= 0xd800 && code < 0xdc00) {
      length += 4;
      index++;
    } else length += 3;
  }
  return length;
}
