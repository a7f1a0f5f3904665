/**
 * A hash of all that a process can still reach. It leaves out where things are and what the allocator and the collector
 * note about them, so two heaps with the same fingerprint behave alike. The reverse need not hold: a part that this
 * does not understand is read as plain words, and may make equal states look different, which only costs time.
 */
import type { Interpreter } from '../../../os/javascript/interpreter.ts';
import type { Pointer } from '../../../os/javascript/quickjs.ts';
import { Digest } from './digest.ts';
import { forEachChunk, usedEnd } from './heap.ts';
import { ARRAY_CLASS, COLLECTED, COLLECTED_TYPE, NOT_A_VALUE, OBJECT, RUNTIME, SHAPE, STRING, TAG } from './layout.ts';
import { textAt } from './values.ts';

/** How a chunk is read. */
const KIND = { words: 0, string: 1, collected: 2, object: 3, bytecode: 4, ignored: 5 } as const;
/** Comes before a pointer in the hash, so that it differs from a number. */
const POINTER = 0x7a5c3e1d;

export interface Examined {
  readonly fingerprint: string;
  /** Those of the given texts that the process holds. */
  readonly kept: ReadonlySet<string>;
}

/** Call it right after a collection. `root` is a value that only the host holds. */
export function examine(interpreter: Interpreter, root: Pointer, texts: readonly string[]): Examined {
  return new Walk(interpreter, texts).from(root);
}

/** All positions in this class are indices of words. */
class Walk {
  private readonly interpreter: Interpreter;
  private readonly words: Int32Array;
  private readonly digest = new Digest();
  private readonly start: number;
  private readonly end: number;
  /** For each pair of words, the data of the chunk in use that it belongs to, or 0. */
  private readonly chunks: Int32Array;
  /** At the first pair of a chunk, its kind and its place in the queue. */
  private readonly kinds: Uint8Array;
  private readonly places: Int32Array;
  private readonly queue: number[] = [];
  private readonly texts: readonly string[];
  private readonly lengths: ReadonlySet<number>;
  private readonly kept = new Set<string>();

  constructor(interpreter: Interpreter, texts: readonly string[]) {
    const { words } = interpreter;
    this.texts = texts;
    this.lengths = new Set(texts.map(({ length }) => length));
    this.interpreter = interpreter;
    this.words = words;
    this.start = interpreter.heapStart >> 2;
    this.end = usedEnd(words) >> 2;
    const pairs = this.pairOf(this.end) + 1;
    this.chunks = new Int32Array(pairs);
    this.kinds = new Uint8Array(pairs);
    this.places = new Int32Array(pairs);
    forEachChunk(words, (data, size, isInUse) => {
      if (isInUse) for (let at = data; at < data + size; at += 2) this.chunks[this.pairOf(at)] = data;
    });
  }

  from(root: Pointer): Examined {
    const { runtime, context } = this.interpreter;
    this.noteKinds(runtime >> 2);
    this.addAtoms(runtime >> 2);
    this.addWord(context);
    this.addValue(root >> 2);
    // The queue grows while it is walked.
    for (const chunk of this.queue) this.addChunk(chunk);
    return { fingerprint: this.digest.text, kept: this.kept };
  }

  private noteKinds(runtime: number): void {
    const list = runtime + RUNTIME.collectedList;
    this.kinds[this.pairOf(runtime)] = KIND.ignored;
    for (let link = this.follow(list + 1); link !== list; link = this.follow(link + 1)) {
      const type = this.word(link - COLLECTED.link + COLLECTED.flags) & COLLECTED_TYPE.mask;
      this.kinds[this.pairOf(this.chunks[this.pairOf(link)] as number)] = kindOf(type);
    }
  }

  /** Shapes and bytecode name properties by their places in this table. A free place holds an odd number. */
  private addAtoms(runtime: number): void {
    const atoms = this.follow(runtime + RUNTIME.atoms);
    for (let index = 1; index < this.word(runtime + RUNTIME.atomPlaces); index++) {
      if (this.word(atoms + index) & 1) continue;
      this.digest.add(index);
      this.addString(this.follow(atoms + index));
    }
  }

  private addChunk(data: number): void {
    const kind = this.kinds[this.pairOf(data)];
    const end = data + ((this.word(data - 1) & ~7) >> 2) - 1;
    if (kind === KIND.string) this.addString(data);
    else if (kind === KIND.object) this.addObject(data);
    else if (kind === KIND.bytecode) this.addBytecode(data, end);
    else if (kind === KIND.words) this.addWords(data, end);
    else if (kind === KIND.collected) {
      this.digest.add(this.word(data + COLLECTED.flags));
      this.addWords(data + COLLECTED.words, end);
    }
  }

