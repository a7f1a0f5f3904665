import { formatDate } from '../date.ts';
import { Failure } from '../failure.ts';
import { quoted } from '../state.ts';
import type { Io, Outcome } from '../world.ts';
import { print, read } from './io.ts';
import { readLeniently } from './options.ts';

export const CLEAR = '\x1b[H\x1b[2J';
/** With this first argument `watch` only shows its input, as one screen. */
const SCREEN = '--screen';

/** `watch COMMAND`: as much of what it prints as fits in the window, anew every two seconds. */
export function watch(argv: readonly string[], io: Io): Outcome {
  if (argv[1] === SCREEN) return screen(argv.slice(2), io);
  const { operands, has, value } = readLeniently(argv, io, 'n interval t no-title', 'n interval');
  const seconds = Math.max(0.1, Number(value('n', 'interval') ?? 2));
  if (operands.length === 0 || !Number.isFinite(seconds)) throw new Failure('usage: watch [-n seconds] [-t] command');
  const command = operands.join(' ');
  const title = has('t', 'no-title') ? '' : `Every ${seconds.toFixed(1)}s: ${command}  `;
  const [columns = '0', rows = '0'] = [io.get('COLUMNS'), io.get('LINES')];
  // What stood in the window scrolls away first, and can be found again.
  io.out('\n'.repeat(Math.min(Number(rows) || 0, 1000)));
  const round = `${quoted(['sh', '-c', command])} 2>&1 | ${quoted(['watch', SCREEN, title, columns, rows])}`;
  return { script: `while :; do ${round}; sleep ${seconds}; done`, name: 'watch' };
}

/** Without a window one screen follows the other. */
function screen([left = '', ...size]: readonly string[], io: Io): number {
  const [columns = 0, rows = 0] = size.map(Number);
  const right = `${io.world.hostname}: ${formatDate(io.world.wallNow, '%a %b %e %H:%M:%S %Y')}`;
  const title = left === '' ? [] : [left + right.padStart(columns - left.length), ''];
  const lines = [...title, ...read(io).trimEnd().split('\n')];
  if (!(rows > 0)) return print(io, lines);
  io.out(CLEAR);
  return print(
    io,
    lines.slice(0, rows - 1).map((line) => line.slice(0, columns)),
  );
}
