/** `file`, for the kinds of data that come out of a cluster. The words were compared with those of version 5.44. */
import { utf8 } from '../../../model/text/utf8.ts';
import { parseJson } from '../../api/json.ts';
import { NotModelled } from '../../os/shell/assumptions.ts';
import { hasBulk } from '../../os/shell/bulk.ts';
import { Failure } from '../../os/shell/failure.ts';
import { exists, isDirectory, linkOf, NO_SUCH_FILE, print, read } from '../../os/shell/tools/io.ts';
import type { Io } from '../../os/shell/world.ts';

const LONG_LINE = 300;

const BY_BEGINNING = Object.entries({
  '\x1f': 'gzip compressed data',
  '\x7fELF': 'ELF 64-bit LSB executable',
  '-----BEGIN CERTIFICATE-----': 'PEM certificate',
  '-----BEGIN CERTIFICATE REQUEST-----': 'PEM certificate request',
  '-----BEGIN RSA PRIVATE KEY-----': 'PEM RSA private key',
});

export function file([, ...words]: readonly string[], io: Io): number {
  const isOption = (word: string): boolean => /^-./.test(word);
  const other = words.find((word) => isOption(word) && !/^(-b|--brief)$/.test(word));
  if (other) throw new NotModelled(`the option ${other}`);
  const paths = words.filter((word) => !isOption(word));
  if (paths.length === 0) throw new Failure('usage: file [-b] FILE ...');
  const titles = paths.map((path) => `${path === '-' ? '/dev/stdin' : path}: `);
  const width = Math.max(...titles.map(({ length }) => length));
  return print(
    io,
    paths.map((path, i) => (words.some(isOption) ? '' : titles[i]?.padEnd(width)) + kindAt(io, path)),
  );
}

function kindAt(io: Io, path: string): string {
  if (path === '-') return kindOf(read(io));
  const link = linkOf(io, path);
  if (link !== undefined) return `symbolic link to ${link}`;
  if (isDirectory(io, path)) return 'directory';
  return exists(io, path) ? kindOf(read(io, path)) : `cannot open \`${path}' (${NO_SUCH_FILE})`;
}

function kindOf(text: string): string {
  if (text.length < 2) return text === '' ? 'empty' : 'very short file (no magic)';
  const known = BY_BEGINNING.find(
    ([start]) => text.startsWith(start) && (start !== '\x1f' || utf8(text.slice(0, 2))[1] === 0x8b),
  );
  if (known) return known[1];
  // Bytes that are not UTF-8 are kept as characters for private use.
  if (hasBulk(text) || /[^\P{Cc}\s]|\p{Co}/u.test(text.replaceAll('\x1b', ''))) return 'data';
  if (/^\s*[[{]/.test(text) && 'value' in parseJson(text)) return 'JSON text data';
  const encoding = /^\p{ASCII}*$/u.test(text) ? 'ASCII text' : 'Unicode text, UTF-8 text';
  const shell = /^#! ?\/(?:usr\/)?bin\/(?:env )?(ba)?sh\b/.exec(text);
  const longest = text.split('\n').reduce((most, { length }) => Math.max(most, length), 0);
  return [
    /<(!doctype html|html|head|title)\b/i.test(text.slice(0, 4096)) && 'HTML document',
    shell ? `${shell[1] ? 'Bourne-Again' : 'POSIX'} shell script, ${encoding} executable` : encoding,
    longest > LONG_LINE && `with very long lines (${longest})`,
    text.includes('\r\n') ? 'with CRLF line terminators' : !text.includes('\n') && 'with no line terminators',
  ]
    .filter(Boolean)
    .join(', ');
}
