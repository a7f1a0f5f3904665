import { firstBytes } from '../bulk.ts';
import type { Io, Run } from '../world.ts';
import { each, held, orInput, read, warnOfBulk } from './io.ts';
import { amountOf, readOptions } from './options.ts';

/** How often `tail -f` looks at its files. */
const FOLLOW_MS = 1000;
/** By so much of its end `tail -f` finds its place in a file that has lost its beginning. */
const PLACE_LENGTH = 200;

function readCount(argv: readonly string[]) {
  const spelled = argv.map((word, n) => (n === 1 ? word.replace(/^-(\d+)$|^(\+\d+)$/, '-n$1$2') : word));
  const { operands, has, value } = readOptions(spelled, 'n c s lines bytes');
  const text = value('n', 'c', 'lines', 'bytes') ?? '10';
  const title = (path: string): string =>
    operands.length > 1 && !has('q') ? `${path === operands[0] ? '' : '\n'}==> ${path} <==\n` : '';
  return { paths: orInput(operands), count: amountOf(text), sign: text[0], isBytes: has('c', 'bytes'), has, title };
}

const linesWithEnds = (text: string): string[] => text.match(/[^\n]*\n|[^\n]+/g) ?? [];

/** Prints the beginning of files. */
export function head(argv: readonly string[], io: Io): number {
  const { paths, count, sign, isBytes, title } = readCount(argv);
  const end = sign === '-' ? -count : count;
  return each(io, 'head', paths, (path) => {
    const text = read(io, path);
    const part = isBytes ? firstBytes(text, end) : linesWithEnds(text).slice(0, end).join('');
    if (!isBytes) warnOfBulk(io, part);
    io.out(title(path) + part);
  });
}

/** Prints the end of files, and with `-f` goes on to print what is appended. */
export function* tail(argv: readonly string[], io: Io): Run {
  const { paths, count, sign, isBytes, has, title } = readCount(argv);
  const show = (path: string): void => {
    const text = held(io.world, read(io, path));
    const parts = isBytes ? [...text] : linesWithEnds(text);
    io.out(title(path) + parts.slice(Math.max(0, sign === '+' ? count - 1 : parts.length - count)).join(''));
  };
  if (!has('f', 'F', 'follow') || paths[0] === '-') return each(io, 'tail', paths, show);
  if (paths.every((path) => path.startsWith('/dev/'))) yield { for: 'signal' };
  const before = io.carried as readonly (readonly [length: number, place: string])[] | undefined;
  const places = paths.map((path, n) => {
    // A file that is followed may come later.
    const text = io.world.readFile(io.path(path)) ?? '';
    const [length = 0, place = ''] = before?.[n] ?? [];
    const at = text.endsWith(place, length) ? length - place.length : text.lastIndexOf(place);
    if (before) io.out(at < 0 ? text : text.slice(at + place.length));
    else if (text !== '') show(path);
    return [text.length, text.slice(-PLACE_LENGTH)];
  });
  yield { for: 'time', until: io.world.now + FOLLOW_MS };
  return { again: places };
}
