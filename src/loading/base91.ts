/** Bytes as printable text, with 13 bits in two characters. That is 8 % shorter than base64. */

/** Printable ASCII, without what could end a script element or be taken for markup. */
const DIGITS = Array.from({ length: 94 }, (_, i) => 33 + i).filter(
  (code) => !'<>&'.includes(String.fromCharCode(code)),
);
const BASE = DIGITS.length;
const BITS = 13;

/** A last byte of 1 marks the end, because the bits that fill the last pair may amount to a byte. */
export function toBase91(bytes: Uint8Array): string {
  const text = new Uint8Array(2 * Math.ceil(((bytes.length + 1) * 8) / BITS));
  let held = 0;
  let count = 0;
  for (let read = 0, written = 0; written < text.length; written += 2) {
    for (; count < BITS; count += 8, read++) held |= (bytes[read] ?? Number(read === bytes.length)) << count;
    const value = held & (2 ** BITS - 1);
    text[written] = DIGITS[value % BASE] as number;
    text[written + 1] = DIGITS[Math.floor(value / BASE)] as number;
    held >>= BITS;
    count -= BITS;
  }
  return new TextDecoder().decode(text);
}

export function fromBase91(text: string): Uint8Array<ArrayBuffer> {
  const values = new Uint8Array(128);
  for (const [value, code] of DIGITS.entries()) values[code] = value;
  const digitAt = (place: number): number => values[text.charCodeAt(place)] as number;
  const bytes = new Uint8Array(Math.floor((text.length * BITS) / 16));
  let held = 0;
  let count = 0;
  for (let read = 0, written = 0; read < text.length; read += 2) {
    held |= (digitAt(read) + BASE * digitAt(read + 1)) << count;
    for (count += BITS; count >= 8; count -= 8, held >>= 8) bytes[written++] = held;
  }
  return bytes.subarray(0, bytes.lastIndexOf(1));
}
