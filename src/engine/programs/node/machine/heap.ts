/** The interpreter's heap, as chunks of dlmalloc. A chunk has a word for its predecessor, its size, and then its data. */
import { type Interpreter, Stop } from '../../../os/javascript/interpreter.ts';
import type { Pointer } from '../../../os/javascript/quickjs.ts';
import { ALLOCATOR, CONTEXT, RUNTIME } from './layout.ts';
import { LIMITS, TOO_MUCH } from './limits.ts';

const MOST_BYTES = LIMITS.memoryMiB * 2 ** 20;

/** From this size on, a free chunk is a node of a tree and has six links. A smaller one has two. */
const TREE_BYTES = 256;

/** Clearing memory has no loop that would burn fuel. */
const BYTES_PER_STEP = 64;

/**
 * Replaces the runtime's allocator with one that clears what it hands out, so that free memory never matters. It also
 * counts real sizes. In this build QuickJS counts eight bytes for each block, and would not collect large garbage.
 */
export function takeOverAllocation({ quickJS, words, runtime }: Interpreter): void {
  const at = runtime / 4;
  const { table } = quickJS;
  const reallocate = table[words[at + RUNTIME.realloc] as number] as (...values: number[]) => Pointer;
  const sizeOf = (block: Pointer): number => (words[(block >> 2) - 1] as number) & ~7;
  const count = (bytes: number): void => {
    (words[at + RUNTIME.allocatedBytes] as number) += bytes;
  };
  const handOut = (block: Pointer, keptBytes: number): Pointer => {
    if (block === 0) throw new Stop(TOO_MUCH);
    const size = sizeOf(block);
    const end = (block + size - 4) >> 2;
    const start = (block >> 2) + (keptBytes && (keptBytes >> 2) - 1);
    if (end - start < 32) for (let index = start; index < end; index++) words[index] = 0;
    else {
      words.fill(0, start, end);
      quickJS.burn(((4 * (end - start)) / BYTES_PER_STEP) | 0);
    }
    count(size - keptBytes);
    return block;
  };
  const checkRoom = (bytes: number): void => {
    const wanted = (words[at + RUNTIME.allocatedBytes] as number) + bytes;
    if (wanted > MOST_BYTES) throw new Stop(TOO_MUCH);
    // QuickJS waits for half as much again as was left after its last collection, which may be beyond the limit.
    if ((words[at + RUNTIME.collectAtBytes] as number) > MOST_BYTES)
      words[at + RUNTIME.collectAtBytes] = wanted + ((MOST_BYTES - wanted) >> 1);
  };
  const allocate = (_state: Pointer, bytes: number): Pointer => {
    checkRoom(bytes >>> 0);
    return handOut(quickJS.malloc(bytes), 0);
  };
  const free = (_state: Pointer, block: Pointer): 0 => {
    if (block !== 0) count(-sizeOf(block));
    quickJS.free(block);
    return 0;
  };
  const resize = (state: Pointer, block: Pointer, bytes: number): Pointer => {
    if (bytes === 0) return free(state, block);
    if (block === 0) return allocate(state, bytes);
    const keptBytes = sizeOf(block);
    checkRoom((bytes >>> 0) - keptBytes);
    return handOut(reallocate(state, block, bytes), keptBytes);
  };
  words[at + RUNTIME.malloc] = table.push(allocate) - 1;
  words[at + RUNTIME.free] = table.push(free) - 1;
  words[at + RUNTIME.realloc] = table.push(resize) - 1;
  words[at + RUNTIME.allocatedBytes] = usedEnd(words) - (words[ALLOCATOR.firstChunk] as number);
}

export const allocatedBytes = ({ words, runtime }: Interpreter): number =>
  words[runtime / 4 + RUNTIME.allocatedBytes] as number;

/** Nothing after the header of the last chunk, which is always free, is in use. */
export const usedEnd = (words: Int32Array): Pointer => (words[ALLOCATOR.topChunk] as number) + 8;

/** QuickJS collects when it makes an object, if more than a certain amount is allocated. */
export function collectGarbage({ quickJS, words, runtime, context }: Interpreter): void {
  quickJS.refuel(2 ** 30);
  words[runtime / 4 + RUNTIME.collectAtBytes] = 0;
  quickJS.QTS_FreeValuePointer(context, quickJS.QTS_NewObject(context));
  words[context / 4 + CONTEXT.interruptCounter] = 0;
}

/** Visits every chunk but the last, with the index of its first word of data and its size in words. */
export function forEachChunk(words: Int32Array, visit: (data: number, size: number, isInUse: boolean) => void): void {
  const top = (words[ALLOCATOR.topChunk] as number) >> 2;
  for (let chunk = (words[ALLOCATOR.firstChunk] as number) >> 2; chunk < top; ) {
    const size = ((words[chunk + 1] as number) & ~7) >> 2;
    visit(chunk + 2, size, ((words[chunk + 1] as number) & 2) !== 0);
    chunk += size;
  }
}

/** Leaves only the allocator's own links in free chunks, so that they take no room in a snapshot. */
export function clearFreeChunks(words: Int32Array): void {
  const spare = ((words[ALLOCATOR.spareChunk] as number) >> 2) + 2;
  forEachChunk(words, (data, size, isInUse) => {
    if (isInUse) return;
    const links = data === spare ? 0 : 4 * size < TREE_BYTES ? 2 : 6;
    words.fill(0, data + links, data + size - 2);
  });
}
