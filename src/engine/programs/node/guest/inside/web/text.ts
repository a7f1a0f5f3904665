/** TextEncoder, TextDecoder, atob and btoa, and what stands for the package iconv-lite. */
import { lacks } from '../core/output.ts';
import { Buffer, bytesOf } from '../modules/buffer.ts';
import { DOMException } from './events.ts';

const CHARSETS: Readonly<Record<string, BufferEncoding>> = {
  utf8: 'utf8',
  utf16le: 'utf16le',
  latin1: 'latin1',
  iso88591: 'latin1',
  ascii: 'latin1',
  usascii: 'latin1',
};

const encodingOf = (charset: string): BufferEncoding =>
  CHARSETS[charset.toLowerCase().replace(/[-_]/g, '')] ?? lacks(`TextDecoder(${charset})`);

export class TextEncoder {
  readonly encoding = 'utf-8';

  encode(text = ''): Uint8Array {
    return new Uint8Array(bytesOf(String(text)).buffer);
  }
}

export class TextDecoder {
  readonly encoding: string;
  #held: Buffer = Buffer.alloc(0);

  constructor(encoding = 'utf-8') {
    encodingOf(encoding);
    this.encoding = encoding.toLowerCase();
  }

  decode(data: ArrayBuffer | ArrayBufferView = new ArrayBuffer(0), options?: { stream?: boolean }): string {
    const given = ArrayBuffer.isView(data)
      ? Buffer.from(data.buffer, data.byteOffset, data.byteLength)
      : Buffer.from(data);
    const bytes = this.#held.length > 0 ? Buffer.concat([this.#held, given]) : given;
    const encoding = encodingOf(this.encoding);
    const end = options?.stream && encoding === 'utf8' ? completeLength(bytes) : bytes.length;
    this.#held = Buffer.from(bytes.subarray(end));
    return bytes.toString(encoding, 0, end).replace(/^\uFEFF/, '');
  }
}

/** Leaves out a character of which only the first bytes have come. */
function completeLength(bytes: Buffer): number {
  const start = bytes.findLastIndex((byte) => byte >> 6 !== 2);
  const needed = Math.clz32(~((bytes[start] ?? 0) << 24));
  return start + needed > bytes.length ? start : bytes.length;
}

/** The tables of iconv-lite are larger than the rest of Express, which uses this much of it. */
export const charsets = {
  encodingExists: (charset: string): boolean => encodingOf(charset) !== undefined,
  decode: (bytes: Buffer, charset: string): string => new TextDecoder(charset).decode(bytes),
  getDecoder(charset: string): object {
    const decoder = new TextDecoder(charset);
    return { write: (bytes: Buffer) => decoder.decode(bytes, { stream: true }), end: () => decoder.decode() };
  },
};

function btoa(text: unknown): string {
  if (/[\u0100-\uffff]/.test(String(text))) throw new DOMException('Invalid character', 'InvalidCharacterError');
  return Buffer.from(String(text), 'latin1').toString('base64');
}

function atob(signs: unknown): string {
  if (/[^A-Za-z\d+/=\s]/.test(String(signs))) throw new DOMException('Invalid character', 'InvalidCharacterError');
  return Buffer.from(String(signs), 'base64').toString('latin1');
}

Object.assign(globalThis, { TextEncoder, TextDecoder, atob, btoa });
