import { Gunzip, gzipSync } from 'fflate/browser';
import { bytesOf, textOf } from './encoding.ts';
import { fail, HelmError } from './failure.ts';

/** Files by their paths. */
export type Files = ReadonlyMap<string, string>;

/** Helm allows 100 MiB, which a page should not have to hold. */
export const MAX_UNPACKED = 32 * 1024 * 1024;
const BLOCK = 512;
/** Deflate packs at most about a thousand bytes into one. */
const PIECE = 4096;

/** What may still be unpacked, for an archive and all archives in it. */
export interface Allowance {
  bytes: number;
}

export const isGzip = (text: string): boolean => text.startsWith('\x1f\uf78b');

/** Without a time, so that the same content always gives the same bytes. */
export const gzip = (bytes: Uint8Array): Uint8Array => gzipSync(bytes, { mtime: 0, level: 4 });

export function gunzip(packed: Uint8Array, allowance: Allowance = { bytes: MAX_UNPACKED }): Uint8Array {
  const pieces: Uint8Array[] = [];
  const stream = new Gunzip((piece) => {
    allowance.bytes -= piece.length;
    if (allowance.bytes < 0) fail(`decompressed chart is larger than the maximum size ${MAX_UNPACKED}`);
    pieces.push(piece);
  });
  try {
    for (let at = 0; at < packed.length; at += PIECE)
      stream.push(packed.subarray(at, at + PIECE), at + PIECE >= packed.length);
  } catch (error) {
    throw error instanceof HelmError ? error : new HelmError(`gzip: ${(error as Error).message}`);
  }
  return joined(pieces);
}

function joined(pieces: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(pieces.reduce((sum, piece) => sum + piece.length, 0));
  let at = 0;
  for (const piece of pieces) {
    whole.set(piece, at);
    at += piece.length;
  }
  return whole;
}

/** The regular files of a tar archive, under the names that it gives them. Links are only reported. */
export function untar(bytes: Uint8Array, onLink: (name: string) => void = () => {}): Files {
  const files = new Map<string, string>();
  let longName: string | undefined;
  for (let at = 0; at < bytes.length && bytes[at] !== 0; ) {
    const field = (from: number, length: number): string =>
      textOf(bytes.subarray(at + from, at + from + length)).split('\0')[0] as string;
    const size = Number.parseInt(field(124, 12), 8);
    const type = field(156, 1);
    if (!(size >= 0)) fail('archive/tar: invalid tar header');
    if (at + BLOCK + size > bytes.length) fail('unexpected EOF');
    const content = textOf(bytes.subarray(at + BLOCK, at + BLOCK + size));
    const prefix = field(257, 6) === 'ustar' ? field(345, 155) : '';
    const name = longName ?? (prefix && `${prefix}/`) + field(0, 100);
    if (type === '0' || type === '') files.set(name, content);
    else if (type === '1' || type === '2') onLink(name);
    // A link's long target may stand between its long name and the link itself.
    if (type !== 'K')
      longName =
        type === 'L' ? content.split('\0')[0] : type === 'x' ? /^\d+ path=(.*)$/m.exec(content)?.[1] : undefined;
    at += BLOCK + Math.ceil(size / BLOCK) * BLOCK;
  }
  return files;
}

function entry(name: string, content: Uint8Array, type = '0'): Uint8Array[] {
  const header = new Uint8Array(BLOCK);
  const path = bytesOf(name);
  const octal = (value: number, digits: number): string => `${value.toString(8).padStart(digits, '0')}\0`;
  header.set(path.subarray(0, 100));
  const numbers = octal(0o644, 7) + octal(0, 7) + octal(0, 7) + octal(content.length, 11) + octal(0, 11);
  header.set(bytesOf(`${numbers}        ${type}`), 100);
  header.set(bytesOf('ustar  '), 257);
  header.set(
    bytesOf(
      octal(
        header.reduce((sum, byte) => sum + byte),
        6,
      ),
    ),
    148,
  );
  const long = path.length > 100 ? entry('././@LongLink', bytesOf(`${name}\0`), 'L') : [];
  return [...long, header, content, new Uint8Array(-content.length & (BLOCK - 1))];
}

/** A real `.tgz` with the files in one folder. */
export function pack(folder: string, files: Files): string {
  const entries = [...files].flatMap(([path, text]) => entry(`${folder}/${path}`, bytesOf(text)));
  return textOf(gzip(joined([...entries, new Uint8Array(2 * BLOCK)])));
}
