/** The port of Buffer, whose loops over single bytes are left to the engine. */
import { Buffer } from 'node:buffer';
import { wrongType } from '../core/errors.ts';
import { convert } from '../core/host.ts';

export { Buffer };

/** The numbers of a chunk take eight bytes each while they are parsed. */
const CHUNK = 32_768;

/** The model keeps a byte that is not valid UTF-8 as one of these characters. */
const RAW_BYTES = /[\uf780-\uf7ff]/g;

export const byteLength = (text: string): number => Number(convert('byteLength', text));

export function bytesOf(text: string): Buffer {
  const bytes = Buffer.allocUnsafe(byteLength(text));
  for (let start = 0, filled = 0; start < text.length; ) {
    const end = start + CHUNK + ((text.codePointAt(start + CHUNK - 1) ?? 0) > 0xffff ? 1 : 0);
    const numbers: number[] = JSON.parse(convert('bytesOf', text.slice(start, end)));
    bytes.set(numbers, filled);
    filled += numbers.length;
    start = end;
  }
  return bytes;
}

/** Any bytes as a text of the model, without loss. */
export function textOf(bytes: Uint8Array): string {
  let text = '';
  for (let start = 0; start < bytes.length; ) {
    let end = start + CHUNK;
    while ((bytes[end] ?? 0) >> 6 === 2 && end < start + CHUNK + 3) end++;
    text += convert('textOf', (bytes.length <= CHUNK ? bytes : bytes.subarray(start, end)).join());
    start = end;
  }
  return text;
}

/** What a text of the model reads as in UTF-8. */
export const readable = (text: string): string => text.replace(RAW_BYTES, '\ufffd');

export const isUtf8 = (encoding: unknown): boolean => !encoding || /^utf-?8$/i.test(String(encoding));

/** What an app writes to a file or a connection, as a text of the model. */
export function written(data: unknown, encoding?: unknown, name = 'chunk'): string {
  if (typeof data === 'string') return isUtf8(encoding) ? data : textOf(Buffer.from(data, encoding as BufferEncoding));
  if (ArrayBuffer.isView(data)) return textOf(new Uint8Array(data.buffer, data.byteOffset, data.byteLength));
  const kinds = name === 'chunk' ? 'Buffer or Uint8Array' : 'Buffer, TypedArray, or DataView';
  throw wrongType(name, `of type string or an instance of ${kinds}`, data);
}

const port = {
  from: Buffer.from as (...args: unknown[]) => Buffer,
  byteLength: Buffer.byteLength,
  isEncoding: Buffer.isEncoding,
  decode: Buffer.prototype.toString,
};

Buffer.from = ((value: unknown, encoding?: unknown, length?: number): Buffer => {
  if (typeof value !== 'string') return port.from(value, encoding, length);
  if (typeof encoding !== 'string' || isUtf8(encoding)) return bytesOf(value);
  return /^base64/.test(encoding) ? port.from(JSON.parse(convert('fromBase64', value))) : port.from(value, encoding);
}) as typeof Buffer.from;

Buffer.byteLength = (value, encoding): number =>
  typeof value === 'string' && isUtf8(encoding) ? byteLength(value) : port.byteLength(value, encoding);

Buffer.isEncoding = (name): name is BufferEncoding => name === 'base64url' || port.isEncoding(name);

Buffer.prototype.toString = function (this: Buffer, encoding?: BufferEncoding, start?: number, end?: number): string {
  if (!isUtf8(encoding) && !encoding?.startsWith('base64')) return port.decode.call(this, encoding, start, end);
  const text = textOf(start === undefined && end === undefined ? this : this.subarray(start, end));
  return isUtf8(encoding) ? readable(text) : base64Of(text, encoding === 'base64url');
};

export function base64Of(text: string, isForUrl: boolean): string {
  const signs = convert('toBase64', text);
  return isForUrl ? signs.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '') : signs;
}

Reflect.set(globalThis, 'Buffer', Buffer);
