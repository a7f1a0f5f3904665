/** A memory as text: the pages that differ from a base, each combined with the base's by exclusive or, and deflated. */
import { deflateSync, inflateSync } from 'fflate/browser';
import { base64Bytes, base64OfBytes } from '../../../api/base64.ts';
import type { MemoryImage } from '../../../os/javascript/interpreter.ts';

const PAGE_WORDS = 256;

export interface Pages {
  readonly statics: string;
  readonly heap: string;
}

export const pagesOf = (image: MemoryImage, base: MemoryImage): Pages => ({
  statics: differenceOf(wordsOf(image.statics), wordsOf(base.statics)),
  heap: differenceOf(wordsOf(image.heap), wordsOf(base.heap)),
});

export const imageOf = (pages: Pages, base: MemoryImage): MemoryImage => ({
  statics: withDifference(wordsOf(base.statics), pages.statics),
  heap: withDifference(wordsOf(base.heap), pages.heap),
});

const wordsOf = ({ buffer, byteOffset, length }: Uint8Array): Int32Array =>
  new Int32Array(buffer, byteOffset, length / 4);

/** The length, and then for each page that differs its position and its words. */
function differenceOf(words: Int32Array, base: Int32Array): string {
  const difference = new Int32Array(1 + Math.ceil(words.length / PAGE_WORDS) * (PAGE_WORDS + 1));
  difference[0] = words.length;
  let length = 1;
  for (let start = 0; start < words.length; start += PAGE_WORDS) {
    let changed = 0;
    for (let offset = 0; offset < PAGE_WORDS; offset++) {
      const at = start + offset;
      const word = at < words.length ? (words[at] as number) ^ (at < base.length ? (base[at] as number) : 0) : 0;
      difference[length + 1 + offset] = word;
      changed |= word;
    }
    if (changed === 0) continue;
    difference[length] = start;
    length += PAGE_WORDS + 1;
  }
  return base64OfBytes(deflateSync(new Uint8Array(difference.buffer, 0, 4 * length), { level: 1 }));
}

function withDifference(base: Int32Array, text: string): Uint8Array {
  const difference = wordsOf(inflateSync(Uint8Array.from(base64Bytes(text))));
  const words = new Int32Array(difference[0] as number);
  words.set(base.subarray(0, words.length));
  for (let at = 1; at < difference.length; at += PAGE_WORDS + 1) {
    const page = words.subarray(difference[at], (difference[at] as number) + PAGE_WORDS);
    for (let offset = 0; offset < page.length; offset++)
      (page[offset] as number) ^= difference[at + 1 + offset] as number;
  }
  return new Uint8Array(words.buffer);
}
