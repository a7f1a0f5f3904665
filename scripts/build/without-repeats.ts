import { MARK, RADIX } from '../../src/loading/repeats.ts';

/** In bytes. Shorter passages stay, because gzip does better with those. */
const SHORTEST = 32;
/** How many earlier places with the same hash are compared. */
const TRIES = 24;
const HASH_BASE = 0x01000193;

/** The opposite of `withRepeats` in src/loading/repeats.ts. */
export function withoutRepeats(text: string, before = ''): string {
  const bytes = Buffer.from(before + text);
  const start = Buffer.byteLength(before);
  const earlier = earlierPlaces(bytes, SHORTEST);
  const isInsideCharacter = (at: number): boolean => ((bytes[at] ?? 0) & 0xc0) === 0x80;
  const plain = (from: number, to: number): string => bytes.toString('utf8', from, to).replaceAll(MARK, MARK + MARK);
  const pieces: string[] = [];
  let written = start;
  for (let at = start; at < bytes.length; at++) {
    if (isInsideCharacter(at)) continue;
    let distance = 0;
    let length = 0;
    for (let from = earlier[at] as number, tries = TRIES; from >= 0 && tries-- > 0; from = earlier[from] as number) {
      let same = 0;
      while (from + same < at && bytes[from + same] === bytes[at + same]) same++;
      if (same <= length) continue;
      distance = at - from;
      length = same;
    }
    while (isInsideCharacter(at + length)) length--;
    if (length < SHORTEST) continue;
    pieces.push(plain(written, at), `${MARK}${distance.toString(RADIX)},${length.toString(RADIX)}${MARK}`);
    written = at + length;
    at = written - 1;
  }
  return pieces.join('') + plain(written, bytes.length);
}

/** For each place, the last one before it whose next `width` bytes have the same rolling hash, or -1. */
function earlierPlaces(bytes: Uint8Array, width: number): Int32Array {
  const bits = Math.max(8, Math.ceil(Math.log2(bytes.length + 1)));
  const latest = new Int32Array(2 ** bits).fill(-1);
  const earlier = new Int32Array(bytes.length).fill(-1);
  let weightOfOldest = 1;
  for (let i = 0; i < width; i++) weightOfOldest = Math.imul(weightOfOldest, HASH_BASE);
  let hash = 0;
  for (let end = 0; end < bytes.length; end++) {
    const leaving = end < width ? 0 : Math.imul(bytes[end - width] as number, weightOfOldest);
    hash = (Math.imul(hash, HASH_BASE) + (bytes[end] as number) - leaving) | 0;
    if (end < width - 1) continue;
    const slot = Math.imul(hash, 0x9e3779b1) >>> (32 - bits);
    earlier[end - width + 1] = latest[slot] as number;
    latest[slot] = end - width + 1;
  }
  return earlier;
}
