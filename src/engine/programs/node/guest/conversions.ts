/** Pure work that would be slow inside the interpreter. Bytes go in as numbers between commas, and come out as JSON. */
import { fromUtf8, utf8 } from '../../../../model/text/utf8.ts';
import { base64Bytes, encodeBase64, utf8Length } from '../../../api/base64.ts';
import { bytesToHex, HASHES, hexToBytes, hmac } from '../../utilities/hashes.ts';
import { compile } from './compile.ts';
import { jsonProblem } from './json-problem.ts';
import { PACKAGES, packageFor } from './packages.ts';

const listOf = (bytes: Uint8Array | readonly number[]): string => `[${bytes.join()}]`;

export const CONVERSIONS: Record<string, (...args: string[]) => string> = {
  bytesOf: (text) => listOf(utf8(text)),
  textOf: (bytes) => fromUtf8(Uint8Array.from(bytes === '' ? [] : bytes.split(','), Number)),
  byteLength: (text) => String(utf8Length(text)),
  /** The bytes of a text from `start` up to `end`, as a text. */
  sliceBytes: (text, start, end) => fromUtf8(utf8(text).subarray(Number(start), Number(end))),
  toBase64: (text) => encodeBase64(text),
  fromBase64: (signs) => listOf(base64Bytes(signs.replace(/=.*/s, '').replaceAll('-', '+').replaceAll('_', '/'))),
  hexToBase64: (hex) => encodeBase64(fromUtf8(hexToBytes(hex))),
  jsonProblem,
  /** In hexadecimal. With a key it is an HMAC. It is empty if there is no such algorithm. */
  digest(algorithm, text, key?: string) {
    const hash = Object.hasOwn(HASHES, algorithm) ? HASHES[algorithm] : undefined;
    if (hash === undefined) return '';
    return bytesToHex(key === undefined ? hash(utf8(text)) : hmac(hash, utf8(key), utf8(text)));
  },
  compile: (source, kind) => JSON.stringify(compile(source, kind === 'module' ? 'module' : 'commonjs')),
  packageFor: (name, version) => JSON.stringify(packageFor(name, version) ?? null),
  /** The packages that may bring this one along. */
  bringersOf: (name) => JSON.stringify(PACKAGES.filter((one) => one.brings?.includes(name)).map((one) => one.name)),
};
