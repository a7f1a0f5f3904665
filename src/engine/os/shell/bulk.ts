import { utf8Length } from '../../api/base64.ts';

/**
 * Files that are made to fill a disk or the memory hold nothing that anybody reads. One private character stands for a
 * whole GiB, MiB or KiB of them, so that they go through pipes, variables and copies like any text and cost nothing.
 */
const BLOCKS: readonly (readonly [mark: string, bytes: number])[] = [
  ['\uf8f2', 1024 ** 3],
  ['\uf8f1', 1024 ** 2],
  ['\uf8f0', 1024],
  ['\0', 1],
];
const MARKS = /[\uf8f0-\uf8f2]/g;
const BYTES_OF = new Map(BLOCKS);

/** More than any machine here has: what an endless device gives. */
export const ENDLESS_BYTES = 1024 ** 4;

/** Content that stands for this many zero bytes. */
export function bulk(bytes: number): string {
  let left = Math.max(0, Math.min(bytes, ENDLESS_BYTES));
  return BLOCKS.map(([mark, size]) => {
    const count = Math.floor(left / size);
    left -= count * size;
    return mark.repeat(count);
  }).join('');
}

/** The bytes that a text stands for. */
export function sizeOf(text: string): number {
  let bytes = utf8Length(text);
  for (const mark of text.match(MARKS) ?? []) bytes += (BYTES_OF.get(mark) as number) - utf8Length(mark);
  return bytes;
}

/** Whether a part of a text has only a size, and no content. */
export const hasBulk = (text: string): boolean => text.search(MARKS) >= 0;

/** The first so many bytes. */
export function firstBytes(text: string, bytes: number): string {
  const plain = text.search(MARKS);
  if (plain < 0 || bytes <= plain) return text.slice(0, bytes);
  return text.slice(0, plain) + bulk(Math.min(bytes, sizeOf(text)) - plain);
}

/** What can be seen of a text. */
export const withoutBulk = (text: string): string => text.replace(MARKS, '').replaceAll('\0', '');