  private addString(string: number): void {
    const length = this.word(string + STRING.length);
    const { bytes } = this.interpreter;
    const size = length < 0 ? 2 * (length & 0x7fffffff) : length;
    const start = string + STRING.characters;
    const text = this.lengths.has(length & 0x7fffffff) ? textAt(this.interpreter, 4 * string) : undefined;
    if (text !== undefined && this.texts.includes(text)) this.kept.add(text);
    this.digest.add(length);
    for (let at = start; at < start + (size >> 2); at++) this.digest.add(this.word(at));
    for (let at = 4 * start + (size & ~3); at < 4 * start + size; at++) this.digest.add(bytes[at] as number);
  }

  /** Deleted properties, and the room after the last property or element, hold stale values. */
  private addObject(object: number): void {
    const shape = this.follow(object + OBJECT.shape);
    const values = this.follow(object + OBJECT.properties);
    const flags = this.word(object + COLLECTED.flags);
    this.digest.add(flags);
    this.addWord(this.word(shape + SHAPE.prototype));
    for (let index = 0; index < this.word(shape + SHAPE.propertyCount); index++) {
      const attributes = this.word(shape + SHAPE.properties + 2 * index) >>> 26;
      const name = this.word(shape + SHAPE.properties + 2 * index + 1);
      if (name === 0) continue;
      this.digest.add(name);
      this.digest.add(attributes);
      if (attributes & NOT_A_VALUE) this.addWords(values + 2 * index, values + 2 * index + 2);
      else this.addValue(values + 2 * index);
    }
    this.digest.add(0);
    if (flags >>> 16 !== ARRAY_CLASS) {
      this.addWords(object + OBJECT.data, object + OBJECT.data + 4);
      return;
    }
    const elements = this.follow(object + OBJECT.elements);
    const count = this.word(object + OBJECT.elementCount);
    this.digest.add(count);
    for (let index = 0; index < count; index++) this.addValue(elements + 2 * index);
  }

  /** Instructions often look like pointers, so only the constants among them are followed. */
  private addBytecode(data: number, end: number): void {
    for (let at = data + COLLECTED.words; at < end - 1; at += 2) this.addValue(at);
    this.digest.add(this.word(end - 1));
  }

  private addWords(start: number, end: number): void {
    for (let at = start; at < end; at++) {
      const tag = at + 1 < end && at % 2 === 0 ? this.word(at + 1) : 0;
      if (tag === TAG.string || tag === TAG.symbol) this.addValue(at++);
      else this.addWord(this.word(at));
    }
  }

  private addValue(at: number): void {
    const tag = this.word(at + 1);
    this.digest.add(tag);
    if (tag < TAG.first || tag > TAG.object) this.digest.add(this.word(at));
    else this.addWord(this.word(at), tag === TAG.string || tag === TAG.symbol);
  }

  /** A word that points into a chunk counts as the chunk's place in the walk, and the offset. */
  private addWord(word: number, isString = false): void {
    const at = word >> 2;
    const chunk = at >= this.start && at < this.end ? (this.chunks[this.pairOf(at)] as number) : 0;
    if (chunk === 0) {
      this.digest.add(word);
      return;
    }
    const pair = this.pairOf(chunk);
    if (this.places[pair] === 0) {
      this.places[pair] = this.queue.push(chunk);
      if (isString && this.isString(chunk, word)) this.kinds[pair] = KIND.string;
    }
    this.digest.add(POINTER);
    this.digest.add(this.places[pair] as number);
    this.digest.add(word - 4 * chunk);
  }

  /** A stale value may point at anything. A string fills its chunk, apart from what the allocator adds. */
  private isString(chunk: number, pointer: Pointer): boolean {
    const length = this.word(chunk + STRING.length);
    const size = length < 0 ? 2 * (length & 0x7fffffff) : length;
    const spare = (this.word(chunk - 1) & ~7) - 4 * STRING.characters - size;
    return pointer === 4 * chunk && this.kinds[this.pairOf(chunk)] === KIND.words && spare >= 4 && spare < 32;
  }

  private word(at: number): number {
    return this.words[at] as number;
  }

  private follow(at: number): number {
    return (this.words[at] as number) >> 2;
  }

  private pairOf(at: number): number {
    return (at - this.start) >> 1;
  }
}

function kindOf(type: number): number {
  if (type === COLLECTED_TYPE.object) return KIND.object;
  if (type === COLLECTED_TYPE.bytecode) return KIND.bytecode;
  // An object reads its own shape.
  return type === COLLECTED_TYPE.shape ? KIND.ignored : KIND.collected;
}
