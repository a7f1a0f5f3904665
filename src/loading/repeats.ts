/**
 * A text in which each long passage that has occurred before is replaced by a reference to it. Unlike gzip, a reference
 * reaches any distance, and the result is still text, which a classic script can hold and a server can compress.
 * scripts/build/without-repeats.ts makes it.
 */

/** A reference is `~distance,length~`, in bytes of UTF-8 and in base 36. The sign itself is written twice. */
export const MARK = '~';
export const RADIX = 36;

/** `before` is a text that the references may also reach, as if it stood in front. */
export function withRepeats(short: string, before = ''): string {
  const encoder = new TextEncoder();
  const pieces = short.split(MARK);
  const start = encoder.encode(before);
  let bytes = start;
  let end = start.length;
  const makeRoom = (length: number): void => {
    if (end + length <= bytes.length) return;
    const larger = new Uint8Array(2 * (end + length));
    larger.set(bytes);
    bytes = larger;
  };
  for (const [index, piece] of pieces.entries()) {
    if (index % 2 === 0 || piece === '') {
      const text = index % 2 === 0 ? piece : MARK;
      makeRoom(3 * text.length);
      end += encoder.encodeInto(text, bytes.subarray(end)).written;
      continue;
    }
    const [distance = 0, length = 0] = piece.split(',').map((digits) => Number.parseInt(digits, RADIX));
    makeRoom(length);
    bytes.copyWithin(end, end - distance, end - distance + length);
    end += length;
  }
  return new TextDecoder().decode(bytes.subarray(start.length, end));
}
