import { utf8 } from '../../../../model/text/utf8.ts';
import { NotModelled } from '../assumptions.ts';
import { hasBulk } from '../bulk.ts';
import type { Io } from '../world.ts';
import { orInput, print, read } from './io.ts';
import { amountOf, readOptions } from './options.ts';

const ROW = 16;
const hex = (value: number, digits: number): string => value.toString(16).padStart(digits, '0');

/** Prints bytes in the format of `hexdump -C`. */
export function hexdump(argv: readonly string[], io: Io): number {
  const { operands, has, value } = readOptions(argv, 'n');
  const text = orInput(operands)
    .map((path) => read(io, path))
    .join('');
  if (!has('C')) throw new NotModelled('hexdump without -C');
  if (hasBulk(text)) throw new NotModelled('the content of a file this large');
  const length = value('n');
  const bytes = [...utf8(text).subarray(0, length === undefined ? undefined : amountOf(length))];
  const lines: string[] = [];
  for (let at = 0; at < bytes.length; at += ROW) {
    const row = bytes.slice(at, at + ROW);
    const isRepeated = at > 0 && !has('v') && row.join() === bytes.slice(at - ROW, at).join();
    const digits = row.map((byte, i) => `${i === ROW / 2 ? ' ' : ''}${hex(byte, 2)}`).join(' ');
    const letters = row.map((byte) => (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : '.')).join('');
    if (!isRepeated) lines.push(`${hex(at, 8)}  ${digits.padEnd(48)}  |${letters}|`);
    else if (lines.at(-1) !== '*') lines.push('*');
  }
  return print(io, bytes.length > 0 ? [...lines, hex(bytes.length, 8)] : []);
}
