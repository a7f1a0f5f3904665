/** Strings pass in and out as QuickJS stores them, because its C interface ends them at a NUL and changes lone surrogates. */
import type { Interpreter } from '../../../os/javascript/interpreter.ts';
import type { Pointer } from '../../../os/javascript/quickjs.ts';
import { ROPE, RUNTIME, STRING, TAG } from './layout.ts';

/** So many arguments fit on any stack. */
const CHUNK = 4096;

/** A value that the C interface can take. `data` is not counted as a further reference. */
export function newValue(interpreter: Interpreter, data: number, tag: number): Pointer {
  const value = interpreter.allocate(8);
  interpreter.words[value / 4] = data;
  interpreter.words[value / 4 + 1] = tag;
  return value;
}

export function newString(interpreter: Interpreter, text: string): Pointer {
  const { quickJS, words, bytes, runtime } = interpreter;
  const { length } = text;
  const isWide = /[\u0100-\uffff]/.test(text);
  const allocate = quickJS.table[words[runtime / 4 + RUNTIME.malloc] as number] as (...values: number[]) => Pointer;
  const string = allocate(0, 4 * STRING.characters + (isWide ? 2 * length : length + 1));
  words[string / 4] = 1;
  words[string / 4 + STRING.length] = length | (isWide ? 1 << 31 : 0);
  const characters = charactersOf(bytes, string, length, isWide);
  for (let index = 0; index < length; index++) characters[index] = text.charCodeAt(index);
  return newValue(interpreter, string, TAG.string);
}

/** The length of a string, without reading it. Any other value has none. */
export function lengthOf({ words }: Interpreter, value: Pointer): number {
  const tag = words[value / 4 + 1];
  if (tag !== TAG.string && tag !== TAG.rope) return 0;
  return (words[(words[value / 4] as number) / 4 + STRING.length] as number) & 0x7fffffff;
}

/** A string, or `undefined` for any other value. */
export function readString(interpreter: Interpreter, value: Pointer): string | undefined {
  const { words } = interpreter;
  const string = words[value / 4] as number;
  const tag = words[value / 4 + 1];
  if (tag === TAG.rope)
    return `${readString(interpreter, string + 4 * ROPE.left)}${readString(interpreter, string + 4 * ROPE.right)}`;
  return tag === TAG.string ? textAt(interpreter, string) : undefined;
}

/** `string` points at the string itself, and not at a value. */
export function textAt({ words, bytes }: Interpreter, string: Pointer): string {
  const length = words[string / 4 + STRING.length] as number;
  const characters = charactersOf(bytes, string, length & 0x7fffffff, length < 0);
  let text = '';
  for (let start = 0; start < characters.length; start += CHUNK)
    text += Reflect.apply(String.fromCharCode, null, characters.subarray(start, start + CHUNK));
  return text;
}

export const isTrue = ({ words }: Interpreter, value: Pointer): boolean =>
  words[value / 4 + 1] === TAG.boolean && words[value / 4] !== 0;

function charactersOf(
  { buffer }: Uint8Array,
  string: Pointer,
  length: number,
  isWide: boolean,
): Uint8Array | Uint16Array {
  const start = string + 4 * STRING.characters;
  return isWide ? new Uint16Array(buffer, start, length) : new Uint8Array(buffer, start, length);
}
